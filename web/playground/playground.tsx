import { useCallback, useEffect } from 'preact/hooks';
import type { Order, RunOpening } from '../../src/report/page/opening.ts';
import { plant } from '../branch/branch.ts';
import { chosenSeed } from '../player/order.ts';
import { Player } from '../player/player.tsx';
import { LinkToScreen } from '../player/share.tsx';
import { findProblems } from '../player/simulator.ts';
import * as state from '../player/state.ts';
import { useSweep } from '../player/use-sweep.ts';
import type { SweepOutcome } from '../simulation/sweep.ts';
import {
  addEntry,
  addressesRead,
  hasRun,
  keepAddress,
  linkProblem,
  linkToScreen,
  showReport,
  wantsReport,
} from './address.ts';
import {
  currentOrder,
  edit,
  isEditedSinceRun,
  protocolOf,
  run,
  type Shelf,
  sourceOf,
  sweepRequest,
  text,
} from './desk.ts';
import { Editor } from './editor.tsx';
import { Picker } from './picker.tsx';
import { SweepReport } from './sweep-report.tsx';

type Play = (choice?: Partial<Order>, around?: RunOpening['around']) => void;

export function Playground({ shelf }: { readonly shelf: Shelf }) {
  useEffect(() => keepAddress(shelf), [shelf]);
  const { progress, outcome, start, stop } = useSweep(sweepRequest(shelf));
  const play: Play = (choice, around) => {
    showReport(false);
    linkProblem.value = null;
    run(shelf, choice, around);
  };
  const removeBug = () => {
    // The user's actions can be replayed only in the run to which they belong.
    if (state.branch.value === null || state.isOutdated.value || isEditedSinceRun.value) return play({ bug: null });
    showReport(false);
    plant(null);
  };
  // An entry of the browser's history remembers that it showed the report, but not the report itself.
  useEffect(() => {
    if (addressesRead.value > 0 && wantsReport.value && outcome === null) start();
  }, [addressesRead.value]);
  const sweep = async () => {
    if (!wantsReport.value) await addEntry(shelf);
    if (isEditedSinceRun.value) play();
    showReport(true);
    start();
  };
  const report = wantsReport.value ? outcome : null;
  const openReport = () => addEntry(shelf).then(() => showReport(true));
  const stopSweep = () => {
    stop();
    showReport(false);
  };
  const onEdit = (edited: string) => {
    edit(shelf, edited);
    showReport(false);
  };
  // A new function tells the Share button that its link is out of date.
  const link = useCallback(() => linkToScreen(shelf), [shelf, text.value]);
  return (
    <div class={isEditedSinceRun.value ? 'playground outdated' : 'playground'}>
      <section class="desk" aria-label="Scenario">
        <nav aria-label="Site">
          <a href="index.html">splitbrain</a>
          <a href="lessons.html">Lessons</a>
          <a href="docs/reference/scenario.html">Fields</a>
        </nav>
        {linkProblem.value !== null && (
          <p class="inconclusive" role="alert">
            {linkProblem.value}
          </p>
        )}
        <Picker shelf={shelf} />
        <Editor
          text={text}
          schema={shelf.schema}
          findProblems={(edited) => findProblems(sourceOf(shelf, edited), protocolOf(shelf, edited))}
          onEdit={onEdit}
          onRun={play}
        />
        <div class="do">
          <Changes order={currentOrder(shelf)} play={play} onRemoveBug={removeBug} />
          <button type="button" class="go" title="Ctrl+Enter" onClick={() => play()}>
            Run
          </button>
          {progress === null ? (
            <button type="button" onClick={sweep}>
              Run all seeds
            </button>
          ) : (
            <button type="button" onClick={stopSweep}>
              Stop at {Math.round(progress * 100)} %
            </button>
          )}
          {!isEditedSinceRun.value && <VariantPicker play={play} />}
          <div role="status">
            {outcome !== null && <Verdict outcome={outcome} onOpen={report === null ? openReport : null} />}
            {isEditedSinceRun.value && hasRun() && report === null && (
              <p>The player shows a run of the text before your edit.</p>
            )}
          </div>
        </div>
      </section>
      {report === null ? (
        <LinkToScreen.Provider value={link}>
          {isEditedSinceRun.value && !hasRun() ? <NoRun /> : <Player compactBelow={1700} />}
        </LinkToScreen.Provider>
      ) : (
        <SweepReport
          outcome={report}
          onWatch={({ seed, variant, around }) =>
            addEntry(shelf).then(() => play({ ...chosenSeed(seed), variant }, around))
          }
          onClose={() => showReport(false)}
        />
      )}
    </div>
  );
}

/** Replaces the errors of a text that the user has edited since. */
function NoRun() {
  return (
    <main class="waiting" aria-busy="false">
      <p>Select Run to play the edited scenario.</p>
    </main>
  );
}

interface ChangesProps {
  readonly order: Order;
  readonly play: Play;
  readonly onRemoveBug: () => void;
}

/** Lists what a link or the player has added to the text, because both buttons apply it. */
function Changes({ order: { bug, overrides }, play, onRemoveBug }: ChangesProps) {
  if (bug === null && overrides.length === 0) return null;
  return (
    <p class="changes">
      with
      {bug !== null && (
        <button type="button" title="Remove the planted bug" onClick={onRemoveBug}>
          bug {bug} ×
        </button>
      )}
      {overrides.map((override) => (
        <button
          type="button"
          key={override}
          title="Remove this change"
          onClick={() => play({ overrides: overrides.filter((each) => each !== override) })}
        >
          {override.path}={override.value} ×
        </button>
      ))}
    </p>
  );
}

function VariantPicker({ play }: { readonly play: Play }) {
  const { variant = null, variants = [] } = state.animation.value ?? {};
  if (variants.length < 2) return null;
  return (
    <select
      aria-label="Variant"
      value={variant ?? ''}
      onChange={(event) => play({ variant: event.currentTarget.value })}
    >
      {variants.map((name) => (
        <option key={name}>{name}</option>
      ))}
    </select>
  );
}

/** Shows the verdict for all seeds and variants. */
function Verdict({ outcome, onOpen }: { readonly outcome: SweepOutcome; readonly onOpen: (() => void) | null }) {
  return (
    <p class={'problems' in outcome ? 'fail' : outcome.verdict}>
      {'problems' in outcome ? '✖ The scenario cannot run' : outcome.headline}{' '}
      {onOpen !== null && (
        <button type="button" onClick={onOpen}>
          Report
        </button>
      )}
    </p>
  );
}
