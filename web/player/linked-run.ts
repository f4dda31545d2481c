import type { Opening, RunOpening } from '../../src/report/page/opening.ts';
import type { SweepPage } from '../../src/report/page/sweep-page.ts';
import { link } from './link.ts';

const DEMONSTRATION = 'demonstration';

/** Returns the request for a seed of a report's scenario, or null if the page cannot play that seed. */
export function reportedRun({ scenarios, sources }: SweepPage, index: number, seed: number): RunOpening | null {
  const scenario = scenarios[index];
  if (scenario === undefined) return null;
  const { isPlayable, ...source } = sources[scenario.source]!;
  const { recording, around = null, violated = null } = scenario.toWatch.find((each) => each.seed === seed) ?? {};
  if (!isPlayable && recording === undefined) return null;
  const order = { ...source, ...scenario.choice, seed, key: String(index), recording };
  return { order, around: violated === null ? around : 'violation' };
}

export const findingKey = (index: number): string => `finding-${index + 1}`;

/** Returns the page's run that the URL selects, or null if the page should show no run. */
export function linkedRun(opening: Opening<unknown>): RunOpening | null {
  const { run, seed } = Object.fromEntries(link());
  const hunt = 'sweep' in opening ? opening.sweep.hunt : 'hunt' in opening ? opening.hunt : undefined;
  const found = hunt?.findings.find((_, index) => findingKey(index) === run)?.run;
  if (typeof found === 'object') return { order: { ...found, key: run! }, around: 'violation' };
  if ('sweep' in opening) {
    const index = /^\d+$/.test(run ?? '') ? Number(run) : -1;
    const usual = opening.sweep.scenarios[index]?.toWatch[0]?.seed ?? 1;
    return reportedRun(opening.sweep, index, /^\d+$/.test(seed ?? '') ? Number(seed) : usual);
  }
  if (!('order' in opening)) return null;
  const demonstration = opening.demonstration ? { ...opening.demonstration, key: DEMONSTRATION } : null;
  if (run === DEMONSTRATION && demonstration !== null) return { order: demonstration, around: null, demonstration };
  return { ...opening, demonstration };
}
