import { viewport } from '../player/viewport.ts';
import { Preformatted } from '../preformatted.tsx';
import type { SeedGroup, SeedToWatch, SweepOutcome } from '../simulation/sweep.ts';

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
  const { verdict, headline, skipped, report, failures, maxima } = outcome;
  const buttonsOf = ({ title, seeds }: SeedGroup) => (
    <p key={title} class="to-watch">
      {title !== '' && <span>{title}</span>}
      {seeds.map((each) => (
        <button type="button" key={each.label} onClick={() => onWatch(each)}>
          {each.label}
        </button>
      ))}
    </p>
  );
  const linked = (part: string | SeedToWatch, index: number) =>
    typeof part === 'string' ? (
      part
    ) : (
      <button type="button" key={index} title={`Watch seed ${part.seed}`} onClick={() => onWatch(part)}>
        {part.label}
      </button>
    );
  return (
    <main class="swept" aria-busy="false" onKeyDown={keepFromPlayer}>
      <header>
        {back}
        <h1 class={verdict}>{headline}</h1>
      </header>
      {skipped.map((notice) => (
        <p key={notice} class="inconclusive">
          {notice}
        </p>
      ))}
      {failures.map(buttonsOf)}
      <Preformatted>{(viewport.value.width < WIDE_FROM ? report.narrow : report.wide).map(linked)}</Preformatted>
      {maxima.length > 0 && <h2>Watch the run behind a maximum</h2>}
      {maxima.map(buttonsOf)}
    </main>
  );
}
