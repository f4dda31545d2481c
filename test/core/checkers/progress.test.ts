import { expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { damagedStore } from '../runner/extra-time/damaged-store.ts';
import { scenarioOf } from '../runner/scenario-of.ts';

/** The only client is always waiting, so a response is in flight at about half of the crashes. */
function verdictsAfterCrash(length: string): readonly string[] {
  const text = `clients: { count: 1, rate: 1000/s, timeout: 300ms }
network: { latency: 50ms }
run: { for: 4s, settle: 1s }
faults: [{ at: 500ms..1s, crash: n1, for: ${length} }]
expect: { eventually: [{ progress: true, within: 1s, after: crash }] }`;
  const scenario = scenarioOf(
    text,
    damagedStore(() => 'serve'),
  );
  return [...new Set([1, 2, 3, 4, 5, 6, 7, 8].map((seed) => runSeed(scenario, seed).result.verdict))];
}

it('a response that was in flight at a crash does not meet the deadline of progress by itself', () => {
  expect(verdictsAfterCrash('2s')).toEqual(['fail']);
  expect(verdictsAfterCrash('300ms')).toEqual(['pass']);
});
