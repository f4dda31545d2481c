import { describe, expect, it } from 'vitest';
import type { AppendEntries, RequestVote } from '../../../../src/protocols/consensus/raft/messages.ts';
import { appendEntries, CLIENT, configuration, entry, id, request, requestVote, Server, stored } from './server.ts';

const ask = (change: 'add' | 'remove' | 'transfer', node: number) =>
  ({ type: 'Reconfigure', change, node: id(node) }) as const;
const marks = (server: Server) =>
  server.host.observed.flatMap((observation) => (observation.kind === 'mark' ? [observation.name] : []));
const receivers = (server: Server, type: string) =>
  server.take().flatMap(({ to, message }) => (message.type === type ? [to] : []));

/** Creates a leader of term 1 with these members and a committed no-op. */
function leaderOf(...members: readonly number[]): Server {
  const server = new Server({ members });
  server.raft.onElectionTimeout();
  for (const voter of members.slice(1)) {
    server.receive(voter, { type: 'RequestVoteReply', term: 1, granted: true });
  }
  for (const follower of members.slice(1)) server.receive(follower, stored(1, 1));
  server.take();
  expect(server.status).toMatchObject({ role: 'leader', commitIndex: 1 });
  return server;
}

describe('a configuration (thesis, section 4.1)', () => {
  it('takes effect as soon as it is in the log', () => {
    const server = new Server({ term: 1, members: [0, 1, 2] });
    server.receive(1, appendEntries(1, [0, 0], [configuration(1, 0, 1, 2, 3, 4)])).take();
    server.raft.onElectionTimeout();
    expect(receivers(server, 'RequestVote')).toEqual([1, 2, 3, 4]);
    for (const voter of [1, 4]) {
      expect(server.status.role).toBe('candidate');
      server.receive(voter, { type: 'RequestVoteReply', term: 2, granted: true });
    }
    expect(server.status.role).toBe('leader');
  });

  it('reverts to the previous one if its entry is truncated', () => {
    const server = new Server({ term: 1, members: [0, 1, 2] });
    server.receive(1, appendEntries(1, [0, 0], [entry(1), configuration(1, 0, 1, 2, 3)]));
    server.receive(2, appendEntries(2, [1, 1], [entry(2)])).take();
    expect(marks(server)).toContain('configuration-rolled-back');
    server.raft.onElectionTimeout();
    expect(receivers(server, 'RequestVote')).toEqual([1, 2]);
  });

  it('stays in effect if only a later one is truncated', () => {
    const log = [configuration(1, 0, 1, 2, 3), configuration(1, 0, 1, 2, 3, 4)];
    const server = new Server({ term: 1, log, members: [0, 1, 2] }).receive(2, appendEntries(2, [1, 1], [entry(2)]));
    expect(server.status.members).toEqual([0, 1, 2, 3]);
  });

  it('counts no learner towards a commit', () => {
    const server = leaderOf(0, 1, 2).receive(0, { ...ask('add', 3), asLearner: true });
    expect(server.receive(3, stored(1, 2)).status).toMatchObject({ commitIndex: 1, members: [0, 1, 2], learners: [3] });
    expect(server.receive(1, stored(1, 2)).status.commitIndex).toBe(2);
  });

  it('counts votes of members only', () => {
    const server = new Server({ members: [0, 1, 2] });
    server.raft.onElectionTimeout();
    server.receive(4, { type: 'RequestVoteReply', term: 1, granted: true });
    expect(server.status.role).toBe('candidate');
  });

  it('survives a restart, even after a snapshot', () => {
    const log = [entry(1), configuration(1, 0, 1, 2, 3)];
    const server = new Server({ term: 1, log, members: [0, 1, 2] });
    server.raft.onElectionTimeout();
    expect(receivers(server, 'RequestVote')).toEqual([1, 2, 3]);
    const state = { objects: [], sessions: [] };
    server.disk.cell('snapshot', null as unknown).value = {
      lastIndex: 2,
      lastTerm: 1,
      state,
      members: [0, 1, 2, 3],
    };
    server.disk.log('log').compact(3);
    server.restart().raft.onElectionTimeout();
    expect(receivers(server, 'RequestVote')).toEqual([1, 2, 3]);
  });
});

