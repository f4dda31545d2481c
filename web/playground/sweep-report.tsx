import { groupBy } from '../../src/collections/maps.js';
import { viewport } from '../player/viewport.js';
import { Preformatted } from '../preformatted.js';
import type { SeedToWatch, SweepOutcome } from '../simulation/sweep.js';

/** Below this window width, the report has shorter lines. */
const WIDE_FROM = 1000;

/** The arrow keys scroll the report, and must not step through the hidden run. */
const keepFromPlayer = (event: Event) => event.stopPropagation();

interface Props {
  readonly outcome: SweepOutcome;
  readonly onWatch: (seed: SeedToWatch) => void;
  readonly onClose: () => void;
}

/** Shows the report that `splitbrain run` prints, with buttons that play its seeds. */
export function SweepReport({ outcome, onWatch, onClose }: Props) {
  const back = (
    <button type="button" onClick={onClose}>
      ‹ run
    </button>
  );
  if ('problems' in outcome) {
    return (
      <main class="swept" aria-busy="false" onKeyDown={keepFromPlayer}>
        <header>
          {back}
          <h1 class="fail">The scenario cannot run</h1>
        </header>
        <Preformatted class="errors">{outcome.problems}</Preformatted>
      </main>
    );
  }
  const { verdict, headline, report, toWatch } = outcome;
  return (
    <main class="swept" aria-busy="false" onKeyDown={keepFromPlayer}>
      <header>
        {back}
        <h1 class={verdict}>{headline}</h1>
      </header>
      {[...groupBy(toWatch, ({ variant }) => variant)].map(([variant, seeds]) => (
        <p key={variant} class="to-watch">
          {variant !== null && <b class={seeds[0]!.verdict}>{variant}</b>}
          {seeds.map((each) => (
            <button type="button" key={each.seed} onClick={() => onWatch(each)}>
              Show seed {each.seed}
            </button>
          ))}
        </p>
      ))}
      <Preformatted>{viewport.value.width < WIDE_FROM ? report.narrow : report.wide}</Preformatted>
    </main>
  );
}
