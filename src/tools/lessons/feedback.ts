import { limit } from '../../core/base/text/quantities.ts';
import { metricNamed } from '../../core/metrics/metric.ts';
import { metricsOfScenario } from '../../core/runner/scenario-metrics.ts';
import type { ExpectationResult, ScenarioResult } from '../../core/runner/scenario-result.ts';

const STATISTICS: Readonly<Record<string, string>> = { min: 'lowest', mean: 'mean', p50: 'median', max: 'highest' };
const SETTLE_EXPLAINED = '"Settle" is the last phase of a run, in which no new fault occurs.';
const SENTENCE_END = /\.(?:\s+[A-Z]|$)/;

/** Returns the expectations that determined the verdict. */
export function unmet({ expectations, verdict }: ScenarioResult): readonly ExpectationResult[] {
  return expectations.filter((expectation) => expectation.verdict === verdict);
}

/** Says why an exercise is solved. Its goal may be to find a violation. */
export function successInWords(results: readonly ScenarioResult[]): string {
  const found = results.flatMap(({ expectations }) => expectations).find(({ kind }) => kind === 'violated');
  if (found !== undefined) return `The property ${found.name} was violated ${found.detail}.`;
  const runs = results.reduce((sum, { seeds }) => sum + seeds.run, 0);
  return runs === 1 ? 'The run meets the goal.' : `The ${runs} runs meet the goal.`;
}

/** Says what went wrong. A report goes on to suggest changes to the scenario, which a student cannot make. */
export function failureInWords(result: ScenarioResult): string {
  const [fact] = firstReasonOf(result).split(SENTENCE_END);
  const { variant } = result.scenario;
  const sentence = variant === null ? `${fact}.` : `${variant}: ${fact}.`;
  return missesSettleDeadline(result) ? `${sentence} ${SETTLE_EXPLAINED}` : sentence;
}

function missesSettleDeadline({ scenario, evidence }: ScenarioResult): boolean {
  const violated = evidence.firstFailure?.violation.property;
  return scenario.expect.eventually.some(({ property, after }) => property === violated && after.kind === 'settle');
}

function firstReasonOf(result: ScenarioResult): string {
  const failure = result.evidence.firstFailure;
  if (failure !== null) return `Run ${failure.seed} misses the goal: ${failure.violation.message}`;
  const [expectation] = unmet(result);
  if (expectation !== undefined) return unmetInWords(expectation, result);
  return result.diagnostics.find(({ severity }) => severity === result.verdict)?.message ?? 'Nothing was checked';
}

export function unmetInWords({ kind, name, detail, verdict }: ExpectationResult, { scenario }: ScenarioResult): string {
  const { protocol, expect } = scenario;
  if (kind === 'violated') return `The property ${name} was violated ${detail}`;
  if (verdict !== 'fail') return `${name}: ${detail}`;
  if (kind === 'never' && Object.hasOwn(protocol.marks, name))
    return `This must never happen, but it did: ${protocol.marks[name]}`;
  const bound = expect.metrics.find((each) => kind === 'metric' && each.name === name);
  if (bound === undefined) return `${name}: ${detail}`;
  const { metric, stat, atLeast, atMost } = bound;
  const { unit } = metricNamed(metric, metricsOfScenario(scenario));
  const limits = [
    atLeast !== null && `at least ${limit(atLeast, unit)}`,
    atMost !== null && `at most ${limit(atMost, unit)}`,
  ].filter(Boolean);
  const value = stat === null ? 'value' : `${STATISTICS[stat] ?? stat} value`;
  return `The ${value} of ${metric} is ${detail}, but it must be ${limits.join(' and ')}`;
}