describe('a server that is not a member', () => {
  it('stays idle until its log makes it a member', () => {
    const server = new Server({ members: [1, 2, 3] });
    expect(server.host.role).toBe('idle');
    expect(server.host.timers.has('Election')).toBe(false);
    server.receive(1, appendEntries(1, [0, 0], [entry(1)]));
    expect(server.host.role).toBe('idle');
    expect(server.host.timers.has('Election')).toBe(false);
    server.receive(1, appendEntries(1, [1, 1], [configuration(1, 0, 1, 2, 3)]));
    expect(server.host.role).toBe('follower');
    expect(server.host.timers.has('Election')).toBe(true);
  });

  it('grants votes, because its vote may be needed (4.2.2)', () => {
    const server = new Server({ members: [1, 2, 3] });
    server.receive(1, requestVote(1));
    expect(server.taken('RequestVoteReply')).toMatchObject([{ granted: true }]);
  });

  it('keeps starting elections until its removal commits, without counting its own vote (4.2.2)', () => {
    const server = new Server({ term: 1, members: [0, 1, 2, 3] });
    server.receive(1, appendEntries(1, [0, 0], [configuration(1, 1, 2, 3)])).take();
    server.raft.onElectionTimeout();
    server.receive(1, { type: 'RequestVoteReply', term: 2, granted: true });
    expect(server.status.role).toBe('candidate');
    server.receive(2, { type: 'RequestVoteReply', term: 2, granted: true });
    expect(server.status.role).toBe('leader');
  });

  it('becomes idle once its removal commits', () => {
    const server = new Server({ term: 1, members: [0, 1, 2, 3] });
    server.receive(1, appendEntries(1, [0, 0], [configuration(1, 1, 2, 3)], 1));
    expect(server.host.role).toBe('idle');
    expect(server.host.timers.has('Election')).toBe(false);
  });
});

describe('adding a server (thesis, section 4.2.1)', () => {
  it('catches it up first, then appends the configuration and uses it immediately', () => {
    const server = leaderOf(0, 1, 2).receive(0, ask('add', 3));
    expect(server.taken<AppendEntries>('AppendEntries')).toMatchObject([{ prevLogIndex: 1, entries: [] }]);
    server.receive(3, { type: 'AppendEntriesReply', term: 1, prevLogIndex: 1, success: false, index: 1, round: 0 });
    expect(server.taken<AppendEntries>('AppendEntries')).toMatchObject([{ prevLogIndex: 0, entries: [{ term: 1 }] }]);
    server.receive(3, stored(1, 1));
    expect(server.taken<AppendEntries>('AppendEntries')).toMatchObject(
      [1, 2, 3].map(() => ({ entries: [{ members: [0, 1, 2, 3] }] })),
    );
    // Two of four is not a majority.
    server.receive(1, stored(1, 2));
    expect(server.status.commitIndex).toBe(1);
    server.receive(3, stored(1, 2));
    expect(server.status.commitIndex).toBe(2);
  });

  it('repeats rounds that last an election timeout, and aborts after ten', () => {
    const server = leaderOf(0, 1, 2).receive(0, ask('add', 3));
    for (let round = 1; round <= 10; round += 1) {
      expect(marks(server)).not.toContain('catch-up-given-up');
      server.receive(CLIENT, request(round));
      server.host.time += 150_000;
      server.receive(3, stored(1, round));
    }
    expect(marks(server)).toContain('catch-up-given-up');
    expect(marks(server)).not.toContain('server-caught-up');
  });

  it('aborts if the server makes no progress', () => {
    const server = leaderOf(0, 1, 2).receive(0, ask('add', 3));
    server.raft.onCatchUpTimeout();
    expect(marks(server)).toContain('catch-up-given-up');
    server.take();
    server.raft.onHeartbeatTimeout();
    expect(receivers(server, 'AppendEntries')).toEqual([1, 2]);
  });

  it('waits until the previous configuration is committed', () => {
    const server = leaderOf(0, 1, 2, 3, 4).receive(0, ask('remove', 4)).receive(0, ask('remove', 3));
    expect(server.terms).toHaveLength(2);
    for (const follower of [1, 2]) server.receive(follower, stored(1, 2));
    expect(server.terms).toHaveLength(3);
  });

  it('does not take the commit of an earlier entry for that of the previous configuration', () => {
    const server = leaderOf(0, 1, 2, 3, 4).receive(CLIENT, request(1));
    server.receive(0, ask('remove', 4)).receive(0, ask('remove', 3));
    expect(server.receive(1, stored(1, 2)).receive(2, stored(1, 2)).status).toMatchObject({ commitIndex: 2, log: 3 });
  });

  it('is not resumed by a re-elected leader, which has committed nothing in its new term', () => {
    const server = leaderOf(0, 1, 2).receive(0, ask('add', 3)).receive(1, requestVote(2)).elected();
    expect(server.receive(3, stored(3, 2)).terms).toEqual([1, 3]);
  });

  it('appends only one configuration, however often the new server replies', () => {
    const server = leaderOf(0, 1, 2).receive(0, ask('add', 3)).receive(3, stored(1, 1)).receive(3, stored(1, 2));
    expect(server.status).toMatchObject({ log: 2, members: [0, 1, 2, 3] });
  });

  it('gives an existing member no second vote', () => {
    expect(leaderOf(0, 1, 2).receive(0, ask('add', 2)).receive(2, stored(1, 1)).terms).toEqual([1]);
  });

  it('waits until an entry of this term is committed (Ongaro, raft-dev, 2015)', () => {
    const server = new Server({ members: [0, 1, 2, 3, 4] }).elected().receive(0, ask('remove', 4));
    expect(server.terms).toEqual([1]);
    for (const follower of [1, 2]) server.receive(follower, stored(1, 1));
    expect(server.terms).toEqual([1, 1]);
  });
});

