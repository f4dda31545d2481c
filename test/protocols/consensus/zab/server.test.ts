import { describe, expect, it } from 'vitest';
import { counter } from '../../../../src/core/models/counter.ts';
import { NodeDisk } from '../../../../src/core/sim/disk/node-disk.ts';
import type { Message, NodeId } from '../../../../src/core/sim/message.ts';
import type { Propose, Transaction, ZabMessage } from '../../../../src/protocols/consensus/zab/messages.ts';
import { zabOptions } from '../../../../src/protocols/consensus/zab/options.ts';
import { Zab } from '../../../../src/protocols/consensus/zab/zab.ts';
import { FakeHost } from '../../fake-host.ts';

const OPTIONS = {
  reads: 'local',
  tickTime: 50_000,
  syncLimit: 200_000,
  initLimit: 400_000,
  finalizeWait: 15_000,
  batch: 64,
  snapshotEvery: 0,
  serviceTime: null,
  model: counter,
} satisfies Partial<Record<keyof typeof zabOptions | 'model', unknown>>;

const id = (node: number) => node as NodeId;
const CLIENT = id(9);
const request = (sequence: number, f = 'increment', seen?: number) =>
  ({
    type: 'Request',
    session: 7,
    sequence,
    operation: { f, key: '', value: null },
    ...(seen === undefined ? {} : { seen }),
  }) as const;
const transactions = (epoch: number, ...sequences: readonly number[]): Transaction[] =>
  sequences.map((sequence) => ({ epoch, request: request(sequence) }));

/** Server n2 of three, which a test drives one event at a time. */
class ServerByHand {
  readonly disk = new NodeDisk(true);
  readonly host: FakeHost;
  readonly server: Zab;

  constructor({ acceptedEpoch = 0, batch = 64 } = {}) {
    const options = { ...OPTIONS, batch };
    this.host = new FakeHost({ id: id(1), nodes: [0, 1, 2].map(id), declared: zabOptions, options, disk: this.disk });
    this.disk.cell('acceptedEpoch', 0).value = acceptedEpoch;
    this.server = new Zab(this.host);
    this.server.onStart();
  }

  receive(from: number, message: ZabMessage): this {
    const handlers = this.server as unknown as Record<string, (from: NodeId, message: Message) => void>;
    handlers[`on${message.type}`]!(id(from), message);
    return this;
  }

  /**
   * Delivers a vote in the current round. The server leads if the vote is for itself, and follows n3, which has a
   * higher ID, otherwise.
   */
  hearVote(from: number, leader: number): this {
    const vote = { leader: id(leader), currentEpoch: 0, last: { epoch: 0, index: 0 } };
    return this.receive(from, { type: 'Notification', round: 1, vote, state: 'looking' });
  }

  /** Makes the server follow n3 in an epoch, with the given history. */
  following(epoch: number, ...sent: readonly Transaction[]): this {
    this.hearVote(2, 2).hearVote(0, 2).receive(2, { type: 'LeaderInfo', epoch });
    return this.receive(2, {
      type: 'NewLeader',
      epoch,
      after: { epoch: 0, index: 0 },
      snapshot: null,
      transactions: sent,
    });
  }

  /** Makes the server a prospective leader, with n1 completing its quorum. */
  prospect(): this {
    this.hearVote(0, 1);
    this.server.onFinalizeTimeout();
    return this.receive(0, { type: 'FollowerInfo', acceptedEpoch: 4 });
  }

  get history(): number[] {
    const log = this.disk.log<Transaction>('history');
    return log.slice(1, log.length).map(({ request: { sequence } }) => sequence);
  }

  status(): Record<string, unknown> {
    return this.server.status() as Record<string, unknown>;
  }

  sent(type: string): unknown[] {
    return this.host.sent.filter(({ message }) => message.type === type).map(({ message }) => message);
  }
}

