// Turns the sweeps of a search into its result.

import { displayLabel } from '../../base/text/names.ts';
import { metricNamed } from '../../metrics/metric.ts';
import type { Statistics } from '../../metrics/statistics/statistics.ts';
import { settingText } from '../../scenario/fields/search-range.ts';
import type { Find } from '../../scenario/find.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { latest } from '../../scenario/sections/faults/schedule.ts';
import type { Verdict } from '../../verdicts/verdicts.ts';
import { compareWithBound } from '../checks/compare-with-bound.ts';
import type { ScenarioResult } from '../scenario-result.ts';
import { seedCount } from '../sweep/wording.ts';
import { inOrder, type Tried } from './search.ts';
import { CUT_SHORT, type Threshold, UNTESTED } from './threshold.ts';
import { type TrialViolation, violationIn } from './violations.ts';

const FAILING_SEEDS = 'failing seeds';
const SENTENCE_END = /\.(?:\s|$)|\n/;

/** What the sweep of one value has shown. */
interface Outcome extends Tried {
  readonly verdict: Verdict;
  readonly reason?: string | undefined;
  /** By the name of the expectation. */
  readonly figures: ReadonlyMap<string, Figure>;
}

export interface Trial extends Outcome {
  readonly violation: TrialViolation | undefined;
  /** As in `Threshold`. */
  readonly flags: string;
}

interface Figure {
  readonly value: number;
  readonly unit: Statistics['unit'];
  /** The least that the value can be, if it is censored. */
  readonly least?: number;
}

export function trialOf(find: Find, value: number, result: ScenarioResult, flags: string): Trial {
  return { ...outcomeOf(find, value, result), violation: violationIn(result), flags };
}

function outcomeOf(find: Find, value: number, result: ScenarioResult): Outcome {
  const { verdict, scenario, evidence, metrics, seeds } = result;
  const figures = new Map<string, Figure>();
  // A seed that only reaches a mark in `never` is not among the failed ones. The largest count is a lower limit.
  const withMarks = scenario.expect.never.map(({ mark }) => evidence.marks.get(mark)?.seeds ?? 0);
  const failing = Math.max(seeds.failed, ...withMarks);
  figures.set(FAILING_SEEDS, { value: failing / seeds.run, unit: 'share' });
  for (const bound of scenario.expect.metrics) {
    const unit = metrics[bound.metric]?.unit;
    if (unit === undefined) continue;
    const known = evidence.samples.knownPartsOf(metricNamed(bound.metric, evidence.metrics));
    figures.set(displayLabel(bound.name), {
      least: compareWithBound(bound, known, unit).value,
      value: compareWithBound(bound, evidence.samples.of(bound.metric), unit).value,
      unit,
    });
  }
  if (verdict === 'pass' && isCutShort(find, scenario))
    return { value, verdict: 'inconclusive', passes: false, cause: CUT_SHORT, figures };
  const untested = result.diagnostics.find(({ kind }) => kind === 'bound-untested');
  if (verdict !== 'fail' && untested !== undefined)
    return { value, verdict: 'inconclusive', passes: false, cause: UNTESTED, reason: untested.message, figures };
  return {
    value,
    verdict,
    passes: verdict === 'pass',
    cause: causeOf(result),
    reason: whyInconclusive(result) ?? failureOfRerun(result),
    figures,
  };
}

/** Returns only the first sentence, because the evidence and most remedies apply to one value. */
function whyInconclusive({ verdict, expectations, diagnostics }: ScenarioResult): string | undefined {
  if (verdict !== 'inconclusive') return undefined;
  const unmet = expectations.find((each) => each.verdict === verdict);
  const diagnostic = diagnostics.find(({ severity }) => severity === verdict);
  const reason = unmet === undefined ? diagnostic?.message : `${displayLabel(unmet.name)}: ${unmet.detail}`;
  const sentence = reason?.split(SENTENCE_END)[0];
  const needed = unmet?.interval?.seedsNeeded ?? null;
  return needed === null ? sentence : `${sentence}; about ${seedCount(needed)} would decide`;
}

/** The figures of the sweep itself do not show such a failure. */
function failureOfRerun({ expectations, diagnostics }: ScenarioResult): string | undefined {
  if (expectations.some(({ verdict }) => verdict === 'fail')) return undefined;
  return diagnostics.find(({ kind }) => kind === 'violated-when-shifted')?.message.split(SENTENCE_END)[0];
}

