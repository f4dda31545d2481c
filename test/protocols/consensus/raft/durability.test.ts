import { describe, expect, it } from 'vitest';
import { appendEntries, CLIENT, entry, request, requestVote, Server } from './server.ts';

describe('a server syncs its state before it sends a message (Figure 2)', () => {
  const slow = () => new Server({ term: 1, log: [entry(1), entry(1)], instant: false });

  it('keeps a vote that it has granted', () => {
    expect(
      slow()
        .receive(1, requestVote(2, 2, 1))
        .losePower().status,
    ).toMatchObject({ term: 2, votedFor: 1 });
  });

  it('keeps the term in which it has requested votes', () => {
    const server = slow();
    server.raft.onElectionTimeout();
    expect(server.losePower().status).toMatchObject({ term: 2, votedFor: 0 });
  });

  it('keeps the entries that it has acknowledged', () => {
    expect(
      slow()
        .receive(1, appendEntries(2, [1, 1], [entry(2)]))
        .losePower().terms,
    ).toEqual([1, 2]);
  });
});

it('a candidate does not count its durable vote of an earlier term', () => {
  const server = new Server({ term: 1, votedFor: 0, members: [0], instant: false });
  server.raft.onElectionTimeout();
  expect(server.status.role).toBe('candidate');
  expect(server.sync().status.role).toBe('leader');
});

describe('a keep-alive, which does not wait for the disk', () => {
  const slow = () => new Server({ term: 1, instant: false, options: { heartbeatsWaitForDisk: false } });
  const repliesTo = (term: number) => {
    const append = { ...appendEntries(term, [0, 0], [entry(term)]), round: 3 };
    return slow().receive(1, append).at(50_000).receive(1, append).host.unforced;
  };

  it('acknowledges neither an entry nor a round', () => {
    expect(repliesTo(1)).toMatchObject([{ message: { term: 1, index: 0, round: 0 } }]);
  });

  it('is not sent in a term that is not durable', () => {
    expect(repliesTo(2)).toEqual([]);
  });

  it('neither replicates nor commits an entry', () => {
    const server = slow().elected().receive(CLIENT, request(1));
    for (const timeUs of [50_000, 100_000]) server.at(timeUs).raft.onHeartbeatTimeout();
    expect(server.host.unforced[0]!.message).toEqual(appendEntries(2, [0, 0]));
  });
});
