import { expect, test } from 'vitest';
import { runSeed } from '../../src/core/runner/run.ts';
import { Sweep } from '../../src/core/runner/sweep/sweep.ts';
import { explainMissedBound, whatWasMissed } from '../../src/operations/jobs/explain/missed-bound.ts';
import { scenarioOf } from '../core/runner/scenario-of.ts';

/** Returns the explanation of a bound that one seed missed. */
function told(bound: string) {
  const scenario = scenarioOf(
    [
      'nodes: 3',
      'clients: { count: 2, rate: 20/s }',
      'run: { for: 8s, settle: 2s }',
      'faults: [{ at: 3s, isolate: c2, for: 3s }]',
      `expect: { metrics: { ${bound} } }`,
    ].join('\n'),
  );
  const sweep = new Sweep(scenario, { seedsArePartial: false });
  sweep.add(runSeed(scenario, 1).result);
  return explainMissedBound(scenario, whatWasMissed(sweep.finish()), false);
}

test('an outage that exceeds its bound is explained starting at its cause', () => {
  const explanation = told('client-outage.max: { atMost: 1s }')!;
  expect(explanation.example).toMatch(
    /^seed 1: for 3\.\d+ s starting at (2\.9|3\.0)\d s, no \w+ of c2 succeeded within 1 s$/,
  );
  expect(explanation.timeline![0]).toMatchObject({
    timeUs: 3_000_000,
    text: expect.stringContaining('isolation of c2'),
  });
});

test('an outage within its bound gets no explanation', () => {
  expect(told('client-outage.max: { atMost: 5s }')).toBeNull();
});

test("the example of a missed bound is told in the protocol's words, without payloads", () => {
  const rows = told('client-outage.max: { atMost: 1s }')!.timeline!;
  expect(rows.at(-1)!.text).toMatch(/; n\d answers as leader of term \d+$/);
  expect(rows.filter(({ text }) => text.includes('{'))).toEqual([]);
});
