import { beforeEach, describe, expect, it } from 'vitest';
import type { Request, Result } from '../../../src/core/models/client.ts';
import { counter } from '../../../src/core/models/counter.ts';
import { ReplicatedMachine } from '../../../src/core/protocol/replicated-machine.ts';
import type { NodeId } from '../../../src/core/sim/message.ts';
import { FakeHost } from '../../protocols/fake-host.ts';

const client = 7 as NodeId;
const other = 8 as NodeId;

function increment(session: number, sequence: number): Request {
  return { type: 'Request', session, sequence, operation: { f: 'increment', key: '', value: 1 } };
}

const read: Request = { type: 'Request', session: 9, sequence: 1, operation: { f: 'read', key: '', value: null } };

describe('a replicated machine', () => {
  let host: FakeHost;
  let machine: ReplicatedMachine;

  beforeEach(() => {
    const id = 0 as NodeId;
    host = new FakeHost({ id, nodes: [id], options: { model: counter } });
    machine = new ReplicatedMachine(host);
  });

  /** What clients were sent, by client. */
  function answers(): readonly [NodeId, Result][] {
    return host.sent.map(({ to, message }) => [to, (message as unknown as { readonly result: Result }).result]);
  }

  function valueIn(replica: ReplicatedMachine): unknown {
    replica.answerRead(client, read);
    return (answers().at(-1)![1] as { readonly value: unknown }).value;
  }

  it('applies a command once, however often it stands in the log', () => {
    machine.apply(1, increment(1, 1));
    machine.apply(2, increment(1, 1));
    machine.apply(3, increment(2, 1));
    expect(valueIn(machine)).toBe(2);
    expect(host.observed).toEqual([
      { kind: 'apply', index: 1, session: 1, sequence: 1, duplicate: false },
      { kind: 'mark', name: 'duplicate-suppressed' },
      { kind: 'apply', index: 2, session: 1, sequence: 1, duplicate: true },
      { kind: 'apply', index: 3, session: 2, sequence: 1, duplicate: false },
    ]);
    expect(machine.applied).toBe(3);
  });

  it('answers whoever waits for an index when the command there is applied, and nobody else', () => {
    machine.answerWhenApplied(1, client);
    machine.answerWhenApplied(2, other);
    expect(answers()).toEqual([]);
    machine.apply(1, increment(1, 1));
    expect(answers()).toEqual([[client, { outcome: 'ok', value: null }]]);
    machine.forgetClients();
    machine.apply(2, increment(2, 1));
    expect(answers()).toHaveLength(1);
  });

  it('answers what it has applied before, and leaves what is new to the protocol', () => {
    expect(machine.answersAgain(client, increment(1, 1))).toBe(false);
    expect(answers()).toEqual([]);
    machine.apply(1, increment(1, 1));
    expect(machine.answersAgain(client, increment(1, 1))).toBe(true);
    expect(answers()).toEqual([[client, { outcome: 'ok', value: null }]]);
    expect(machine.answersAgain(client, increment(1, 2))).toBe(false);
  });

  it('does nothing for an entry of the protocol itself', () => {
    expect(machine.apply(1, null)).toBeNull();
    expect(valueIn(machine)).toBe(0);
    expect(host.observed).toEqual([{ kind: 'apply', index: 1, session: -1, sequence: 0, duplicate: false }]);
  });

  it('carries what it applied, and who was answered, to another replica', () => {
    machine.apply(1, increment(1, 1));
    const copy = new ReplicatedMachine(host);
    copy.restore(1, structuredClone(machine.snapshot()));
    expect([copy.applied, valueIn(copy)]).toEqual([1, 1]);
    expect(copy.answersAgain(client, increment(1, 1))).toBe(true);
    copy.restore(0, null);
    expect([copy.applied, valueIn(copy)]).toEqual([0, 0]);
    expect(host.observed.filter(({ kind }) => kind === 'restore')).toEqual([
      { kind: 'restore', index: 1 },
      { kind: 'restore', index: 0 },
    ]);
  });

  it('sends clients elsewhere, and knows reads from what changes something', () => {
    machine.redirect(client, read, other);
    expect(answers()).toEqual([[client, { outcome: 'redirect', hint: other }]]);
    expect([machine.isRead(read), machine.isRead(increment(1, 1))]).toEqual([true, false]);
  });
});
