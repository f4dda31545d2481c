import { runSeed } from '../../../../src/core/runner/run.ts';
import { resultOfSeed } from '../../../../src/core/runner/sweep/sweep.ts';
import type { Scenario } from '../../../../src/core/scenario/scenario.ts';

/** Runs one seed. `found` has the violated properties and the kinds of fact, and `text` has all their messages. */
export function outcomeOf(scenario: Scenario) {
  const { result, record } = runSeed(scenario, 1, { record: true });
  const { violations, inconclusive, facts = [] } = result;
  const messages = [...violations, ...facts].map(({ message }) => message);
  return {
    result,
    sweep: resultOfSeed(scenario, result),
    found: [...violations.map(({ property }) => property), ...[...inconclusive, ...facts].map(({ kind }) => kind)],
    text: [...messages, ...inconclusive.map(({ why }) => why)].join('\n'),
    showsExtraTime: record!.trace.at(-1)!.timeUs > result.virtualTimeUs,
  };
}
