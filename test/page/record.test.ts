import { expect, it } from 'vitest';
import { runSeed } from '../../src/runner/run.js';
import { defaultRegistry, loadScenarios } from '../../src/scenario/index.js';
import type { Animation } from '../../web/animation.js';
import { record } from '../../web/simulation/record.js';

const text = `scenario: watched
protocol: raft
nodes: 3
clients: { count: 2, rate: 40/s }
run: { for: 4s, settle: 1s }
faults: [{ at: 1s, crash: leader, for: 300ms }]
`;

it('can be watched while it is simulated, and is the same run', () => {
  const [scenario] = loadScenarios({ file: 'watched.yaml', text, registry: defaultRegistry() }).scenarios;
  const glimpses: Animation[] = [];
  const onGlimpse = ({ animation }: { readonly animation: Animation }) => glimpses.push(animation);
  const { animation } = record(
    scenario!,
    { seed: 3, strict: false },
    { onProgress: () => {}, onGlimpse, patienceMs: 0 },
  );
  expect(animation).toMatchObject({ hash: runSeed(scenario!, 3).result.hash, verdict: 'pass', untilUs: 5_000_000 });
  expect(glimpses.length).toBeGreaterThan(0);
  for (const glimpse of glimpses) {
    expect(glimpse).toMatchObject({ verdict: null, endUs: 5_000_000 });
    expect(glimpse.untilUs).toBeLessThan(5_000_000);
    expect([...glimpse.time]).toEqual([...animation.time.slice(0, glimpse.time.length)]);
  }
});