/** Whether the settle phase can end the fault whose timing is searched, so that a pass says nothing about the value. */
function isCutShort({ path }: Find, { faults, nemesis, run }: Scenario): boolean {
  const [, list, index] = /^(faults|nemesis)\.(\d+)\.(?:at|for|times|repeatEvery)$/.exec(path) ?? [];
  const entry = [...faults, ...(nemesis?.entries ?? [])].find((each) => each.path === `${list}[${index}]`);
  if (entry === undefined) return false;
  const lengthUs = entry.lasts === null || entry.lasts === 'forever' ? 0 : latest(entry.lasts);
  if (!('timing' in entry) || entry.timing.kind !== 'at') return lengthUs > run.forUs;
  const { at, times = 1, repeatUs = 0 } = entry.timing;
  return latest(at) + (times - 1) * repeatUs + lengthUs > run.forUs;
}

/** A bound comes first, because it has a figure to plot. */
function causeOf({ verdict, expectations, diagnostics, evidence }: ScenarioResult): string | null {
  if (verdict === 'pass') return null;
  const unmet = expectations.filter((each) => each.verdict === verdict);
  const name = (unmet.find(({ kind }) => kind === 'metric') ?? unmet[0])?.name;
  const other = evidence.firstFailure?.violation.property;
  const diagnostic = diagnostics.find(({ severity }) => severity === verdict);
  const doubted = expectations.find(({ line }) => line !== null && line === diagnostic?.line)?.name;
  return displayLabel(name ?? other ?? doubted ?? diagnostic?.code ?? verdict);
}

/** The trial whose sweep the report shows: the answer, an untested pass, or else the failure that is furthest from the goal. */
export function shownTrial<Each extends Trial>(find: Find, trials: Iterable<Each>): Each | undefined {
  const tried = inOrder(find, trials);
  const best = tried.find(({ passes }) => passes) ?? tried.find(({ cause }) => cause === UNTESTED);
  return best ?? tried.findLast(({ verdict }) => verdict === 'fail') ?? tried.at(-1);
}

/**
 * Returns a trial whose violation is not the limit that a finished search has found. The limit is the failure that is
 * nearest to the answer. If it has a violation, those of the values beyond it are expected too.
 */
export function strayViolation<Each extends Trial>(find: Find, trials: readonly Each[]): Each | undefined {
  const tried = inOrder(find, trials);
  const end = tried.indexOf(shownTrial(find, tried)!) + 1;
  const limit = tried.slice(0, end).findLast(({ verdict }) => verdict === 'fail');
  return tried.slice(limit?.violation === undefined ? 0 : end).find(({ violation }) => violation !== undefined);
}

/** The result of a search that a violation has left without an answer. */
export function violatedThreshold(find: Find, trials: readonly Trial[], { value, violation }: Trial): Threshold {
  const decidedBy = displayLabel(violation!.property);
  return { ...thresholdOf(find, trials, null), decidedBy, violatedAt: settingText(value, find.range) };
}

export function thresholdOf(find: Find, trials: readonly Trial[], confirmedBy: Threshold['confirmedBy']): Threshold {
  const tried = inOrder(find, trials);
  const position = confirmedBy === null ? -1 : tried.findIndex(({ passes }) => passes);
  const textOf = (trial: Trial | undefined) => (trial === undefined ? null : settingText(trial.value, find.range));
  const decidedBy = (position < 0 ? shownTrial(find, tried) : tried[position - 1])?.cause ?? null;
  const figures = new Map(tried.flatMap((trial) => [...trial.figures]));
  const cause = decidedBy === UNTESTED ? tried.find(({ verdict }) => verdict === 'fail')?.cause : decidedBy;
  const preferred = cause ?? figures.keys().find((each) => each !== FAILING_SEEDS);
  const name = preferred !== undefined && figures.has(preferred) ? preferred : FAILING_SEEDS;
  return {
    goal: find.goal,
    path: find.path,
    firstPassing: textOf(tried[position]),
    lastFailing: textOf(tried[position - 1]),
    decidedBy,
    isMonotonic: position < 0 || tried.slice(position).every(({ verdict }) => verdict !== 'fail'),
    confirmedBy,
    plotted: { name, unit: figures.get(name)?.unit ?? 'share' },
    tried: trials
      .toSorted((a, b) => a.value - b.value)
      .map((trial) => {
        const { value: figure, least } = trial.figures.get(name) ?? {};
        const { verdict, cause, reason, flags } = trial;
        const shown = { value: textOf(trial)!, verdict, cause, flags, ...(reason !== undefined && { reason }) };
        const limit = Number.isFinite(least) && { lowerLimit: least };
        if (figure === Number.POSITIVE_INFINITY) return { ...shown, figure: null, isCensored: true, ...limit };
        return { ...shown, figure: Number.isFinite(figure) ? figure! : null };
      }),
  };
}
