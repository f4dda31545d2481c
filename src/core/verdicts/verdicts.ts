import { type DiagnosticCode, type FactKind, type Severity, severityOf } from './table.ts';

// Combines the severities of facts into verdicts. Reports, pages, exit codes and test runners only present them.

/** `inconclusive` means that a requested check could not be completed. */
export type Verdict = 'pass' | 'fail' | 'inconclusive';

interface JudgedSeed {
  readonly violations: readonly { readonly expected: boolean }[];
  readonly inconclusive: readonly unknown[];
}

interface SeedCounts {
  readonly planned?: number;
  readonly run: number;
  readonly failed: number;
  readonly inconclusive: number;
}

/** The parts of a scenario's result that verdicts depend on. */
interface JudgedScenario {
  readonly verdict: Verdict;
  readonly seeds: SeedCounts;
  readonly expectations: readonly { readonly verdict: Verdict | 'not-judged' }[];
  readonly diagnostics: readonly { readonly code: DiagnosticCode; readonly severity: Severity }[];
}

/** The most severe verdict in a list. An empty list is inconclusive, because nothing was checked. */
export function worstVerdict(verdicts: readonly Verdict[]): Verdict {
  if (verdicts.includes('fail')) return 'fail';
  return verdicts.length === 0 || verdicts.includes('inconclusive') ? 'inconclusive' : 'pass';
}

/** Warnings and notes do not keep a result from passing. */
export function verdictOfSeverity(severity: Severity): Verdict {
  return severity === 'fail' || severity === 'inconclusive' ? severity : 'pass';
}

/** The verdict on a result that has this fact, or no fact at all. */
export function verdictOfFact(kind: FactKind | null): Verdict {
  return kind === null ? 'pass' : verdictOfSeverity(severityOf(kind));
}

/**
 * Returns the verdict for the properties of one seed. Expectations such as metric bounds are checked by
 * `scenarioVerdict`.
 */
export function seedVerdict({ violations, inconclusive }: JudgedSeed): Verdict {
  if (violations.some(({ expected }) => !expected)) return 'fail';
  return inconclusive.length > 0 ? 'inconclusive' : 'pass';
}

/** The verdict on the seeds of a sweep or a hunt. */
export function seedsVerdict({ run, failed, inconclusive }: SeedCounts): Verdict {
  if (failed > 0) return 'fail';
  return run === 0 || inconclusive > 0 ? 'inconclusive' : 'pass';
}

/** The verdict on a scenario: the worst of its seeds, its expectations and its diagnostics. */
export function scenarioVerdict({
  seeds,
  expectations,
  diagnostics,
}: Pick<JudgedScenario, 'seeds' | 'expectations' | 'diagnostics'>): Verdict {
  const outcomes = [...expectations.map(({ verdict }) => verdict), ...diagnostics.map(({ severity }) => severity)];
  return worstVerdict([seedsVerdict(seeds), ...outcomes.filter((each) => each === 'fail' || each === 'inconclusive')]);
}

/** The combined verdict on all the consistency conditions that were checked against a history. */
export function historyVerdict({
  judgements,
}: {
  readonly judgements: readonly { readonly verdict: Verdict }[];
}): Verdict {
  return worstVerdict(judgements.map(({ verdict }) => verdict));
}

/**
 * Returns true if a seed or an expectation failed. A scenario that fails only because of `--deny-warnings` has no
 * counterexample.
 */
export function hasCounterexample(result: Pick<JudgedScenario, 'seeds' | 'expectations'>): boolean {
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
export function comparedVerdict(
  results: readonly Pick<JudgedScenario, 'verdict' | 'diagnostics'>[],
  comparison: { readonly verdict: Verdict } | undefined,
  unmatched: readonly string[] = [],
): Verdict {
  const selection = verdictOfFact(unmatched.length > 0 ? 'seeds-not-run' : null);
  return worstVerdict([commandVerdict(results).verdict, comparison?.verdict ?? 'pass', selection]);
}

/** Returns the verdict of a sweep together with its comparison and its hunt. The exit code follows from it. */
export function gateVerdict(
  results: readonly Pick<JudgedScenario, 'verdict' | 'diagnostics'>[],
  gate: {
    readonly comparison?: { readonly verdict: Verdict } | undefined;
    readonly hunt?: { readonly verdict: Verdict } | undefined;
    readonly unmatched?: readonly string[] | undefined;
  },
): Verdict {
  return worstVerdict([comparedVerdict(results, gate.comparison, gate.unmatched), gate.hunt?.verdict ?? 'pass']);
}

/** @param results all scenarios that the command ran, including saved regression cases */
export function commandVerdict(results: readonly Pick<JudgedScenario, 'verdict' | 'diagnostics'>[]): CommandVerdict {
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
export function isUnreliable({ code }: { readonly code: DiagnosticCode }): boolean {
  return code === 'lost-seeds' || code === 'nondeterminism';
}

/** Returns the name under which reports count a failure. */
export function findingName({
  property,
  cause,
}: {
  readonly property: string;
  readonly cause?: string | undefined;
}): string {
  return cause ?? property;
}
