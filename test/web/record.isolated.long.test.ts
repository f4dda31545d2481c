import { expect, it } from 'vitest';
import { defineProtocol, Node } from '../../src/api/index.ts';
import { runSeed } from '../../src/core/runner/run.ts';
import { loadScenarios } from '../../src/core/scenario/index.ts';
import { defaultRegistry } from '../../src/operations/default-registry.ts';
import type { Animation } from '../../web/animation.ts';
import { record } from '../../web/simulation/record.ts';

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

it('shows what a node stores when it restarts, before that is synced', () => {
  class Counter extends Node<never> {
    private readonly starts = this.disk.cell('starts', 0);
    private readonly copies = this.disk.map<number, number>('copies');

    override onStart(): void {
      this.starts.value += 1;
      this.copies.set(7, this.starts.value);
    }
  }
  const protocol = defineProtocol<never, never>({
    name: 'counter',
    about: 'Counts.',
    node: Counter,
    nodes: 1,
    receives: {},
    timers: {},
  });
  // The second crash loses the writes of the second start.
  const text = `scenario: restarts
protocol: ./counter.js
disk: { sync: 100ms }
faults: [{ at: 1s, crash: n1, for: 1s }, { at: 2050ms, crash: n1, for: 1s }]
`;
  const [scenario] = loadScenarios({ file: 'a.yaml', text, registry: defaultRegistry(protocol) }).scenarios;
  const { stored } = record(scenario!, { seed: 1, strict: false }, { onProgress: () => {}, onGlimpse: () => {} })
    .animation.actors[0]!;
  for (const name of ['starts', 'copies[7]']) expect(stored![name]!.values).toEqual([1, 2, 1, 2]);
});

it('has the same verdict and length, whether or not a preview has seen that a default limit is missed', () => {
  const stuck = `scenario: stuck
protocol: raft
nodes: 3
clients: { count: 1, rate: 5/s }
run: { for: 1s, settle: 3s }
faults: [{ at: 500ms, crash: [n1, n2], for: forever }]
`;
  const [scenario] = loadScenarios({ file: 'stuck.yaml', text: stuck, registry: defaultRegistry() }).scenarios;
  const outcomeWith = (onUnchecked?: () => void) => {
    const audience = { onProgress: () => {}, onGlimpse: () => {}, patienceMs: Number.POSITIVE_INFINITY };
    const { animation } = record(
      scenario!,
      { seed: 1, strict: false },
      { ...audience, ...(onUnchecked && { onUnchecked }) },
    );
    return [animation.verdict, animation.reasons, animation.endUs];
  };
  const unwatched = outcomeWith();
  expect(unwatched[0]).toBe('fail');
  expect(outcomeWith(() => {})).toEqual(unwatched);
});
