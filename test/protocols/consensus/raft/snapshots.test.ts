import { describe, expect, it } from 'vitest';
import type { Entry, InstallSnapshot } from '../../../../src/protocols/consensus/raft/messages.js';
import { appendEntries, entry, id, Server } from './server.js';

/** A snapshot of the first four entries, the last of which is from term 2. */
const snapshot: InstallSnapshot = {
  type: 'InstallSnapshot',
  term: 2,
  lastIndex: 4,
  lastTerm: 2,
  members: [0, 1, 2, 3, 4].map(id),
  offset: 0,
  data: JSON.stringify({ objects: [], sessions: [] }),
  done: true,
  round: 1,
};

describe('a snapshot', () => {
  it('from a leader of an earlier term is rejected, and its round is not confirmed', () => {
    const server = new Server({ term: 3 }).receive(1, snapshot);
    expect(server.taken('InstallSnapshotReply')).toMatchObject([{ term: 3, offset: 0, round: 0 }]);
    expect(server.status).toMatchObject({ log: 0, leader: null });
  });

  it('is sent if a follower needs the whole log and the term of the preceding entry is unknown', () => {
    const server = new Server({ term: 1, log: [1, 1, 1, 1].map((term) => entry(term)) });
    // The server retained entries 3 and 4 for a follower that needed only those.
    const { lastIndex, members } = snapshot;
    const state = { objects: [], sessions: [] };
    server.disk.cell('snapshot', null as unknown).value = { lastIndex, lastTerm: 1, state, members };
    server.disk.log('log').compact(3);
    server.restart().elected();
    server.receive(3, { type: 'AppendEntriesReply', term: 2, prevLogIndex: 4, success: false, index: 3, round: 1 });
    expect(server.take()).toMatchObject([{ to: 3, message: { type: 'InstallSnapshot', lastIndex } }]);
  });

  it('covers the entry before the log, even if the log was not compacted up to the snapshot', () => {
    const server = new Server({ term: 1, log: [1, 1, 1, 1].map((term) => entry(term)) });
    const state = { objects: [], sessions: [] };
    server.disk.cell('snapshot', null as unknown).value = {
      lastIndex: 4,
      lastTerm: 1,
      state,
      members: snapshot.members,
    };
    server.disk.log('log').compact(3);
    const entries = [entry(1), entry(1), entry(1)];
    server.restart().receive(1, appendEntries(1, [2, 1], entries));
    expect(server.taken('AppendEntriesReply')).toMatchObject([{ success: true, index: 5 }]);
  });
});

describe('a crash during snapshot installation', () => {
  const logs: readonly (readonly [string, readonly Entry[]])[] = [
    ['is shorter', [entry(1)]],
    ['conflicts with it', [1, 1, 1, 1, 1, 1].map((term) => entry(term))],
  ];
  // The snapshot is written first, followed by at most one truncation and one compaction of the log.
  const cases = logs.flatMap(([what, log]) => [1, 2, 3].map((kept) => [what, kept, log] as const));

  it.each(cases)('discards a log that %s: %i of its writes are durable', (_, kept, log) => {
    const server = new Server({ term: 2, log, instant: false }).receive(1, snapshot);
    server.disk.crash(kept);
    server.restart();
    expect(server.status).toMatchObject({ log: 4, lastTerm: 2, commitIndex: 4 });
    server.receive(1, appendEntries(2, [4, 2], [entry(2)]));
    expect(server.taken('AppendEntriesReply')).toMatchObject([{ success: true, index: 5 }]);
    expect(server.terms).toEqual([2]);
  });

  it('keeps the later entries of a log that contains the last entry of the snapshot', () => {
    const log = [1, 1, 2, 2, 2].map((term) => entry(term));
    const server = new Server({ term: 2, log, instant: false }).receive(1, snapshot);
    server.disk.crash(1);
    expect(server.restart().status).toMatchObject({ log: 5, lastTerm: 2, commitIndex: 4 });
  });
});
