import { isBusy } from '../branch/branch.ts';
import { SteeringPanel } from '../branch/panel.tsx';
import { Stage } from '../branch/stage.tsx';
import { draft, editLogs } from '../editor/draft.ts';
import { LogEditor } from '../editor/log-editor.tsx';
import { returnToReport } from '../report/place.ts';
import { Caption } from './caption.tsx';
import { Controls } from './controls.tsx';
import { Figures } from './figures.tsx';
import { Head } from './head.tsx';
import { Help, help } from './help.tsx';
import { Inspector } from './inspector.tsx';
import { hasPanels, Panels } from './panels.tsx';
import { Picture } from './pictures/canvas.tsx';
import { drawLanes } from './pictures/lanes.ts';
import { drawOverview } from './pictures/overview.ts';
import { drop, pickEvent, scrub, zoom } from './pointing.ts';
import { Problems } from './problems.tsx';
import { stop } from './simulator.ts';
import * as state from './state.ts';
import { Counterexample, Timeline } from './timeline.tsx';
import { presenting, viewport } from './viewport.ts';
import { Compare, WhatIf } from './what-if.tsx';

const { animation } = state;

/** At this window width and below, the style sheet stacks all panels vertically. */
const PHONE_WIDTH = 900;

/**
 * The stage for one run, and its details.
 *
 * @param compactBelow the window width below which the logs share a column with the timeline
 */
export function Player({ compactBelow = 1150 }: { readonly compactBelow?: number }) {
  if (animation.value === null) {
    const problems = state.problems.value;
    return (
      <main class="waiting" aria-busy={problems.length === 0}>
        {problems.length > 0 ? <pre>{problems.join('\n\n')}</pre> : <Progress />}
      </main>
    );
  }
  const { width } = viewport.value;
  const hasDetails = state.showsPanels.value;
  const isCompact = hasDetails && !presenting.value && width > PHONE_WIDTH && width < compactBelow;
  const hasColumn = hasPanels() && !isCompact;
  const looks = {
    logs: hasColumn,
    presenting: presenting.value,
    detailed: hasDetails,
    failure: hasDetails && state.counterexample.value.length > 0,
  };
  if (draft.value !== null) return <LogEditor />;
  return (
    <main
      class={['player', ...Object.entries(looks).flatMap(([name, isOn]) => (isOn ? [name] : []))].join(' ')}
      aria-busy={state.progress.value !== null || isBusy.value}
    >
      <Head />
      <Caption />
      <Stage />
      {hasColumn && <Panels onEdit={animation.value.hasEditableLogs ? editLogs : undefined} />}
      <Controls />
      {hasDetails && (
        <>
          <Side withPanels={hasPanels() && isCompact} />
          <section class="lanes">
            <Picture label="Messages over time" draw={drawLanes} onPoint={pickEvent} onWheel={zoom} />
          </section>
          <section class="overview">
            <Picture
              label="Overview of the run: drag to seek"
              draw={drawOverview}
              onPoint={scrub}
              onRelease={drop}
              drags
            />
          </section>
          <Compare />
          <WhatIf />
        </>
      )}
      {state.figures.value !== null && <Figures figures={state.figures.value} />}
      {help.value && <Help />}
      {state.progress.value !== null && (
        <div class="busy">
          <Progress />
        </div>
      )}
      <Problems />
    </main>
  );
}

/**
 * Shows tabs for the counterexample, the timeline, the state of a node and the messages in flight. The table and logs
 * also get a tab if they have no column of their own.
 */
function Side({ withPanels }: { readonly withPanels: boolean }) {
  const tabs = {
    ...(state.counterexample.value.length > 0 && { Counterexample }),
    ...(withPanels && { Protocol: Panels }),
    Timeline,
    State: Inspector,
    ...(state.order.value?.recording === undefined && { Steer: SteeringPanel }),
  };
  const chosen = state.tab;
  const all = Object.entries(tabs);
  const [current, Content] = all.find(([name]) => name === chosen.value) ?? all[0]!;
  return (
    <section class="side">
      <nav class="tabs" aria-label="Panels">
        {all.map(([name]) => (
          <button
            type="button"
            key={name}
            class={name === current ? 'on' : ''}
            aria-pressed={name === current}
            onClick={() => {
              chosen.value = name;
            }}
          >
            {name}
          </button>
        ))}
      </nav>
      <Content />
    </section>
  );
}

function Progress() {
  return (
    <p>
      Simulating … {Math.round((state.progress.value ?? 0) * 100)} %{' '}
      {(animation.value !== null || state.hasReport.value) && (
        <button type="button" onClick={animation.value === null ? returnToReport : stop}>
          Stop
        </button>
      )}
    </p>
  );
}
