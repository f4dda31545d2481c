import { type ComponentChildren, createContext } from 'preact';
import { useContext } from 'preact/hooks';
import { asSeconds } from '../../src/core/base/text/written-durations.ts';
import type { Sighting } from '../../src/report/page/extremes.ts';
import { passagesOf } from '../../src/report/page/named-seeds.ts';
import type { SweepPage } from '../../src/report/page/sweep-page.ts';
import { reportedRun } from '../player/linked-run.ts';
import { leaveReport } from './place.ts';

/** The sweep whose seeds the page can play. The report of `compare` has none. */
export const Sweep = createContext<SweepPage | null>(null);
/** The index of the scenario to which the enclosed figures belong. */
export const ScenarioIndex = createContext(-1);

interface WatchProps {
  readonly sighting: Sighting | undefined;
  readonly children: ComponentChildren;
}

/** Returns a function that opens a seed in the player, or null if the page cannot play it. */
function useWatch(sighting: Sighting | undefined): (() => void) | null {
  const [sweep, index] = [useContext(Sweep), useContext(ScenarioIndex)];
  if (sighting === undefined || sweep === null || reportedRun(sweep, index, sighting.seed) === null) return null;
  const { seed, atUs } = sighting;
  return () =>
    leaveReport({ run: String(index), seed: String(seed), ...(atUs !== undefined && { at: asSeconds(atUs) }) });
}

/** A figure that opens the run in which it was measured. */
export function WatchedFigure({ sighting, children }: WatchProps) {
  const watch = useWatch(sighting);
  if (watch === null) return <span title={sighting && `in seed ${sighting.seed}`}>{children}</span>;
  return (
    <button type="button" class="figure" title={`Watch seed ${sighting!.seed}`} onClick={watch}>
      {children}
    </button>
  );
}

/** A text in which the words that name a seed open its run. */
export function WithSeeds({ text }: { readonly text: string }) {
  return passagesOf(text).map(({ text: words, sighting }, index) => (
    <WatchedFigure key={index} sighting={sighting}>
      {words}
    </WatchedFigure>
  ));
}

/** A button that opens a seed. If the page cannot play the seed, it is only named. */
export function SeedButton({ sighting, children }: WatchProps & { readonly sighting: Sighting }) {
  const watch = useWatch(sighting);
  const label = (
    <>
      seed {sighting.seed} <small>{children}</small>
    </>
  );
  if (watch === null) return <span>{label}</span>;
  return (
    <button type="button" onClick={watch}>
      ▶ {label}
    </button>
  );
}