describe('a prospective leader', () => {
  it('picks an epoch later than any that a quorum has accepted', () => {
    expect(new ServerByHand({ acceptedEpoch: 2 }).prospect().sent('LeaderInfo')).toEqual([
      { type: 'LeaderInfo', epoch: 5 },
    ]);
  });

  it('steps down if a follower has a more recent history', () => {
    const run = new ServerByHand().prospect();
    const ack = { type: 'AckEpoch', epoch: 5, isNew: true, last: { epoch: 0, index: 0 } } as const;
    expect(run.receive(0, { ...ack, currentEpoch: 1 }).status()).toMatchObject({ state: 'looking' });
    expect(
      new ServerByHand()
        .prospect()
        .receive(0, { ...ack, currentEpoch: 0 })
        .status(),
    ).toMatchObject({
      phase: 'synchronisation',
      currentEpoch: 5,
    });
  });

  it('steps down if a server has accepted a later epoch', () => {
    const run = new ServerByHand().prospect().receive(2, { type: 'FollowerInfo', acceptedEpoch: 6 });
    expect(run.status()).toMatchObject({ state: 'looking', acceptedEpoch: 5 });
  });

  it('does not count a promise that was made to another leader', () => {
    const run = new ServerByHand().prospect();
    run.receive(0, { type: 'AckEpoch', epoch: 5, isNew: false, currentEpoch: 0, last: { epoch: 0, index: 0 } });
    expect(run.status()).toMatchObject({ phase: 'discovery' });
  });
});

it('a leader sends a lagging follower all missing transactions at once', () => {
  const run = new ServerByHand({ batch: 1 }).prospect();
  const last = { epoch: 0, index: 0 };
  run.receive(0, { type: 'AckEpoch', epoch: 5, isNew: true, currentEpoch: 0, last });
  run.receive(0, { type: 'AckNewLeader', epoch: 5, index: 0 });
  for (const sequence of [1, 2, 3]) run.server.onRequest(CLIENT, request(sequence));
  const proposed = () => (run.sent('Propose') as Propose[]).map(({ after }) => after);
  expect(proposed()).toEqual([0, 1, 2]);
  run.server.onTickTimeout();
  run.server.onTickTimeout();
  expect(proposed()).toEqual([0, 1, 2, 0, 1, 2]);
});

describe('a follower', () => {
  it('never follows a leader of an earlier epoch than it has accepted', () => {
    const run = new ServerByHand({ acceptedEpoch: 3 }).hearVote(2, 2).hearVote(0, 2);
    expect(run.receive(2, { type: 'LeaderInfo', epoch: 2 }).status()).toMatchObject({ state: 'looking' });
  });

  it('buffers out-of-order proposals until the gap is filled', () => {
    const run = new ServerByHand().following(1, ...transactions(1, 1));
    run.receive(2, { type: 'Propose', epoch: 1, after: 2, transactions: transactions(1, 3) });
    expect(run.history).toEqual([1]);
    run.receive(2, { type: 'Propose', epoch: 1, after: 1, transactions: transactions(1, 2) });
    expect(run.history).toEqual([1, 2, 3]);
    expect(run.sent('Ack')).toEqual([1, 3].map((index) => ({ type: 'Ack', epoch: 1, index })));
  });

  it('delivers the synchronised history only after it is committed', () => {
    const run = new ServerByHand().following(1, ...transactions(1, 1, 2));
    expect(run.status()).toMatchObject({ committed: 0 });
    expect(run.receive(2, { type: 'Commit', epoch: 1, index: 2 }).status()).toMatchObject({ committed: 2 });
  });

  it('never serves a read from an older state than the client has seen', () => {
    const run = new ServerByHand()
      .following(1, ...transactions(1, 1, 2))
      .receive(2, { type: 'Commit', epoch: 1, index: 1 });
    run.server.onRequest(CLIENT, request(3, 'read', 2));
    expect(run.sent('Reply')).toEqual([]);
    run.receive(2, { type: 'Commit', epoch: 1, index: 2 });
    expect(run.sent('Reply')).toMatchObject([{ result: { value: 2 }, seen: 2 }]);
  });
});
