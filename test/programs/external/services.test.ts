import { describe, expect, it } from 'vitest';
import { checkHistory } from '../../../src/core/checkers/check-history.ts';
import { register } from '../../../src/core/models/register.ts';
import type { NodeId } from '../../../src/core/sim/message.ts';
import type { Host } from '../../../src/core/sim/node.ts';
import type { HistoryEvent } from '../../../src/core/workloads/history.ts';
import { LinKv } from '../../../src/programs/external/services/lin-kv.ts';
import { LinTso } from '../../../src/programs/external/services/lin-tso.ts';
import { LwwKv } from '../../../src/programs/external/services/lww-kv.ts';
import { SeqKv } from '../../../src/programs/external/services/seq-kv.ts';
import type { Service } from '../../../src/programs/external/services/service.ts';
import type { Body, Passed } from '../../../src/programs/external/words.ts';
import { randomOf } from '../../core/checkers/linearizability/generate.ts';
import { FakeHost } from '../../protocols/fake-host.ts';

const NODES = [0, 1, 2] as NodeId[];

/** A service, and what it answers to a request of a node. */
function start<S extends Service>(Class: new (host: Host) => S) {
  const host = new FakeHost({ id: 9 as NodeId, nodes: NODES, options: {} });
  const service = new Class(host);
  const ask = (from: number, body: Body): Body => {
    service.onAnyMessage(from as NodeId, { type: body.type, body: { ...body, msg_id: 7 } });
    const { to, message } = host.sent.pop()!;
    const { in_reply_to, ...answer } = (message as Passed).body;
    expect([to, in_reply_to]).toEqual([from, 7]);
    return answer;
  };
  return { host, service, ask };
}

/** What three nodes are answered that ask for one key, one after the other, as a history. */
function historyOf(Class: new (host: Host) => Service, seed: number): readonly HistoryEvent[] {
  const { ask } = start(Class);
  const random = randomOf(seed);
  const roll = (sides: number) => Math.floor(random() * sides);
  return Array.from({ length: 14 }, (_, index) => {
    const process = roll(3);
    const [from, to] = [roll(3), index + 3];
    const [f, value] = ([['read', null] as const, ['write', roll(3)] as const, ['cas', [from, to]] as const] as const)[
      roll(3)
    ]!;
    const answer = ask(process, { type: f, key: 'x', value, from, to });
    const type = answer.type === 'error' && f !== 'read' ? 'fail' : 'ok';
    const event = { process, f, key: 'x', timeUs: index };
    return [
      { ...event, type: 'invoke', value },
      { ...event, type, value: f === 'read' ? (answer['value'] ?? null) : null },
    ] as const;
  }).flat();
}

describe.each([LinKv, SeqKv, LwwKv])('%o', (Class) => {
  it('answers as Maelstrom says', () => {
    const { ask } = start<Service>(Class);
    expect(ask(0, { type: 'read', key: 'x' })).toMatchObject({ type: 'error', code: 20 });
    expect(ask(0, { type: 'cas', key: 'x', from: 1, to: 2 })).toMatchObject({ type: 'error', code: 20 });
    expect(ask(0, { type: 'cas', key: 'x', from: 1, to: 2, create_if_not_exists: true })).toEqual({ type: 'cas_ok' });
    expect(ask(0, { type: 'write', key: [1], value: { a: [] } })).toEqual({ type: 'write_ok' });
    expect(ask(0, { type: 'ts' })).toMatchObject({ type: 'error', code: 10 });
  });
});

it('lin-kv is linearizable', () => {
  const { ask } = start(LinKv);
  ask(0, { type: 'write', key: 'x', value: 1 });
  expect(ask(1, { type: 'cas', key: 'x', from: 2, to: 3 })).toEqual({
    type: 'error',
    code: 22,
    text: '"x" holds 1, not 2',
  });
  expect(ask(1, { type: 'cas', key: 'x', from: 1, to: 3 })).toEqual({ type: 'cas_ok' });
  expect(ask(2, { type: 'read', key: 'x' })).toEqual({ type: 'read_ok', value: 3 });
  for (let seed = 0; seed < 50; seed += 1)
    expect(checkHistory(historyOf(LinKv, seed), register, 'linearizable', {}).verdict).toBe('pass');
});

it('seq-kv is sequentially consistent, and no more than that', () => {
  const verdicts = Array.from({ length: 50 }, (_, seed) => {
    const history = historyOf(SeqKv, seed);
    expect(checkHistory(history, register, 'sequential', {}).verdict).toBe('pass');
    return checkHistory(history, register, 'linearizable', {}).verdict;
  });
  expect(verdicts).toContain('fail');
});

it('lww-kv loses writes, and has one value in the end', () => {
  const { host, service, ask } = start(LwwKv);
  for (let value = 1; value <= 9; value += 1) {
    host.time += 1000;
    ask(value % 3, { type: 'write', key: 'x', value });
  }
  const read = () => ask(0, { type: 'read', key: 'x' })['value'];
  const reads = () => new Set(Array.from({ length: 40 }, read));
  expect(reads().size).toBeGreaterThan(1);
  for (let round = 0; host.timers.delete('Gossip'); round += 1) {
    expect(round).toBeLessThan(50);
    service.onGossipTimeout();
  }
  expect(reads().size).toBe(1);
});

it('lin-tso gives out greater and greater timestamps', () => {
  const { ask } = start(LinTso);
  expect([0, 1, 0].map((node) => ask(node, { type: 'ts' }))).toEqual([1, 2, 3].map((ts) => ({ type: 'ts_ok', ts })));
  expect(ask(0, { type: 'read', key: 'x' })).toMatchObject({ type: 'error', code: 10 });
});
