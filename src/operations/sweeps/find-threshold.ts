// Answers a scenario's `find` with a series of ordinary sweeps.

import { UsageError } from '../../core/options/usage-error.ts';
import type { ScenarioResult } from '../../core/runner/scenario-result.ts';
import { Sweep } from '../../core/runner/sweep/sweep.ts';
import { nextValue } from '../../core/runner/threshold/search.ts';
import type { Threshold } from '../../core/runner/threshold/threshold.ts';
import {
  shownTrial,
  strayViolation,
  type Trial,
  thresholdOf,
  trialOf,
  violatedThreshold,
} from '../../core/runner/threshold/trials.ts';
import { settingText } from '../../core/scenario/fields/search-range.ts';
import type { Scenario, SeedRange } from '../../core/scenario/scenario.ts';
import { countSeeds } from '../../core/scenario/sections/seeds.ts';
import { labelOf } from '../../report/label.ts';
import type { SeedSelection } from '../jobs/seeds/seeds.ts';
import type { Subject } from '../jobs/subject.ts';
import { loadWithPeriods, type PeriodOptions } from '../load/load-with-periods.ts';
import { InvalidScenarioError } from '../load/select.ts';
import type { SubjectSeeds } from './run-scenarios.ts';

const TIME_SCALE = 'run.timeScale';

/** Runs one sweep of a search, and returns null if it was interrupted. */
export type RunTrial = (sweep: SubjectSeeds, label: string) => Promise<ScenarioResult | null>;

/** A sweep to run and report, with the search that has led to it. */
export interface Searched extends SubjectSeeds {
  readonly threshold?: Threshold;
  /** What the search has shown, which is reported if the sweep does not run to its end. */
  readonly known?: ScenarioResult;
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
 * search, so that each further answer is less likely to be refuted. A safety violation or an exception ends the search,
 * and its sweep is reported, unless it is the limit that the scenario searches for.
 */
export async function findThreshold(
  written: SubjectSeeds,
  run: RunTrial,
  options: PeriodOptions = {},
): Promise<Searched> {
  const { scenario } = written.subject;
  const { find } = scenario;
  if (find === undefined) return written;
  const trials = new Map<number, Trial & SubjectSeeds>();
  // A result holds all its runs, so only the one that the report would show is kept.
  let known: ScenarioResult | undefined;
  const searched = ({ subject, seeds }: SubjectSeeds, threshold: Threshold): Searched => {
    return { subject, seeds, threshold, ...(known?.scenario === subject.scenario && { known }) };
  };
  const interrupted = () => unfinished(searched(written, thresholdOf(find, [...trials.values()], null)));
  const violatedBy = (trial: Trial & SubjectSeeds) =>
    searched(trial, violatedThreshold(find, [...trials.values()], trial));
  const finish = (shown: SubjectSeeds, confirmedBy: Threshold['confirmedBy'] = null): Searched => {
    const stray = strayViolation(find, [...trials.values()]);
    return stray === undefined
      ? searched(shown, thresholdOf(find, [...trials.values()], confirmedBy))
      : violatedBy(stray);
  };
  const attempt = async (value: number, seeds: SeedSelection) => {
    const sweep = { subject: await subjectWith(written.subject, settingText(value, find.range), options), seeds };
    const result = await run(sweep, `${labelOf(scenario)}: ${find.path} = ${settingText(value, find.range)}`);
    if (result === null) return null;
    const trial = { ...trialOf(find, value, result, flagsOf(sweep, written)), ...sweep };
    // The latest sweep of a value replaces the earlier one, so that the table has the figure that the report shows.
    trials.set(value, trial);
    if (endsSearch(trial) || shownTrial(find, trials.values()) === trial) known = result;
    return trial;
  };
  let { seeds } = written;
  for (;;) {
    const best = shownTrial(find, trials.values());
    const lacksSeeds = best?.passes === true && best.seeds !== seeds;
    const value = lacksSeeds ? best.value : nextValue(find, trials.values());
    if (value !== null) {
      const trial = await attempt(value, seeds);
      if (trial === null) return interrupted();
      if (endsSearch(trial)) return violatedBy(trial);
      continue;
    }
    if (!best!.passes) return finish(best!);
    const unused = unusedSeeds(seeds, countSeeds(written.seeds.ranges));
    const confirmation = await attempt(best!.value, { ranges: [unused], partial: false });
    if (confirmation === null) return interrupted();
    if (endsSearch(confirmation)) return violatedBy(confirmation);
    if (confirmation.passes) return finish(confirmation, unused);
    seeds = { ranges: [...seeds.ranges, unused], partial: false };
  }
}

function endsSearch({ violation }: Trial): boolean {
  return violation !== undefined && !violation.isSought;
}

/** Returns the flags for everything in which a sweep differs from the written one. */
function flagsOf({ subject, seeds }: SubjectSeeds, written: SubjectSeeds): string {
  const added = subject.changes.overrides.slice(written.subject.changes.overrides.length);
  const ranges = seeds.ranges.map(({ first, last }) => `${first}..${last}`);
  return [
    ...added.map(({ path, value }) => `--set ${path}=${value}`),
    ...(seeds === written.seeds ? [] : [`--seeds ${ranges.join(',')}`]),
  ].join(' ');
}

export const NO_SEEDS: SeedSelection = { ranges: [], partial: true };

/** The value in the file is no answer, so an unfinished search leaves nothing to run. */
function unfinished({ subject, seeds, threshold }: Searched): Searched {
  const empty = new Sweep(subject.scenario, { seedsArePartial: true });
  const known = empty.finish(true, { planned: countSeeds(seeds.ranges), fewerWillDo: false });
  return { subject, seeds: NO_SEEDS, threshold: { ...threshold!, decidedBy: null }, known };
}

/** Returns the seeds after the highest one. If no seed can be that high, it returns the lowest unused ones. */
function unusedSeeds({ ranges }: SeedSelection, count: number): SeedRange {
  const ends = ranges.map(({ last }) => last);
  const highest = ends.reduce((most, last) => Math.max(most, last), 0);
  const isFree = (end: number) => ranges.every(({ first, last }) => last <= end || first > end + count);
  const end = Number.isSafeInteger(highest + count) ? highest : [0, ...ends.toSorted((a, b) => a - b)].find(isFree)!;
  return { first: end + 1, last: end + count };
}

/**
 * Sets the value as `--set` would, so that artifacts and replay commands include it. The default timeouts stay as they
 * are in the written scenario. If they grew with a latency, a search for the largest one would never find a limit.
 */
export async function subjectWith(written: Subject, value: string, options: PeriodOptions = {}): Promise<Subject> {
  const { scenario } = written;
  const setting = { path: scenario.find!.path, value };
  const subject = await withOverrides(written, [setting], options);
  const factor = factorOf(scenario);
  if (setting.path === TIME_SCALE || factorOf(subject.scenario) === factor) return subject;
  return withOverrides(written, [setting, { path: TIME_SCALE, value: `${factor}x` }], options);
}

function factorOf({ timeScale }: Scenario): number {
  return timeScale?.factor ?? 1;
}

async function withOverrides(
  { source, changes, scenario }: Subject,
  added: Subject['changes']['overrides'],
  options: PeriodOptions,
): Promise<Subject> {
  const overrides = [...changes.overrides, ...added];
  const { subjects, problems } = await loadWithPeriods(
    source,
    { ...changes, overrides, variant: scenario.variant },
    options,
  );
  if (problems.length > 0) throw new InvalidScenarioError(problems);
  return subjects[0]!;
}
