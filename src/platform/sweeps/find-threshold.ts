// Answers a scenario's `find` with a series of ordinary sweeps.
import type { SeedSelection } from '../../jobs/seeds/seeds.js';
import type { Subject } from '../../jobs/subject.js';
import { UsageError } from '../../options/usage-error.js';
import { labelOf } from '../../report/label.js';
import type { ScenarioResult } from '../../runner/result.js';
import { nextValue } from '../../runner/threshold/search.js';
import type { Threshold } from '../../runner/threshold/threshold.js';
import { shownTrial, type Trial, thresholdOf, trialOf } from '../../runner/threshold/trials.js';
import { settingText } from '../../scenario/fields/search-range.js';
import type { Find } from '../../scenario/find.js';
import type { Scenario } from '../../scenario/scenario.js';
import { countSeeds } from '../../scenario/sections/seeds.js';
import { loadSource } from '../load/load.js';
import { InvalidScenarioError } from '../load/select.js';
import type { SubjectSeeds } from './run-scenarios.js';

/** Runs one sweep of a search, and returns null if it was interrupted. */
export type RunTrial = (sweep: SubjectSeeds, label: string) => Promise<ScenarioResult | null>;

/** A sweep to run and report, with the search that has led to it. */
export interface Searched extends SubjectSeeds {
  readonly threshold?: Threshold;
}

/** @param flags the flags that a search cannot honour, with their values */
export function refuseWithFind(scenarios: readonly Scenario[], flags: Readonly<Record<string, unknown>>): void {
  const scenario = scenarios.find(({ find }) => find !== undefined);
  const flag = Object.keys(flags).find((name) => flags[name] !== undefined);
  if (scenario === undefined || flag === undefined) return;
  throw new UsageError(
    `${flag} cannot be combined with 'find' in ${scenario.file}, because a search chooses its own values and seeds.`,
    `Run that scenario without ${flag}, choose a value with --set ${scenario.find!.path}=VALUE, or pass --set find=none.`,
  );
}

/**
 * Searches until a value also passes with new seeds, or none is left. Seeds that refute an answer join those of the
 * search, so that each further answer is less likely to be refuted.
 */
export async function findThreshold(written: SubjectSeeds, run: RunTrial): Promise<Searched> {
  const { scenario } = written.subject;
  const { find } = scenario;
  if (find === undefined) return written;
  const trials = new Map<number, Trial & SubjectSeeds>();
  const finish = ({ subject, seeds }: SubjectSeeds, confirmedBy: Threshold['confirmedBy'] = null): Searched => {
    return { subject, seeds, threshold: thresholdOf(find, [...trials.values()], confirmedBy) };
  };
  const attempt = async (value: number, seeds: SeedSelection) => {
    const sweep = { subject: await subjectWith(written.subject, find, value), seeds };
    const result = await run(sweep, `${labelOf(scenario)}: ${find.path} = ${settingText(value, find.range)}`);
    return result && { ...trialOf(value, result), ...sweep };
  };
  let { seeds } = written;
  for (;;) {
    const best = shownTrial(find, trials.values());
    const lacksSeeds = best?.passes === true && best.seeds !== seeds;
    const value = lacksSeeds ? best.value : nextValue(find, trials.values());
    if (value !== null) {
      const trial = await attempt(value, seeds);
      if (trial === null) return finish(written);
      trials.set(value, trial);
      continue;
    }
    if (!best!.passes) return finish(best!);
    const unused = seedsAfter(seeds, countSeeds(written.seeds.ranges));
    const confirmation = await attempt(best!.value, { ranges: [unused], partial: false });
    if (confirmation === null) return finish(written);
    if (confirmation.passes) return finish(confirmation, unused);
    trials.set(confirmation.value, confirmation);
    seeds = { ranges: [...seeds.ranges, unused], partial: false };
  }
}

function seedsAfter({ ranges }: SeedSelection, count: number) {
  const highest = ranges.reduce((most, { last }) => Math.max(most, last), 0);
  return { first: highest + 1, last: highest + count };
}

/** Sets the value as `--set` would, so that artifacts and replay commands include it. */
async function subjectWith({ source, changes, scenario }: Subject, find: Find, value: number): Promise<Subject> {
  const overrides = [...changes.overrides, { path: find.path, value: settingText(value, find.range) }];
  const { subjects, problems } = await loadSource(source, { ...changes, overrides, variant: scenario.variant });
  if (problems.length > 0) throw new InvalidScenarioError(problems);
  return subjects[0]!;
}
