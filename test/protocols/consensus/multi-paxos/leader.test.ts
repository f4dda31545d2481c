import { describe, expect, it } from 'vitest';
import type { Reply } from '../../../../src/core/models/client.ts';
import type {
  Accept,
  Decided,
  Heartbeat,
  Prepare,
  Snapshot,
} from '../../../../src/protocols/consensus/multi-paxos/messages.ts';
import { ballot, CLIENT, command, ReplicaByHand } from './replica.ts';

const asked = (replica: ReplicaByHand) =>
  replica.taken<Accept>('Accept').map(({ first, commands }) => [first, commands.map((each) => each?.sequence ?? null)]);

describe('becoming leader (section 3)', () => {
  it('runs phase 1 for all slots from the first unknown one', () => {
    const replica = new ReplicaByHand().receive(1, { type: 'Decided', first: 1, commands: [command(1)] });
    replica.replica.onLeaderTimeout();
    expect(replica.taken<Prepare>('Prepare')).toEqual([{ type: 'Prepare', ballot: ballot(1, 0), first: 2 }]);
  });

  it('reports its own promise as a vote', () => {
    const replica = new ReplicaByHand();
    replica.replica.onLeaderTimeout();
    expect(replica.host.observed).toContainEqual({ kind: 'vote', epoch: 1001, candidate: 0 });
  });

  it('counts its own promise only once it is durable', () => {
    const replica = new ReplicaByHand({ instant: false }).elected();
    expect(replica.status.role).toBe('candidate');
    expect(replica.sync().status.role).toBe('leader');
  });

  it('proposes the highest-ballot reported value, and a no-op for each gap', () => {
    const votes = [
      { slot: 2, ballot: ballot(0, 3), value: command(8) },
      { slot: 4, ballot: ballot(0, 1), value: command(5) },
    ];
    const higher = [{ slot: 2, ballot: ballot(0, 4), value: command(9) }];
    const replica = new ReplicaByHand({ pipeline: 8 }).elected({ votes }, { votes: higher });
    expect(asked(replica)).toEqual([
      [1, [null, 9, null]],
      [4, [5]],
    ]);
    expect(asked(replica.ask(20))).toEqual([[5, [20]]]);
  });

  it('completes undecided slots within the pipeline limit, skips learned ones, and then accepts commands', () => {
    const votes = [{ slot: 8, ballot: ballot(0, 3), value: command(8) }];
    const replica = new ReplicaByHand({ pipeline: 1 }).elected({ votes }).ask(20);
    expect(asked(replica)).toEqual([[1, [null, null, null]]]);
    replica.receive(3, { type: 'Decided', first: 4, commands: [null] });
    replica.receive(3, { type: 'Decided', first: 6, commands: [null] });
    expect(asked(replica.votes(1, 1, 2))).toEqual([[5, [null]]]);
    expect(asked(replica.votes(5, 1, 2))).toEqual([[7, [null, 8]]]);
    expect(asked(replica.votes(7, 1, 2))).toEqual([[9, [20]]]);
  });

  it('learns chosen values from a promise and does not propose those slots', () => {
    const replica = new ReplicaByHand().elected({ chosen: [command(1), null] });
    expect(asked(replica)).toEqual([]);
    expect(replica.applied).toEqual([1, 2]);
    expect(asked(replica.ask(3))).toEqual([[3, [3]]]);
  });

  it('steps down when rejected for a higher ballot, and exceeds that ballot next time', () => {
    const replica = new ReplicaByHand().elected();
    replica.host.time = 150_000;
    replica.receive(3, { type: 'Rejected', ballot: ballot(1, 0), promised: ballot(6, 3) });
    expect(replica.status.role).toBe('follower');
    replica.host.sent.length = 0;
    replica.replica.onLeaderTimeout();
    expect(replica.taken<Prepare>('Prepare')[0]!.ballot).toEqual(ballot(7, 0));
  });

  it('ignores a rejection of an older ballot', () => {
    const replica = new ReplicaByHand().elected();
    replica.receive(3, { type: 'Rejected', ballot: ballot(0, 0), promised: ballot(1, 0) });
    expect(replica.status.role).toBe('leader');
  });
});

