import { faultNamed } from '../../../core/faults/traits.ts';
import { timeLimitsOf } from '../../../core/runner/extra-time/time-limits.ts';
import type {
  FaultEpisode,
  Intercepted,
  RunRecord,
  RunResult,
  TraceRow,
} from '../../../core/runner/scenario-result.ts';
import type { Interruptible } from '../../../core/runner/turns.ts';
import type { Document, Registry } from '../../../core/scenario/index.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import { valueInWords } from '../../../report/counterexample/states.ts';
import { entryAt } from '../../../report/faults-in-words.ts';
import type { Decisive, Failing, NeededFault, Needs } from '../../../report/results/shrinking.ts';
import { checkingOnly } from '../checking-only.ts';
import { DISTURBANCES, faultsOf } from './passes.ts';
import { pinned } from './pin.ts';
import { Trial, type TrialPlan } from './trial.ts';

/**
 * The search takes place while a report is being generated, so both its number of runs and its total number of events
 * are limited.
 */
const RUNS_AT_MOST = 20;
const EVENTS_AT_MOST = 2_000_000;
/** One run has the whole schedule of faults, and one has none. */
const RUNS_BEFORE_BISECTION = 2;

type Fields = Readonly<Record<string, unknown>>;

export interface DecisivePlan {
  readonly document: Document;
  readonly scenario: Scenario;
  readonly seed: number;
  readonly strict: boolean;
  readonly registry: Registry;
}

/** What a failing run depends on. */
export interface Dependence {
  readonly decisive: Decisive | null;
  readonly needs: Needs | null;
}

interface OriginalRun {
  readonly scenario: Scenario;
  readonly result: RunResult;
  readonly trace: readonly TraceRow[];
}

export const UNKNOWN: Dependence = { decisive: null, needs: null };

/**
 * Finds the faults that a failing run depends on. The search is bounded by counts, not by time, so that reports are
 * reproducible. Both parts of the result are null if the search would take too long.
 *
 * @param ran the failing run, recorded
 */
export function* findDependence(
  { document, scenario, seed, strict, registry }: DecisivePlan,
  { result, record }: { readonly result: RunResult; readonly record: RunRecord | null },
): Interruptible<Dependence> {
  const wanted = result.violations.find(({ expected }) => !expected);
  if (wanted === undefined) return UNKNOWN;
  if (result.faults.length === 0 && networkFaultsOf(document).length === 0) return UNKNOWN;
  const runsAtMost = Math.min(RUNS_AT_MOST, Math.floor(EVENTS_AT_MOST / Math.max(1, result.events)));
  const plan: TrialPlan = {
    ...{ wanted, strict, registry, file: scenario.file },
    maxRuns: runsAtMost,
    withNeededChecks: (candidate) => checkingOnly(candidate, wanted),
    // The whole horizon would make every failing attempt many times as costly as the run.
    horizonAtUs: wanted.kind === 'liveness' ? wanted.atUs + timeLimitsOf(scenario).giveUpUs : undefined,
  };
  const trace = record?.trace ?? [];
  const schedule = pinned(document, result, trace, scenario);
  if (!(yield* mayConclude(plan, schedule, seed, runsAtMost))) return UNKNOWN;
  const trial = new Trial({
    ...plan,
    // A fault is decisive only if the run passes every check without it.
    withNeededChecks: (candidate, written) =>
      faultsOf(written).length === faultsOf(schedule).length - 1 ? candidate : checkingOnly(candidate, wanted),
  });
  const scripted = yield* trial.attempt(schedule, [seed]);
  return scripted === null ? UNKNOWN : yield* dependenceOf(scripted, trial, { scenario, result, trace });
}

/**
 * Returns false if the search would use up its runs without a result, as it does for most long runs. With too few runs
 * for the bisection, it can only find that the failure needs none of the faults.
 */
function* mayConclude(plan: TrialPlan, schedule: Document, seed: number, runs: number): Interruptible<boolean> {
  const { length } = faultsOf(schedule);
  if (length === 0 || runs > RUNS_BEFORE_BISECTION + Math.floor(Math.log2(length))) return true;
  return runs >= RUNS_BEFORE_BISECTION && (yield* new Trial(plan).reproduces({ ...schedule, faults: [] }, seed));
}

/** @param scripted the original run with its faults as a fixed schedule */
export function* dependenceOf(
  scripted: Failing,
  trial: Trial,
  { scenario, result, trace }: OriginalRun,
): Interruptible<Dependence> {
  const count = yield* shortestFailingPrefix(scripted, trial);
  if (count === null) return UNKNOWN;
  if (count === 0) {
    const needs = yield* neededFromNetwork(scripted, trial);
    // The faults of steps are not in the schedule, so the search has not tried the run without them.
    const isExamined = faultsOf(scripted.document).length + needs.network.length > 0;
    return isExamined ? { decisive: null, needs } : UNKNOWN;
  }
  const { document, seed } = scripted;
  const withoutLast = { ...document, faults: faultsOf(document).toSpliced(count - 1, 1) };
  const hasAlternative = yield* trial.reproduces(withoutLast, seed);
  const decisive = trial.hasPassed(withoutLast, seed) ? episodeAt(scripted, count - 1, trace) : null;
  const needs = yield* neededAmongFirst(scripted, count, trial, trace);
  const faults = needs.faults.map((fault) => withDrift(fault, result, scenario));
  return { decisive, needs: { ...needs, faults, ...(hasAlternative && { hasAlternative }) } };
}