describe('removing a server (thesis, section 4.2.2)', () => {
  it('notifies it of its removal and then stops replicating to it', () => {
    const server = leaderOf(0, 1, 2, 3).receive(0, ask('remove', 3));
    expect(receivers(server, 'AppendEntries')).toEqual([1, 2]);
    server.receive(1, stored(1, 2));
    const [told] = server.taken('AppendEntries');
    // The server has the entry that removes it, but does not yet know that the entry is committed.
    server.receive(3, stored(1, 2)).take();
    server.raft.onHeartbeatTimeout();
    expect(receivers(server, 'AppendEntries')).toEqual([1, 2, 3]);
    server.receive(3, stored(1, 2, (told as AppendEntries).round)).take();
    server.raft.onHeartbeatTimeout();
    expect(receivers(server, 'AppendEntries')).toEqual([1, 2]);
  });

  it('makes a removed leader commit the change without counting itself, transfer leadership and become idle', () => {
    const server = leaderOf(0, 1, 2, 3).receive(0, ask('remove', 0));
    server.receive(1, stored(1, 2));
    expect(server.status).toMatchObject({ role: 'leader', commitIndex: 1 });
    server.take();
    server.receive(2, stored(1, 2));
    expect(receivers(server, 'TimeoutNow')).toEqual([1]);
    expect(server.status).toMatchObject({ role: 'idle', commitIndex: 2 });
    expect(server.host.timers.has('Heartbeat')).toBe(false);
  });
});

describe('a removed leader whose successor lacks an entry', () => {
  function leaving(): Server {
    const server = leaderOf(0, 1, 2).receive(0, ask('remove', 0));
    return server.receive(CLIENT, request(1)).receive(1, stored(1, 2)).receive(2, stored(1, 2));
  }

  it('appends nothing more, and sends TimeoutNow only when the successor has its whole log', () => {
    const server = leaving().receive(CLIENT, request(2)).receive(0, ask('remove', 2));
    expect(server.terms).toHaveLength(3);
    expect(receivers(server, 'TimeoutNow')).toEqual([]);
    server.receive(1, stored(1, 3));
    expect(receivers(server, 'TimeoutNow')).toEqual([1]);
    expect(server.status.role).toBe('idle');
  });

  it.each([
    ['the transfer times out', (server: Server) => server.raft.onTransferTimeout()],
    ['it learns of a later term', (server: Server) => server.receive(2, stored(2, 2))],
  ])('becomes idle if %s', (_, happen) => {
    const server = leaving();
    expect(server.status.role).toBe('leader');
    happen(server);
    expect(server.status.role).toBe('idle');
    expect(server.host.timers.has('Election')).toBe(false);
  });
});

describe('leadership transfer (thesis, section 3.10)', () => {
  it('catches the target up, rejects commands in the meantime and sends TimeoutNow', () => {
    const server = leaderOf(0, 1, 2);
    server.receive(CLIENT, request(1));
    server.receive(1, stored(1, 2)).receive(0, ask('transfer', 2)).take();
    server.receive(CLIENT, request(2));
    expect(server.taken('Reply')).toMatchObject([{ result: { outcome: 'redirect', hint: null } }]);
    server.receive(2, stored(1, 2));
    expect(receivers(server, 'TimeoutNow')).toEqual([2]);
  });

  it('is aborted after an election timeout, and commands are accepted again', () => {
    const server = leaderOf(0, 1, 2).receive(0, ask('transfer', 2));
    expect(server.host.timers.get('Transfer')).toBe(300_000);
    server.raft.onTransferTimeout();
    server.receive(CLIENT, request(1));
    expect(server.terms).toHaveLength(2);
  });

  it('starts an election immediately, in which servers vote despite an active leader', () => {
    const server = new Server({ term: 1 }).receive(1, { type: 'TimeoutNow', term: 1 });
    expect(server.taken<RequestVote>('RequestVote')[0]).toMatchObject({ term: 2, transfer: true });
  });

  it("starts an election above the sender's term, and only on a follower", () => {
    expect(new Server().receive(1, { type: 'TimeoutNow', term: 4 }).status.term).toBe(5);
    expect(leaderOf(0, 1, 2).receive(1, { type: 'TimeoutNow', term: 1 }).status.role).toBe('leader');
  });

  it('from a deposed leader is ignored', () => {
    const server = new Server({ term: 2 }).receive(1, { type: 'TimeoutNow', term: 1 });
    expect(server.take()).toEqual([]);
  });
});

it.each(['remove', 'transfer'] as const)('a follower ignores a request to %s', (change) => {
  const server = leaderOf(0, 1, 2).receive(1, stored(2, 1)).receive(0, ask(change, 2));
  expect(server.terms).toEqual([1]);
  expect(server.take()).toEqual([]);
});
