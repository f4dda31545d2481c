import { describe, expect, it } from 'vitest';
import { readsConverge } from '../../../src/core/checkers/liveness/reads-converge.ts';
import type { Request } from '../../../src/core/models/client.ts';
import { counter } from '../../../src/core/models/counter.ts';
import { runSeed } from '../../../src/core/runner/run.ts';
import { loadScenarios } from '../../../src/core/scenario/index.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { FakeWorld, id } from './fake-world.ts';

type Step = readonly [atMs: number, f: string, outcome: 'ok' | 'refused' | 'unknown' | 'open', value?: number];

/** Checks a window from 0 to 1 s. Each operation takes 1 ms, and the servers respond in turn. */
function check(...steps: readonly Step[]) {
  const world = new FakeWorld();
  const monitor = readsConverge.create({ world, model: counter } as never);
  for (const [process, [atMs, f, outcome, value]] of steps.entries()) {
    const call = { process, sequence: 1 };
    world.time = atMs * 1000;
    monitor.onInvoke!(id(3), { ...call, f, key: '', value: f === 'read' ? null : value });
    world.time += 1000;
    monitor.onDeliver!(id(process % 3), id(3), { type: 'Reply' });
    if (outcome === 'ok') monitor.onOk!(id(3), { ...call, value });
    else if (outcome === 'refused') monitor.onFail!(id(3), { ...call, refused: true });
    else if (outcome === 'unknown') monitor.onInfo!(id(3), call);
  }
  return monitor.end({ id: 0, fromUs: 0, toUs: 1_000_000 });
}

const reads = (...values: readonly number[]) => values.map((value, n): Step => [600 + 10 * n, 'read', 'ok', value]);
const refusals = (count: number) => Array.from({ length: count }, (_, n): Step => [700 + 10 * n, 'read', 'refused']);
const done: Step = [0, 'increment', 'ok', 2];
const unknown: Step = [10, 'increment', 'unknown', 5];

describe('reads-converge', () => {
  it('allows stale reads in the first half of the window, and reports when they ended', () => {
    const early: Step[] = [100, 200, 300, 400].map((atMs, n) => [atMs, 'read', 'ok', [2, 0, 2, 2][n]!]);
    expect(check(done, ...early, ...reads(2, 2))).toEqual({ kind: 'met', tookUs: 301_000 });
  });

  it('allows an update with an unknown outcome to appear late, but not to disappear again', () => {
    expect(check(done, unknown, ...reads(2, 2, 7, 7)).kind).toBe('met');
    expect(check(done, unknown, ...reads(2, 7, 2))).toEqual({
      kind: 'late',
      nodes: [0, 1],
      message: 'reads still disagree after the last write: n1 returned 7 at 0.611 s, and n2 returned 2 at 0.621 s.',
      evidence: [611_000, 621_000].map((atUs) => ({ node: 3, atUs })),
    });
  });

  it.each([1, 8])('rejects a counter that converges on %i', (value) => {
    expect(check(done, unknown, ...reads(value, value))).toMatchObject({
      message: expect.stringContaining('the increments add up to between 2 and 7'),
    });
  });

  it('fails if all reads are refused, but not if only some are', () => {
    expect(check(done, ...refusals(5)).kind).toBe('late');
    expect(check(done, ...reads(2), ...refusals(9)).kind).toBe('met');
  });

  it.each(['unknown', 'open'] as const)('fails if reads get no response (%s)', (outcome) => {
    expect(check(done, [400, 'read', outcome], [800, 'read', outcome])).toMatchObject({
      message: 'no read has had a response since 0.400 s.',
    });
    expect(check(done, [400, 'read', outcome], ...reads(2), [900, 'read', outcome]).kind).toBe('met');
  });

  it.each<Step>([
    [10, 'increment', 'open', 1],
    [550, 'increment', 'ok', 1],
  ])('checks nothing while clients still write (%i ms, %s, %s)', (...write) => {
    expect(check(done, write as unknown as Step, ...reads(0, 1, 0))).toEqual({ kind: 'idle' });
  });
});

describe('clients.finalReads', () => {
  const load = (protocol: string, clients: string, more = '') =>
    loadScenarios({
      file: 'test.yaml',
      registry: defaultRegistry(),
      text: `scenario: test\nprotocol: ${protocol}\nnodes: 3\nclients: { finalReads: true, count: 2, ${clients} }
run: { for: 1s, settle: 1s }\n${more}`,
    });
  const checked = 'expect: { always: [], eventually: [{ reads-converge: true, within: 1s, after: settle }] }';
  const split = `faults: [{ at: 100ms, partition: [[n1, c1], [n2, n3, c2]] }]\n${checked}`;

  it('shows that a counter loses concurrent increments unless it is a CRDT', () => {
    const violationsWith = (resolve: string) =>
      runSeed(load(`{ use: multi-primary, resolve: ${resolve} }`, 'workload: counter', split).scenarios[0]!, 1).result
        .violations;
    expect(violationsWith('crdt')).toEqual([]);
    expect(violationsWith('last-writer')).toMatchObject([{ property: 'reads-converge' }]);
  });

  it('sends only reads in the settle phase, to every server', () => {
    const requests = new Set<string>();
    let isSettling = false;
    const [scenario] = load('multi-primary', 'workload: counter').scenarios;
    const { history } = runSeed(scenario!, 1, { record: true }).record!;
    const settling = history.filter(({ type, timeUs }) => type === 'invoke' && timeUs >= 1_000_000);
    const before = history.filter(({ type }) => type === 'invoke').length - settling.length;
    let invoked = 0;
    runSeed(scenario!, 1, {
      listener: {
        onInvoke: () => {
          invoked += 1;
          isSettling = invoked > before;
        },
        onSend: (_from, to, message) => {
          if (isSettling && message.type === 'Request') requests.add(`${(message as Request).operation.f} ${to}`);
        },
      },
    });
    expect([...requests].sort()).toEqual(['read 0', 'read 1', 'read 2']);
  });

  it('is refused for a workload that cannot only read', () => {
    expect(load('two-phase-commit', 'workload: txn').problems[0]!.message).toContain('no read-only operation');
  });
});
