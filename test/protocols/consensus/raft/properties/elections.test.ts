import { describe, expect, it } from 'vitest';
import { electionSafety } from '../../../../../src/core/checkers/election-safety.ts';
import { electedByMajority } from '../../../../../src/protocols/consensus/raft/properties/elected-by-majority.ts';
import { leaseExclusive } from '../../../../../src/protocols/consensus/raft/properties/lease-exclusive.ts';
import { voteDurability } from '../../../../../src/protocols/consensus/raft/properties/vote-durability.ts';
import { id } from '../../../../core/checkers/fake-world.ts';
import { entry, membersFrom, Servers } from './servers.ts';

describe('election-safety (Figure 3)', () => {
  it('is violated by two leaders in one term, and names the server that voted for both', () => {
    const run = new Servers(electionSafety);
    run.tell('onVote', id(0), { epoch: 4, candidate: id(1) }).tell('onVote', id(0), { epoch: 4, candidate: id(2) });
    run.leads(1, 4);
    run.world.time = 2_314_000;
    run.leads(2, 4);
    expect(run.messages).toEqual(['term 4 has two leaders: n2 since 0.000 s, n3 since 2.314 s. n1 voted for both.']);
  });

  it('does not name a server whose second vote was for a third candidate', () => {
    const run = new Servers(electionSafety);
    run.tell('onVote', id(0), { epoch: 4, candidate: id(0) }).tell('onVote', id(0), { epoch: 4, candidate: id(1) });
    run.leads(1, 4).leads(2, 4);
    expect(run.messages).toEqual(['term 4 has two leaders: n2 since 0.000 s, n3 since 0.000 s.']);
  });

  it('is violated even if they lead at different times', () => {
    const run = new Servers(electionSafety).leads(1, 4).leads(2, 5).leads(0, 4);
    expect(run.messages).toHaveLength(1);
  });

  it('holds for simultaneous leaders in different terms, and for a leader that is reported twice', () => {
    expect(new Servers(electionSafety).leads(1, 4).leads(2, 5).leads(1, 4).messages).toEqual([]);
  });

  it('allows a second candidate in a term, but not a second leader', () => {
    const run = new Servers(electionSafety).leads(0, 4).becomes(1, 'candidate', 4);
    expect(run.messages).toEqual([]);
    expect(run.leads(1, 4).messages).toHaveLength(1);
  });
});

