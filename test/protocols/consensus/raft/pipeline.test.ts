import { describe, expect, it } from 'vitest';
import type { AppendEntries, AppendEntriesReply } from '../../../../src/protocols/consensus/raft/messages.ts';
import { hardCase } from '../../../core/runner/scenario-of.ts';
import { appendEntries, CLIENT, entry, request, Server } from './server.ts';

const options = { pipeline: true, maxInflight: 3, batch: 1 };

describe('a follower with pipelining (thesis, section 10.2.2)', () => {
  const answers = (server: Server) =>
    server.taken<AppendEntriesReply>('AppendEntriesReply').map(({ success, index }) => [success, index]);
  /** A pipelined AppendEntries with one entry from term 1. */
  const ahead = (prevLogIndex: number) => ({ ...appendEntries(1, [prevLogIndex, 1], [entry(1)]), ahead: true });
  const following = () => new Server({ term: 1, log: [entry(1)], options });

  it('buffers out-of-order entries and replies once they are appended', () => {
    const server = following().receive(1, ahead(3)).receive(1, ahead(2));
    expect(answers(server)).toEqual([]);
    server.receive(1, ahead(1));
    expect(answers(server)).toEqual([
      [true, 2],
      [true, 3],
      [true, 4],
    ]);
  });

  it('rejects a mismatched request that is not pipelined, so that the leader can find the matching prefix', () => {
    const server = following()
      .receive(1, appendEntries(1, [0, 0]))
      .receive(1, appendEntries(1, [3, 1], [entry(1)]));
    expect(server.taken('AppendEntriesReply')).toMatchObject([
      { success: true, index: 0 },
      { success: false, prevLogIndex: 3, index: 2 },
    ]);
  });

  it('applies the rules for terms to an out-of-order request', () => {
    const leader = following().elected().receive(1, ahead(5));
    expect(leader.status).toMatchObject({ role: 'leader', leader: 0 });
    expect(answers(leader)).toEqual([[false, 3]]);
    expect(leader.receive(1, { ...ahead(5), term: 3 }).status).toMatchObject({ role: 'follower', term: 3 });
  });

  it('discards buffered requests from an earlier term', () => {
    const server = following()
      .receive(1, ahead(2))
      .receive(2, appendEntries(2, [1, 1], [entry(1)]));
    expect(answers(server)).toEqual([[true, 2]]);
  });
});

describe('a leader with pipelining', () => {
  const sent = (server: Server) =>
    server.take().flatMap(({ to, message }) => {
      const { prevLogIndex, entries } = message as AppendEntries;
      return to === 1 ? [[prevLogIndex, entries.length]] : [];
    });
  const answer = (success: boolean, prevLogIndex: number, index: number) =>
    ({ type: 'AppendEntriesReply', term: 1, success, prevLogIndex, index, round: 1 }) as const;
  /** n2 has acknowledged the first entry and has been sent up to three more. */
  const leading = (commands: number) => {
    const server = new Server({ options }).elected().receive(1, answer(true, 0, 1));
    for (let sequence = 1; sequence <= commands; sequence += 1) server.receive(CLIENT, request(sequence));
    return server;
  };

  it('keeps up to maxInflight requests in flight, regardless of the order of replies', () => {
    const server = leading(6);
    expect(server.host.sent.filter(({ message }) => (message as AppendEntries).ahead)).toHaveLength(3);
    expect(sent(server)).toEqual([1, 2, 3].map((prevLogIndex) => [prevLogIndex, 1]));
    server.receive(1, answer(true, 2, 3)).receive(1, answer(true, 1, 2));
    expect(sent(server)).toEqual([4, 5].map((prevLogIndex) => [prevLogIndex, 1]));
  });

  it('sends empty heartbeats that check for the entries sent before the previous heartbeat', () => {
    const server = leading(2);
    sent(server);
    for (const prevLogIndex of [1, 3]) {
      server.raft.onHeartbeatTimeout();
      expect(sent(server)).toEqual([[prevLogIndex, 0]]);
    }
  });

  it('backs up after a loss and sends one request at a time until it gets a reply', () => {
    const server = leading(3);
    sent(server);
    for (const prevLogIndex of [4, 3]) server.receive(1, answer(false, prevLogIndex, 2));
    expect(sent(server)).toEqual([[1, 1]]);
    server.receive(1, answer(true, 1, 2));
    expect(sent(server)).toEqual([2, 3].map((prevLogIndex) => [prevLogIndex, 1]));
  });

  it('ignores a rejection of entries that the follower has since acknowledged', () => {
    const server = leading(3).receive(1, answer(true, 2, 3));
    sent(server);
    server.receive(1, answer(false, 3, 2));
    expect(sent(server)).toEqual([]);
  });

  it.each([1, 2, 3])('brings all followers up to date despite message loss: seed %i', (seed) => {
    const { result } = hardCase(
      seed,
      'protocol: { use: raft, pipeline: true, batch: 2, maxInflight: 4, snapshotEvery: 50 }',
      'network: { latency: 1..15ms, loss: 5%, duplicate: 5% }',
      'run: { for: 6s, settle: 3s }',
      'nemesis: default',
      'expect: { eventually: [{ progress: true, within: 1s, after: settle }, { converged: true, within: 2s, after: settle }] }',
    );
    expect(result.violations).toEqual([]);
  });

  it('sends each entry to each follower only once, despite reordering', () => {
    const { result } = hardCase(
      1,
      'protocol: { use: raft, pipeline: true, batch: 1 }',
      'clients: { count: 10, rate: 100/s, mix: { write: 1 } }',
      'network: { latency: 2..10ms }',
      'run: { for: 3s, settle: 1s }',
    );
    // Four requests and their replies, plus heartbeats.
    expect(result.metrics['messages-per-operation']![0]!.value).toBeLessThan(9);
  });
});
