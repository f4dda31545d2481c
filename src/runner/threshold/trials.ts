// Turns the sweeps of a search into its result.
import { wilsonInterval } from '../../metrics/statistics/intervals.js';
import { settingText } from '../../scenario/fields/search-range.js';
import type { Find } from '../../scenario/find.js';
import { displayLabel } from '../../text/names.js';
import { judged } from '../checks/expectations.js';
import type { ScenarioResult, Statistics, Verdict } from '../result.js';
import { seedCount } from '../sweep/wording.js';
import { diagnosticOf } from '../verdict/facts.js';
import { inOrder, type Tried } from './search.js';
import type { Threshold } from './threshold.js';

const FAILING_SEEDS = 'failing seeds';

/** What the sweep of one value has shown. */
export interface Trial extends Tried {
  readonly verdict: Verdict;
  /** By the name of the expectation. */
  readonly figures: ReadonlyMap<string, { readonly value: number; readonly unit: Statistics['unit'] }>;
}

export function trialOf(value: number, result: ScenarioResult): Trial {
  const { verdict, scenario, evidence, metrics, seeds } = result;
  const figures = new Map<string, { value: number; unit: Statistics['unit'] }>();
  figures.set(FAILING_SEEDS, { value: seeds.failed / seeds.run, unit: 'share' });
  for (const bound of scenario.expect.metrics) {
    const unit = metrics[bound.metric]?.unit;
    if (unit === undefined) continue;
    figures.set(displayLabel(bound.name), {
      value: judged(bound, evidence.samples.of(bound.metric), unit).value,
      unit,
    });
  }
  return { value, verdict, passes: verdict === 'pass', cause: causeOf(result), figures };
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

/** The trial whose sweep the report shows: the answer, or else the failure that is furthest from the goal. */
export function shownTrial<Each extends Trial>(find: Find, trials: Iterable<Each>): Each | undefined {
  const tried = inOrder(find, trials);
  return tried.find(({ passes }) => passes) ?? tried.findLast(({ verdict }) => verdict === 'fail') ?? tried.at(-1);
}

export function thresholdOf(find: Find, trials: readonly Trial[], confirmedBy: Threshold['confirmedBy']): Threshold {
  const tried = inOrder(find, trials);
  const position = confirmedBy === null ? -1 : tried.findIndex(({ passes }) => passes);
  const textOf = (trial: Trial | undefined) => (trial === undefined ? null : settingText(trial.value, find.range));
  const decidedBy = (position < 0 ? shownTrial(find, tried) : tried[position - 1])?.cause ?? null;
  const figures = new Map(tried.flatMap((trial) => [...trial.figures]));
  const preferred = decidedBy ?? [...figures.keys()].find((each) => each !== FAILING_SEEDS);
  const name = preferred !== undefined && figures.has(preferred) ? preferred : FAILING_SEEDS;
  return {
    goal: find.goal,
    path: find.path,
    firstPassing: textOf(tried[position]),
    lastFailing: textOf(tried[position - 1]),
    decidedBy,
    isMonotonic: position < 0 || tried.slice(position).every(({ passes }) => passes),
    confirmedBy,
    plotted: { name, unit: figures.get(name)?.unit ?? 'share' },
    tried: trials
      .toSorted((a, b) => a.value - b.value)
      .map((trial) => {
        const figure = trial.figures.get(name)?.value;
        const { verdict, cause } = trial;
        const shown = { value: textOf(trial)!, verdict, cause };
        if (figure === Number.POSITIVE_INFINITY) return { ...shown, figure: null, isCensored: true };
        return { ...shown, figure: Number.isFinite(figure) ? figure! : null };
      }),
  };
}

/** Adds the result of a search to the sweep of its answer. Its notes reach every kind of report. */
export function withThreshold(result: ScenarioResult, threshold: Threshold | undefined): ScenarioResult {
  if (threshold === undefined) return result;
  const notes = notesOn(threshold, result).map((message) => diagnosticOf({ kind: 'remark', message }));
  return { ...result, threshold, diagnostics: [...notes, ...result.diagnostics] };
}

function notesOn(threshold: Threshold, { scenario, seeds }: ScenarioResult): readonly string[] {
  const { goal, path, firstPassing, confirmedBy, isMonotonic, tried } = threshold;
  if (confirmedBy === null && seeds.run === 0) return [`the search for the ${goal} ${path} did not finish`];
  if (confirmedBy === null) return [`none of the ${tried.length} values of ${path} that were tried passes`];
  const { first, last } = confirmedBy;
  const count = last - first + 1;
  const percent = Math.ceil(wilsonInterval(0, count).high * 100);
  const hasStatistic = scenario.expect.metrics.some(({ stat }) => stat !== null && stat !== 'min' && stat !== 'max');
  const confirmation =
    `the ${goal} ${path} that passes is ${firstPassing}, confirmed by ${seedCount(count)} that the search did not use (${first}..${last}). ` +
    `With 95 % confidence, at most ${percent} % of all seeds fail a check of a single run` +
    (hasStatistic ? '. A mean or a percentile near its bound may still miss it with other seeds' : '');
  const beyond = goal === 'smallest' ? 'larger' : 'smaller';
  const caveat = `the results are not monotonic: some ${beyond} values of ${path} do not pass, and a better one may lie between those tried`;
  return isMonotonic ? [confirmation] : [confirmation, caveat];
}
