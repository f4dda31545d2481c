import { describe, expect, it } from 'vitest';
import type { Snapshot } from '../../../../src/protocols/consensus/multi-paxos/messages.ts';
import { ballot, command, ReplicaByHand } from './replica.ts';

const prepare = (round: number) => ({ type: 'Prepare', ballot: ballot(round, 1), first: 1 }) as const;
const accept = (round: number) =>
  ({ type: 'Accept', ballot: ballot(round, 1), first: 1, commands: [command(round), null] }) as const;
const promise = (round: number) =>
  ({ type: 'Promise', ballot: ballot(round, 0), first: 1, chosen: [], votes: [] }) as const;

function campaigns(replica: ReplicaByHand): ReplicaByHand {
  replica.replica.onLeaderTimeout();
  return replica;
}

describe('a power failure just after a message has left', () => {
  const slow = () => new ReplicaByHand({ instant: false });
  const recovered = (replica: ReplicaByHand) => {
    replica.host.losePower();
    return replica.restart();
  };

  it.each([prepare(2), accept(2)])('keeps the promise that answered $type', (message) => {
    const replica = recovered(slow().receive(1, message));
    expect(replica.receive(1, accept(1)).taken('Accepted')).toEqual([]);
    expect(replica.receive(1, prepare(1)).taken('Promise')).toEqual([]);
    expect(replica.receive(1, accept(2)).taken('Accepted')).toHaveLength(1);
  });

  it('keeps the votes in every slot', () => {
    const replica = recovered(slow().receive(1, accept(2)));
    const votes = [
      { slot: 1, ballot: ballot(2, 1), value: command(2) },
      { slot: 2, ballot: ballot(2, 1), value: null },
    ];
    expect(replica.receive(1, prepare(3)).taken('Promise')).toMatchObject([{ votes }]);
  });

  it('does not make a candidate reuse its ballot', () => {
    expect(campaigns(recovered(campaigns(slow()))).taken('Prepare')).toMatchObject([{ ballot: ballot(2, 0) }]);
  });
});

describe('a candidate', () => {
  it('counts only the promises of its current ballot', () => {
    const replica = campaigns(campaigns(new ReplicaByHand()).receive(1, promise(1)));
    expect(replica.receive(2, promise(1)).receive(3, promise(2)).status.role).toBe('candidate');
    expect(replica.receive(4, promise(2)).status.role).toBe('leader');
  });

  it('gives up its ballot when it promises a higher one', () => {
    const replica = campaigns(new ReplicaByHand()).receive(1, prepare(2));
    expect(replica.receive(2, promise(1)).receive(3, promise(1)).status.role).toBe('follower');
  });

  it('does not count its own promise if it has promised a higher ballot during the sync', () => {
    const replica = campaigns(new ReplicaByHand({ instant: false, phase1Quorum: 1, phase2Quorum: 5 }));
    const { journal, files } = replica.disk;
    journal.startSync(files);
    replica.receive(1, prepare(2));
    journal.endSync(files);
    replica.replica.onDurable();
    expect(replica.status.role).toBe('follower');
    expect(campaigns(replica).sync().status.role).toBe('leader');
  });

  it('adopts its own earlier vote, but counts only a durable vote of the new ballot', () => {
    const replica = new ReplicaByHand({ instant: false }).receive(1, accept(0)).elected().sync();
    expect(replica.taken('Accept')).toMatchObject([{ first: 1, commands: accept(0).commands }]);
    expect(replica.votes(1, 1, 2).applied).toEqual([]);
    expect(replica.sync().applied).toEqual([1, 2]);
  });
});

describe('a leader', () => {
  it('proposes no second value for a slot after a late promise', () => {
    const replica = new ReplicaByHand().elected().ask(1).receive(3, promise(1)).ask(2);
    expect(replica.taken('Accept')).toMatchObject([{ first: 1 }, { first: 2 }]);
  });

  it('proposes nothing more once it has voted in a higher ballot', () => {
    const votes = [{ slot: 8, ballot: ballot(0, 3), value: null }];
    const replica = new ReplicaByHand({ pipeline: 1 }).elected({ votes }).ask(1);
    replica.receive(1, accept(2)).taken('Accept');
    replica.receive(1, { type: 'Snapshot', snapshot: { index: 3, state: null } }).ask(2);
    expect(replica.taken('Accept')).toEqual([]);
  });

  it('does not add up the votes of two ballots', () => {
    const replica = new ReplicaByHand().elected().ask(1).votes(1, 1);
    replica.receive(3, { type: 'Rejected', ballot: ballot(1, 0), promised: ballot(1, 3) });
    replica.receive(2, promise(2)).receive(3, promise(2));
    const accepted = { type: 'Accepted', ballot: ballot(2, 0), first: 1 } as const;
    expect(replica.receive(2, accepted).applied).toEqual([]);
    expect(replica.receive(3, accepted).applied).toEqual([1]);
  });
});

describe('a snapshot', () => {
  const decided = (first: number) => ({ type: 'Decided', first, commands: [command(first)] }) as const;
  const compacted = () => new ReplicaByHand({ snapshotEvery: 1 }).receive(1, accept(1)).receive(1, decided(1));

  it('keeps the votes in later slots', () => {
    const replica = compacted().receive(1, { ...prepare(2), first: 2 });
    expect(replica.taken('Promise')).toMatchObject([{ votes: [{ slot: 2 }] }]);
  });

  it('does not roll back a replica that is ahead of it', () => {
    const replica = compacted();
    const [snapshot] = replica.receive(1, prepare(2)).taken<Snapshot>('Snapshot');
    expect(replica.receive(1, decided(2)).receive(1, snapshot!).status.executed).toBe(2);
  });
});