describe('vote-durability (Figure 2: persistent state)', () => {
  const reply = (term: number, granted: boolean) => ({ type: 'RequestVoteReply', term, granted });
  const request = (term: number) => ({ type: 'RequestVote', term, lastLogIndex: 0, lastLogTerm: 0 });

  it('holds if the term and vote are durable before the reply is sent', () => {
    const run = new Servers(voteDurability).term(0, 3).votes(0, 1).sync(0);
    expect(run.tell('onSend', id(0), id(1), reply(3, true)).messages).toEqual([]);
  });

  it('is violated by a vote that is written but not yet durable', () => {
    const run = new Servers(voteDurability).term(0, 3).sync(0).votes(0, 1);
    run.tell('onSend', id(0), id(1), reply(3, true));
    expect(run.messages[0]).toContain('n1 sent its term 3 vote for n2 before persisting it (votedFor on disk: none)');
  });

  it('is violated by any message whose term is not durable', () => {
    const run = new Servers(voteDurability).term(0, 3);
    run.tell('onSend', id(0), id(1), reply(3, false));
    expect(run.messages[0]).toContain('sent RequestVoteReply for term 3 to n2 while its disk still held term 0');
  });

  it('is violated by a second vote in a term, even across a restart or by a candidate', () => {
    const run = new Servers(voteDurability).term(0, 3).votes(0, 1).sync(0);
    run.tell('onSend', id(0), id(1), reply(3, true)).crash(0).votes(0, 2).sync(0);
    run.tell('onSend', id(0), id(2), reply(3, true));
    expect(run.messages[0]).toContain('n1 voted for n3 in term 3 after voting for n2');
    const candidate = new Servers(voteDurability).term(0, 3).votes(0, 1).sync(0);
    candidate.tell('onSend', id(0), id(1), reply(3, true)).votes(0, 0).sync(0);
    candidate.tell('onSend', id(0), id(1), request(3));
    expect(candidate.messages).toHaveLength(1);
  });

  it('holds if a vote is repeated, cast in the next term or denied', () => {
    const run = new Servers(voteDurability).term(0, 3).votes(0, 1).sync(0);
    run.tell('onSend', id(0), id(1), reply(3, true)).tell('onSend', id(0), id(1), reply(3, true));
    run.tell('onSend', id(0), id(2), reply(3, false));
    run.term(0, 4).votes(0, 2).sync(0).tell('onSend', id(0), id(2), reply(4, true));
    expect(run.messages).toEqual([]);
  });

  it('ignores messages to clients', () => {
    const run = new Servers(voteDurability);
    expect(run.tell('onSend', id(0), id(4), { type: 'Reply' }).messages).toEqual([]);
  });

  /** n1 has sent a message in term 3, which is durable. */
  const active = () => new Servers(voteDurability).store([0], 3).when(10).sends(0, 'AppendEntries', { term: 3 });

  it('is violated by a durable term that goes back, and shows its first use and the write', () => {
    const rewrites = (term: number) =>
      active()
        .when(15)
        .sends(0, 'RequestVoteReply', { term: 3 })
        .when(20)
        .store([0], term)
        .when(30)
        .votes(0, 1)
        .sends(0, 'AppendEntries', { term });
    expect(rewrites(3).messages).toEqual([]);
    expect(rewrites(2).evidence).toEqual([['n1 at 10', 'n1 at 20']]);
  });

  it('checks a term again after the disk has lost it', () => {
    const isViolated = (run: Servers) => run.sends(0, 'AppendEntries', { term: 3 }).messages.length > 0;
    expect(isViolated(active().crash(0))).toBe(false);
    expect(isViolated(active().restore(0))).toBe(true);
    const lowered = active().term(0, 2);
    expect(isViolated(lowered)).toBe(false);
    expect(isViolated(lowered.sync(0))).toBe(true);
  });

  it('remembers the highest term after a delayed message of an earlier one', () => {
    const run = active().sends(0, 'AppendEntries', { term: 2 });
    expect(run.messages).toEqual([]);
    expect(run.store([0], 2).sends(0, 'AppendEntries', { term: 2 }).messages).toHaveLength(1);
  });

  it('checks a vote in a term that the server has already used', () => {
    const grants = (run: Servers) => run.tell('onSend', id(0), id(1), reply(3, true)).messages;
    expect(grants(active().votes(0, 1))).toHaveLength(1);
    expect(grants(active().votes(0, 1).sync(0))).toEqual([]);
  });

  it('needs no durable vote once a later term is durable', () => {
    const grants = (run: Servers) => run.tell('onSend', id(0), id(1), reply(3, true)).messages;
    expect(grants(active().term(0, 4))).toHaveLength(1);
    expect(grants(active().term(0, 4).sync(0))).toEqual([]);
  });

  it('allows a future term only in a pre-vote', () => {
    const sends = (type: string) => active().sends(0, type, { term: 4, granted: true }).messages;
    expect(sends('PreVote')).toEqual([]);
    expect(sends('PreVoteReply')).toEqual([]);
    expect(sends('AppendEntries')).toHaveLength(1);
  });

  it('is exercised only by a term that one server sends to another', () => {
    const run = new Servers(voteDurability)
      .sends(0, 'Reply', { term: 1 }, 3)
      .sends(3, 'Request', { term: 1 })
      .sends(0, 'Hello');
    expect(run).toMatchObject({ messages: [], hasCompared: false });
    expect(active().hasCompared).toBe(true);
  });
});

