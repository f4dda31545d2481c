// A snapshot of a state that is not JSON data travels as fast as the same text would.
import { expect, it } from 'vitest';
import { defineProtocol } from '../../../../src/core/protocol/define.ts';
import { runSeed } from '../../../../src/core/runner/run.ts';
import { protocols } from '../../../../src/protocols/registry.ts';
import { done, reads, writes } from '../../../core/checkers/user-models.ts';
import { scenariosOf } from '../../../core/runner/scenario-of.ts';

const SCENARIO = `scenario: a
protocol: { use: ./test.js, snapshotEvery: 5 }
nodes: 3
network: { bandwidth: 100KB/s }
clients: { count: 1, rate: 20/s }
run: { for: 1500ms, settle: 1s }
faults: [{ at: 500ms, crash: follower, for: 800ms }]`;

/** Runs a counter whose state also contains a constant. */
function runWith(constant: unknown) {
  const model = {
    name: 'counter',
    about: 'A count.',
    initial: { count: 0, constant },
    perKey: false,
    operations: { add: writes, get: reads },
    apply: (state: { count: number }, { f }: { f: string }) =>
      f === 'add' ? done({ ...state, count: state.count + 1 }) : done(state, state.count),
  };
  const draw = (f: string) => ({ f, key: '', value: null });
  const workload = {
    name: 'own',
    about: 'Counts.',
    model,
    mix: { add: 1, get: 1 },
    properties: ['linearizable'],
    draw,
  };
  const raft = protocols.find(({ name }) => name === 'raft');
  const protocol = defineProtocol({ ...raft, name: 'mine', workloads: [workload] } as never);
  const { result } = runSeed(scenariosOf(SCENARIO, protocol)[0]!, 1, { hashPayloads: true });
  expect(result.verdict).toBe('pass');
  expect(result.marks).toContain('snapshot-installed');
  return result;
}

it.each([
  ['a Date', new Date(0), '1970-01-01T00:00:00.000Z'],
  ['Infinity', Number.POSITIVE_INFINITY, null],
])('%s counts once against the bandwidth', (_, value, twin) => {
  expect(runWith(value).hash).toBe(runWith(twin).hash);
});

it('the entries of a Map count against the bandwidth', () => {
  expect(runWith(new Map([[1, 'a'.repeat(1000)]])).hash).not.toBe(runWith(new Map([[1, 'a']])).hash);
});

it('an object without a prototype is sent as JSON data', () => {
  const { hash, payloadHash } = runWith({ a: 1 });
  expect(runWith(Object.assign(Object.create(null), { a: 1 }))).toMatchObject({ hash, payloadHash });
});
