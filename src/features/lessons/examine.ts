import { eachSeed } from '../../jobs/seeds/seeds.js';
import type { ProtocolDefinition } from '../../protocols/kit/definition.js';
import { diagnosticText } from '../../report/terminal/verdict.js';
import type { ScenarioResult, Verdict } from '../../runner/result.js';
import { runSeed } from '../../runner/run.js';
import { Sweep } from '../../runner/sweep/sweep.js';
import { countSeeds } from '../../scenario/sections/seeds.js';
import type { ScenarioText } from '../../scenario/text/scenario-text.js';
import { commandVerdict, isVacuousPass } from '../../verdicts/verdicts.js';
import { failureInWords, successInWords, unmet, unmetInWords } from './feedback.js';
import { LESSON_FILE, scenariosIn } from './witness.js';

/** The combined result of running every seed and variant of an exercise or a playground scenario. */
export interface Mark {
  readonly verdict: Verdict;
  readonly isSolved: boolean;
  /** True if a variant passes only because it checks nothing. */
  readonly isVacuous: boolean;
  /** The total number of runs across all variants. */
  readonly seeds: number;
  /** The reasons why the scenario did not pass, with one sentence for each. */
  readonly reasons: readonly string[];
  /** What the student of an exercise reads after the verdict. */
  readonly feedback: string;
  readonly warnings: readonly string[];
  /** A seed and variant that demonstrate the failure. `seed` is null if no single seed demonstrates it. */
  readonly seed: number | null;
  readonly variant: string | null;
}

/** The maximum number of seeds per variant. The limit keeps the web page responsive. */
const MOST_SEEDS = 500;

/**
 * Runs all seeds of all variants.
 *
 * @throws Error if the scenario is invalid or has too many seeds
 */
export function examine(
  source: ScenarioText,
  custom?: ProtocolDefinition,
  onProgress: (fraction: number) => void = () => {},
): Mark {
  const scenarios = scenariosIn({ file: LESSON_FILE, ...source }, custom);
  const counts = scenarios.map(({ run }) => countSeeds(run.seeds));
  const most = Math.max(...counts);
  if (most > MOST_SEEDS) throw new Error(`The scenario has ${most} seeds, but the limit here is ${MOST_SEEDS}.`);
  const seeds = counts.reduce((sum, count) => sum + count, 0);
  let done = 0;
  const results = scenarios.map((scenario) => {
    const sweep = new Sweep(scenario, { seedsArePartial: false });
    for (const seed of eachSeed(scenario.run.seeds)) {
      sweep.add(runSeed(scenario, seed).result);
      done += 1;
      onProgress(done / seeds);
    }
    return sweep.finish();
  });
  const { verdict } = commandVerdict(results);
  const worst = verdict === 'pass' ? undefined : results.find((result) => result.verdict === verdict);
  const warnings = results.flatMap(({ diagnostics }) => diagnostics.filter(({ severity }) => severity === 'warning'));
  return {
    verdict,
    isSolved: verdict === 'pass',
    isVacuous: results.some(isVacuousPass),
    seeds,
    reasons: worst === undefined ? [] : whyNotPassed(worst),
    feedback: worst === undefined ? successInWords(results) : failureInWords(worst),
    warnings: [...new Set(warnings.map(diagnosticText))],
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
