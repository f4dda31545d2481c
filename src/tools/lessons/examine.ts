import type { ProtocolDefinition } from '../../core/protocol/definition.ts';
import type { ScenarioResult } from '../../core/runner/scenario-result.ts';
import type { ScenarioText } from '../../core/scenario/text/scenario-text.ts';
import { commandVerdict } from '../../core/verdicts/verdicts.ts';
import { diagnosticText } from '../../report/terminal/verdict.ts';
import { failureInWords, successInWords, unmet, unmetInWords } from './feedback.ts';
import { type SweepOptions, sweep } from './sweep.ts';
import { LESSON_FILE } from './witness.ts';

/** The combined result of running every seed and variant of an exercise. */
export interface Mark {
  readonly isSolved: boolean;
  /** The reasons why the scenario did not pass, with one sentence for each. */
  readonly reasons: readonly string[];
  /** What the student reads after the verdict. */
  readonly feedback: string;
  /** A seed and variant that demonstrate the failure. `seed` is null if no single seed demonstrates it. */
  readonly seed: number | null;
  readonly variant: string | null;
}

/** @throws Error if the scenario is invalid or has too many seeds */
export function examine(source: ScenarioText, custom?: ProtocolDefinition, options?: SweepOptions): Mark {
  return markOf(sweep({ file: LESSON_FILE, ...source }, custom, options));
}

export function markOf(results: readonly ScenarioResult[]): Mark {
  const { verdict } = commandVerdict(results);
  const worst = verdict === 'pass' ? undefined : results.find((result) => result.verdict === verdict);
  return {
    isSolved: verdict === 'pass',
    reasons: worst === undefined ? [] : whyNotPassed(worst),
    feedback: worst === undefined ? successInWords(results) : failureInWords(worst),
    seed: worst === undefined ? null : seedToShow(worst),
    variant: worst?.scenario.variant ?? null,
  };
}

function whyNotPassed(result: ScenarioResult): readonly string[] {
  const { scenario, evidence, diagnostics } = result;
  const failure = evidence.firstFailure;
  const reasons = [
    ...(failure === null ? [] : [`seed ${failure.seed}: ${failure.violation.message}`]),
    ...unmet(result).map((expectation) => unmetInWords(expectation, result)),
    ...diagnostics.filter(({ severity }) => severity === 'inconclusive').map(diagnosticText),
  ];
  return scenario.variant === null ? reasons : reasons.map((reason) => `${scenario.variant}: ${reason}`);
}

function seedToShow(result: ScenarioResult): number | null {
  return (
    result.evidence.firstFailure?.seed ?? unmet(result).find(({ firstSeed }) => firstSeed !== null)?.firstSeed ?? null
  );
}