describe('elected-by-majority (section 5.2)', () => {
  const votedFor = (candidate: number, ...voters: readonly number[]) => {
    const run = new Servers(electedByMajority, 5);
    for (const voter of voters) run.tell('onVote', id(voter), { epoch: 2, candidate: id(candidate) });
    return run;
  };

  it('is violated by a leader with too few distinct voters in its term', () => {
    expect(votedFor(0, 0, 1, 1).leads(0, 2).messages).toEqual([
      'n1 became leader of term 2 with votes from n1 and n2: 2 of 5 members is not a majority.',
    ]);
    expect(votedFor(0, 0, 1, 2).leads(0, 3).messages[0]).toContain('with votes from no server');
  });

  it('uses the configuration in the log of the leader', () => {
    const shrunk = votedFor(0, 0, 1).append(0, membersFrom(1, 0, 1, 2));
    expect(shrunk.leads(0, 2).messages).toEqual([]);
    expect(votedFor(0, 0, 1, 2).leads(0, 2).messages).toEqual([]);
  });

  it('does not count votes for another candidate, and requires none of a candidate', () => {
    const run = votedFor(0, 0, 1, 2).becomes(3, 'candidate', 2);
    expect(run.messages).toEqual([]);
    expect(run.leads(3, 2).messages).toHaveLength(1);
  });

  it('uses the configuration in the snapshot of the leader', () => {
    const elected = (...voters: number[]) =>
      votedFor(0, ...voters)
        .append(0, membersFrom(1, 0, 1, 2))
        .snapshot(0, 1, 1, [0, 1, 2])
        .leads(0, 2);
    expect(elected(0, 1).messages).toEqual([]);
    expect(elected(0, 3, 4).messages).toHaveLength(1);
  });

  it('keeps a configuration in force when commands follow it', () => {
    const elected = (...voters: number[]) =>
      votedFor(0, ...voters)
        .append(0, membersFrom(1, 0, 1, 2), entry(1))
        .leads(0, 2);
    expect(elected(0, 1).messages).toEqual([]);
    expect(elected(0, 3).messages).toHaveLength(1);
  });
});

describe('lease-exclusive (thesis, section 6.4.1)', () => {
  const succeeded = (lease: boolean) => {
    const run = new Servers(leaseExclusive).leads(0, 1);
    run.world.statuses.set(id(0), lease ? { lease: true } : {});
    return run.leads(1, 2);
  };

  it('is violated by an election while the previous leader holds its lease', () => {
    expect(succeeded(true).messages).toEqual([
      'n1 can still serve reads under its lease from term 1, but n2 has been leader of term 2 since 0.000 s.',
    ]);
  });

  it('is violated by a lease read on a deposed leader, but not on the latest leader', () => {
    expect(succeeded(false).tell('onMark', id(0), { name: 'lease-read' }).messages).toHaveLength(1);
    expect(succeeded(false).tell('onMark', id(1), { name: 'lease-read' }).messages).toEqual([]);
  });

  it('lets a lease outlast a candidacy, but not an election', () => {
    const run = new Servers(leaseExclusive).leads(0, 1).becomes(1, 'candidate', 2);
    expect(run.tell('onMark', id(0), { name: 'lease-read' }).messages).toEqual([]);
    run.when(10).leads(1, 2).when(20).tell('onMark', id(0), { name: 'lease-read' });
    expect(run.evidence).toEqual([['n2 at 10', 'n1 at 20']]);
  });

  it('lets a leader that is elected late for an old term do anything but read', () => {
    const run = new Servers(leaseExclusive).leads(1, 2).leads(0, 1);
    expect(run.tell('onMark', id(0), { name: 'snapshot-taken' }).messages).toEqual([]);
    expect(run.tell('onMark', id(0), { name: 'lease-read' }).messages).toHaveLength(1);
  });

  it("is not misled by the new leader's own lease", () => {
    const run = new Servers(leaseExclusive).leads(1, 1);
    run.world.statuses.set(id(0), { lease: true });
    expect(run.leads(0, 2).messages).toEqual([]);
    run.world.statuses.set(id(1), { lease: true });
    expect(run.leads(0, 3).messages).toHaveLength(1);
  });

  it('is exercised by a lease read, or by a change of leader if reads use leases', () => {
    const elected = (reads: string) => new Servers(leaseExclusive, 3, { reads }).leads(0, 1);
    expect(elected('lease').hasCompared).toBe(false);
    expect(elected('log').leads(1, 2).hasCompared).toBe(false);
    expect(elected('lease').leads(1, 2).hasCompared).toBe(true);
    expect(elected('lease').tell('onMark', id(0), { name: 'lease-read' }).hasCompared).toBe(true);
  });

  it('is expected only of scenarios whose reads use leases', () => {
    const isUsed = (reads: string) => leaseExclusive.isUsedBy!({ options: { reads }, changesMembers: false });
    expect(['lease', 'log'].filter(isUsed)).toEqual(['lease']);
  });
});