describe('phase 2', () => {
  it('decides with a majority that includes its own vote, and then responds to the client', () => {
    const replica = new ReplicaByHand().elected().ask(1).votes(1, 1);
    expect(replica.applied).toEqual([]);
    replica.votes(1, 2);
    expect(replica.applied).toEqual([1]);
    const [decided] = replica.taken<Decided>('Decided');
    expect(decided).toEqual({ type: 'Decided', first: 1, commands: [command(1)] });
    replica.ask(1);
    expect(replica.taken<Reply>('Reply', CLIENT)[0]!.result).toEqual({ outcome: 'ok', value: null });
  });

  it('counts its own votes only once they are durable', () => {
    const replica = new ReplicaByHand({ instant: false }).elected().sync().ask(1).votes(1, 1, 2);
    expect(replica.applied).toEqual([]);
    expect(replica.sync().applied).toEqual([1]);
  });

  it('ignores duplicate votes and votes from other ballots', () => {
    const replica = new ReplicaByHand().elected().ask(1).votes(1, 1, 1);
    replica.receive(2, { type: 'Accepted', ballot: ballot(0, 0), first: 1 });
    expect(replica.applied).toEqual([]);
  });

  it('keeps the pipeline full and batches queued commands', () => {
    const replica = new ReplicaByHand().elected().ask(1, 2, 3, 4, 5, 6);
    expect(asked(replica)).toEqual([
      [1, [1]],
      [2, [2]],
    ]);
    expect(asked(replica.votes(1, 1, 2))).toEqual([[3, [3, 4, 5]]]);
    expect(asked(replica.votes(3, 1, 2))).toEqual([[6, [6]]]);
    // Slots 3 to 5 are chosen, but slot 2 is not.
    expect(replica.applied).toEqual([1]);
    expect(replica.votes(2, 1, 2).applied).toEqual([1, 2, 3, 4, 5]);
  });

  it('retransmits at the second heartbeat to replicas that have not voted', () => {
    const replica = new ReplicaByHand().elected().ask(1).votes(1, 1);
    replica.host.sent.length = 0;
    replica.replica.onHeartbeatTimeout();
    expect(asked(replica)).toEqual([]);
    replica.replica.onHeartbeatTimeout();
    const again = replica.host.sent.splice(0).filter(({ message }) => message.type === 'Accept');
    expect(again.map(({ to }) => to)).toEqual([2, 3, 4]);
  });

  it('does not propose a retry of a command in flight', () => {
    expect(asked(new ReplicaByHand().elected().ask(1, 1, 1))).toEqual([[1, [1]]]);
  });

  it('reports the length of the chosen prefix in heartbeats', () => {
    const replica = new ReplicaByHand().elected().ask(1, 2).votes(2, 1, 2);
    replica.host.sent.length = 0;
    replica.replica.onHeartbeatTimeout();
    expect(replica.taken<Heartbeat>('Heartbeat')[0]!.chosen).toBe(0);
  });

  it('drops a proposal that is already chosen, even if its own votes were compacted, and frees the pipeline', () => {
    const votes = [{ slot: 1, ballot: ballot(0, 3), value: command(8) }];
    const replica = new ReplicaByHand({ instant: false, pipeline: 1, snapshotEvery: 1 }).elected({ votes }).sync();
    replica.ask(2).taken('Accept');
    replica.receive(3, { type: 'Decided', first: 1, commands: [command(8)] }).sync();
    expect(asked(replica)).toEqual([[2, [2]]]);
    replica.sync().votes(2, 1, 2);
    expect(replica.applied).toEqual([1, 2]);
  });

  it('drops proposals that a snapshot covers', () => {
    const [message] = new ReplicaByHand({ snapshotEvery: 1 })
      .receive(1, { type: 'Decided', first: 1, commands: [command(8)] })
      .receive(1, { type: 'DecidedRequest', first: 1 })
      .taken<Snapshot>('Snapshot');
    const replica = new ReplicaByHand({ pipeline: 1 }).elected().ask(1, 2);
    replica.taken('Accept');
    expect(asked(replica.receive(3, message!))).toEqual([[2, [2]]]);
  });
});
