import type { Diagnostic, RunResult, ScenarioResult, Verdict } from './result.js';

// Every verdict is computed in this module. Reports, pages, exit codes and test runners only present the computed
// verdict.

/** The most severe verdict in a list. An empty list is inconclusive, because nothing was checked. */
export function worstVerdict(verdicts: readonly Verdict[]): Verdict {
  if (verdicts.includes('fail')) return 'fail';
  return verdicts.length === 0 || verdicts.includes('inconclusive') ? 'inconclusive' : 'pass';
}

/**
 * Returns the verdict for the properties of one seed. Expectations such as metric bounds are checked by
 * `scenarioVerdict`.
 */
export function seedVerdict({ violations, inconclusive }: Pick<RunResult, 'violations' | 'inconclusive'>): Verdict {
  if (violations.some(({ expected }) => !expected)) return 'fail';
  return inconclusive.length > 0 ? 'inconclusive' : 'pass';
}

/** The verdict on a scenario: the worst of its seeds, its expectations and its diagnostics. */
export function scenarioVerdict({
  seeds,
  expectations,
  diagnostics,
}: Pick<ScenarioResult, 'seeds' | 'expectations' | 'diagnostics'>): Verdict {
  const outcomes = [...expectations.map(({ verdict }) => verdict), ...diagnostics.map(({ severity }) => severity)];
  if (seeds.failed > 0 || outcomes.includes('fail')) return 'fail';
  return seeds.run === 0 || seeds.inconclusive > 0 || outcomes.includes('inconclusive') ? 'inconclusive' : 'pass';
}

/**
 * Returns true if a scenario passes although none of its expectations was decided. The exit code is then still 0, but a
 * page must not claim that anything holds.
 */
export function isVacuousPass({ verdict, expectations }: Pick<ScenarioResult, 'verdict' | 'expectations'>): boolean {
  return verdict === 'pass' && !expectations.some((expectation) => expectation.verdict === 'pass');
}

/**
 * Returns true if a seed or an expectation failed. A scenario that fails only because of `--deny-warnings` has no
 * counterexample.
 */
export function hasCounterexample(result: Pick<ScenarioResult, 'seeds' | 'expectations'>): boolean {
  return scenarioVerdict({ ...result, diagnostics: [] }) === 'fail';
}

/** The verdict on everything that one command ran. */
export interface CommandVerdict {
  readonly verdict: Verdict;
  /** The number of scenarios with each verdict. */
  readonly scenarios: Readonly<Record<Verdict, number>>;
  /** The number of warnings that were not treated as failures. */
  readonly warnings: number;
  /** True if seeds were lost or a seed was nondeterministic. The verdict is then never `pass`. */
  readonly isUnreliable: boolean;
}

/**
 * Returns the combined verdict of a sweep and its baseline comparison, if any. A failure still counts even if the
 * baseline failed too.
 *
 * @param unmatched the arguments that match no scenario file, and so were not checked
 */
export function gatedVerdict(
  results: readonly Pick<ScenarioResult, 'verdict' | 'diagnostics'>[],
  comparison: { readonly verdict: Verdict } | undefined,
  unmatched: readonly string[] = [],
): Verdict {
  const selection = unmatched.length > 0 ? 'inconclusive' : 'pass';
  return worstVerdict([commandVerdict(results).verdict, comparison?.verdict ?? 'pass', selection]);
}

/** @param results all scenarios that the command ran, including saved regression cases */
export function commandVerdict(results: readonly Pick<ScenarioResult, 'verdict' | 'diagnostics'>[]): CommandVerdict {
  const verdicts = results.map(({ verdict }) => verdict);
  const diagnostics = results.flatMap((result) => result.diagnostics);
  const count = (wanted: Verdict) => verdicts.filter((verdict) => verdict === wanted).length;
  return {
    verdict: worstVerdict(verdicts),
    scenarios: { pass: count('pass'), fail: count('fail'), inconclusive: count('inconclusive') },
    warnings: diagnostics.filter(({ severity }) => severity === 'warning').length,
    isUnreliable: diagnostics.some(isUnreliable),
  };
}

/**
 * Returns true for a diagnostic about lost seeds or nondeterminism. The results of the runs do not show these problems.
 */
export function isUnreliable({ code }: Diagnostic): boolean {
  return code === 'lost-seeds' || code === 'nondeterminism';
}
