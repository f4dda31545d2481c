// Says why a seed cannot be shrunk, and what to run instead.

import { invocation } from '../core/base/text/commands.ts';
import { UsageError } from '../core/options/usage-error.ts';
import type { ExpectationResult, RunResult, ScenarioResult } from '../core/runner/scenario-result.ts';
import { resultOfSeed } from '../core/runner/sweep/sweep.ts';
import type { Scenario } from '../core/scenario/scenario.ts';
import { reproduceLines } from '../report/missed-period.ts';

const RULE = 'Only violations of properties are shrunk';

export function nothingToShrink(scenario: Scenario, seed: number, run: RunResult): UsageError {
  const { name, expect } = scenario;
  const what = expect.violated.length > 0 ? 'only properties that the scenario expects to be violated' : 'no property';
  const message = `Seed ${seed} of ${name} violates ${what}: there is nothing to shrink.`;
  const result = resultOfSeed(scenario, run);
  const bound = exceededBound(result);
  if (bound === null)
    return new UsageError(message, `${RULE}. If a seed has one, '${invocation.program} run' names that seed.`);
  const hint = [
    `${RULE}, and the bound on ${bound.name} is not a property. Replay the seed instead.`,
    ...reproduceLines(result, { ...bound, firstSeed: seed }, Number.POSITIVE_INFINITY),
  ];
  return new UsageError(message, hint.join('\n'));
}

/** One seed cannot fail a bound on a statistic, but `run` names the seed that has the worst sample. */
function exceededBound({ expectations, evidence, scenario }: ScenarioResult): ExpectationResult | null {
  const bounds = expectations.filter(({ kind }) => kind === 'metric');
  const withSampleOutside = scenario.expect.metrics.find((_, index) => evidence.worstSample(index) !== null);
  const failed = bounds.find(({ verdict }) => verdict === 'fail');
  return failed ?? bounds.find(({ name }) => name === withSampleOutside?.name) ?? null;
}