/** Bisects the timeline for the number of faults that make the run fail. Returns null if the runs are used up. */
function* shortestFailingPrefix({ document, seed }: Failing, trial: Trial): Interruptible<number | null> {
  const faults = faultsOf(document);
  const failsWith = (count: number) => trial.reproduces({ ...document, faults: faults.slice(0, count) }, seed);
  if (faults.length === 0 || (yield* failsWith(0))) return 0;
  let passing = 0;
  let enough = faults.length;
  while (enough - passing > 1) {
    const middle = Math.floor((passing + enough) / 2);
    if (yield* failsWith(middle)) enough = middle;
    else passing = middle;
  }
  return trial.isOver ? null : enough;
}

/**
 * Removes from the first `count` faults those without which the run still fails, the earliest first and in halves. The
 * last one is needed, because the run does not fail with only the faults before it.
 */
function* neededAmongFirst(
  failing: Failing,
  count: number,
  trial: Trial,
  trace: readonly TraceRow[],
): Interruptible<Needs> {
  const { document, seed } = failing;
  const faults = faultsOf(document);
  const withOnly = (indexes: readonly number[]) => ({ ...document, faults: indexes.map((index) => faults[index]) });
  let kept = Array.from({ length: count }, (_, index) => index);
  const needed = [count - 1];
  const open = count > 1 ? [kept.slice(0, -1)] : [];
  // The trial of a shrink has far more runs, which it needs for the reductions.
  const lastRun = trial.runs + RUNS_AT_MOST;
  for (let group = open.shift(); group !== undefined && trial.runs < lastRun; group = open.shift()) {
    const others = kept.filter((index) => !group.includes(index));
    if (yield* trial.reproduces(withOnly(others), seed)) kept = others;
    else if (trial.outcomeOf(withOnly(others), seed) === undefined && trial.isOver) break;
    else if (group.length > 1) open.unshift(group.slice(0, group.length >> 1), group.slice(group.length >> 1));
    else if (trial.outcomeOf(withOnly(others), seed) !== undefined) needed.push(group[0]!);
  }
  const episodes = needed
    .toSorted((a, b) => a - b)
    .flatMap((index) => {
      const episode = episodeAt(failing, index, trace);
      return episode === null ? [] : [{ ...episode, size: sizeOf(faults[index] as Fields, episode.verb) }];
    });
  return { faults: episodes, network: [], isComplete: episodes.length === kept.length };
}

/** A run that fails without the scheduled faults may still need the network's own. */
function* neededFromNetwork({ document, seed }: Failing, trial: Trial): Interruptible<Needs> {
  let network = document.network as Fields;
  const needed: string[] = [];
  let isComplete = true;
  let hasAlternative = false;
  for (const name of networkFaultsOf(document)) {
    const { [name]: size, ...others } = network;
    const calmer = { ...document, network: others, faults: [] };
    if (yield* trial.reproduces(calmer, seed)) network = others;
    else if (trial.outcomeOf(calmer, seed) === undefined) isComplete = false;
    else {
      needed.push(`${name}: ${valueInWords(size)}`);
      const { [name]: _removed, ...allOthers } = document.network as Fields;
      const withoutIt = { ...document, network: allOthers, faults: faultsOf(document) };
      hasAlternative ||= yield* trial.reproduces(withoutIt, seed);
    }
  }
  return { faults: [], network: needed, isComplete, ...(hasAlternative && { hasAlternative }) };
}

function networkFaultsOf({ network }: Document): readonly string[] {
  return DISTURBANCES.filter((name) => (network as Fields | undefined)?.[name] !== undefined);
}

function episodeAt({ document, result }: Failing, index: number, trace: readonly TraceRow[]): Decisive | null {
  const found = result.faults.find(({ entry }) => entry === `faults[${index}]`);
  if (found === undefined) return null;
  const { process } = faultsOf(document)[index] as Pick<Decisive, 'process'>;
  return { ...found, ...targetsOf(found, result.faults, trace), ...(process !== undefined && { process }) };
}

/** @param original the run of `scenario`, whose episodes name its parsed entries */
function withDrift(fault: NeededFault, original: RunResult, scenario: Scenario): NeededFault {
  const same = original.faults.filter(({ verb, startUs }) => verb === fault.verb && startUs === fault.startUs);
  const episode = same.find(({ nodes }) => nodes.join() === fault.nodes.join());
  const drift = episode && entryAt(scenario, episode.entry)?.modifiers?.drift;
  return typeof drift === 'number' ? { ...fault, drift } : fault;
}

/** Returns the modifiers of a fault as the scenario writes them, such as `drift: -50%`. */
function sizeOf(entry: Fields, verb: string): readonly string[] {
  const names = Object.keys(faultNamed(verb)?.modifiers ?? {}).filter((name) => name in entry && name !== 'process');
  return names.map((name) => `${name}: ${valueInWords(entry[name])}`);
}

function targetsOf(
  episode: FaultEpisode,
  all: readonly FaultEpisode[],
  trace: readonly TraceRow[],
): Pick<Decisive, 'cut' | 'intercepted'> {
  const isSame = (verb: unknown, startUs: number, nodes: readonly string[]) =>
    verb === episode.verb && startUs === episode.startUs && nodes.join() === episode.nodes.join();
  const starts = trace.filter(
    (row) => row.kind === 'fault' && row.phase === 'start' && isSame(row.verb, row.timeUs, row.nodes as string[]),
  );
  // A fault on a broadcast starts once for each receiver, at the same instant.
  const position = all.filter(({ verb, startUs, nodes }) => isSame(verb, startUs, nodes)).indexOf(episode);
  const start = starts[position] ?? starts[0];
  const cut = (start?.cut as Decisive['cut'] | undefined) ?? [];
  return start?.intercepted === undefined ? { cut } : { cut, intercepted: start.intercepted as Intercepted };
}
