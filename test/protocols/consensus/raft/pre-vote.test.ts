import { describe, expect, it } from 'vitest';
import { appendEntries, entry, Server } from './server.ts';

const follower = () => new Server({ term: 1, log: [entry(1)], members: [0, 1, 2, 3], options: { preVote: true } });

describe('a pre-vote (thesis, section 9.6)', () => {
  const collecting = () => {
    const server = follower();
    server.raft.onElectionTimeout();
    return server.receive(1, { type: 'PreVoteReply', term: 2, granted: true });
  };

  it.each([
    ['starts an election with a majority', 2, 2, true, { role: 'candidate', term: 2 }],
    ['counts a server only once', 1, 2, true, { role: 'follower', term: 1 }],
    ['counts only members', 4, 2, true, { role: 'follower', term: 1 }],
    ['counts only replies for the next term', 2, 1, true, { role: 'follower', term: 1 }],
    ['adopts the term of a refusal', 2, 2, false, { role: 'follower', term: 2 }],
  ])('%s', (_, from, term, granted, status) => {
    expect(collecting().receive(from, { type: 'PreVoteReply', term, granted }).status).toMatchObject(status);
  });

  it('ends the previous election, so that no leader can become a candidate', () => {
    const server = collecting().receive(2, { type: 'PreVoteReply', term: 2, granted: true });
    server.raft.onElectionTimeout();
    for (const voter of [1, 2]) server.receive(voter, { type: 'RequestVoteReply', term: 2, granted: true });
    expect(server.status.role).toBe('follower');
  });

  it('ends with a heartbeat, which may have renewed a lease', () => {
    const server = collecting().receive(3, appendEntries(1, [1, 1]));
    expect(server.receive(2, { type: 'PreVoteReply', term: 2, granted: true }).status.role).toBe('follower');
  });

  it.each([
    ['is granted to an up-to-date server', follower, 3, 2, true],
    ['is refused to an outdated server', follower, 3, 0, false],
    ['is refused for the current term', follower, 1, 2, false],
    ['is refused after a heartbeat', () => follower().receive(3, appendEntries(1, [1, 1])), 3, 2, false],
    ['is refused by a leader', () => new Server().elected(), 3, 2, false],
  ])("%s, and leaves the voter's term unchanged", (_, voter, term, lastLogTerm, granted) => {
    const server = voter().receive(1, { type: 'PreVote', term, lastLogIndex: 1, lastLogTerm });
    expect(server.taken('PreVoteReply')).toMatchObject([{ granted, term: granted ? term : 1 }]);
    expect(server.status.term).toBe(1);
  });
});
