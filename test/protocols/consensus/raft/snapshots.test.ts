import { describe, expect, it } from 'vitest';
import type { Entry, InstallSnapshot } from '../../../../src/protocols/consensus/raft/messages.ts';
import { appendEntries, configuration, entry, id, Server } from './server.ts';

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

describe('a follower that receives a snapshot (Figure 13)', () => {
  it("adopts the leader's term, the state and the members, and syncs them before it replies", () => {
    const members = [0, 1, 2].map(id);
    const server = new Server({ term: 1, instant: false }).receive(1, { ...snapshot, members });
    const installed = { term: 2, log: 4, lastTerm: 2, commitIndex: 4, lastApplied: 4, members };
    expect(server.status).toMatchObject({ ...installed, leader: 1 });
    expect(server.losePower().status).toMatchObject(installed);
  });

  it('keeps its later entries only if its log matches the snapshot', () => {
    const keeps = (term: number) => new Server({ term: 2, log: Array(5).fill(entry(term)) }).receive(1, snapshot).terms;
    expect(keeps(2)).toEqual([2]);
    expect(keeps(1)).toEqual([]);
  });

  it('discards a conflicting log even if the snapshot covers only one entry', () => {
    expect(new Server({ log: [entry(1), entry(1)] }).receive(1, { ...snapshot, lastIndex: 1 }).terms).toEqual([]);
  });

  it('still checks the term of the first entry after the snapshot', () => {
    const server = new Server().receive(1, snapshot).receive(1, appendEntries(2, [4, 2], [entry(2)]));
    expect(server.receive(2, appendEntries(3, [5, 3], [entry(3)])).terms).toEqual([2]);
    expect(server.receive(2, appendEntries(3, [5, 2], [entry(3)])).terms).toEqual([2, 3]);
  });

  it('keeps the entries after the snapshot when it restarts or receives earlier entries again', () => {
    const server = new Server().receive(1, snapshot).receive(1, appendEntries(2, [4, 2], [entry(2)]));
    expect(server.restart().terms).toEqual([2]);
    expect(server.receive(1, appendEntries(2, [1, 1], [entry(1)])).terms).toEqual([2]);
  });

  it('does not roll back entries that it has applied, even during a slow installation', () => {
    const commit = appendEntries(2, [0, 0], Array(5).fill(entry(2)), 5);
    expect(new Server().receive(1, commit).receive(1, snapshot).status.lastApplied).toBe(5);
    const slow = new Server({ options: { snapshotInstall: 1000 } }).receive(1, snapshot).receive(1, commit);
    expect(slow.at(1000).receive(1, snapshot).status.lastApplied).toBe(5);
  });

  it('acknowledges only what it has installed', () => {
    const server = new Server({ options: { snapshotInstall: 1000 } }).receive(1, snapshot);
    expect(server.taken('InstallSnapshotReply')).toMatchObject([{ offset: snapshot.data.length }]);
    server.at(1000).receive(2, { ...snapshot, term: 3, lastIndex: 8 });
    expect(server.taken('InstallSnapshotReply')).toMatchObject([{ lastIndex: 4, offset: null }]);
  });

  it.each([
    ['the next chunk', {}, 4],
    ['no chunk of another term', { term: 3 }, 0],
    ['no chunk of another snapshot', { lastIndex: 5 }, 0],
    ['no chunk after a gap', { offset: 6 }, 0],
  ])('appends %s', (_, difference, lastApplied) => {
    const server = new Server().receive(1, { ...snapshot, data: snapshot.data.slice(0, 5), done: false });
    server.receive(1, { ...snapshot, offset: 5, data: snapshot.data.slice(5), ...difference });
    expect(server.status.lastApplied).toBe(lastApplied);
  });
});

it('a server compacts only committed entries and configurations', () => {
  const server = new Server({ options: { snapshotEvery: 1 } });
  server.receive(1, appendEntries(2, [0, 0], [entry(1), configuration(2, 0, 1, 2, 3)], 1)).restart();
  expect(server.terms).toEqual([2]);
  server.receive(2, appendEntries(3, [1, 1], [entry(3)]));
  expect(server.status).toMatchObject({ lastApplied: 1, lastTerm: 3, members: [0, 1, 2, 3, 4] });
});

it.each([
  ['counts an installed snapshot', 2, null, { commitIndex: 1 }],
  ['does not count a partial snapshot', 2, 5, { commitIndex: 0 }],
  ['ignores a reply to a snapshot of an earlier term', 1, null, { commitIndex: 0 }],
  ['steps down if the reply to a snapshot has a later term', 3, null, { commitIndex: 0, role: 'follower' }],
])('a leader %s', (_, term, offset, status) => {
  const server = new Server({ term: 1 }).elected();
  for (const from of [1, 2])
    server.receive(from, { type: 'InstallSnapshotReply', term, lastIndex: 1, offset, round: 1 });
  expect(server.status).toMatchObject(status);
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

it('a leader that has stepped down ignores the reply to a snapshot', () => {
  const server = new Server({ options: { checkQuorum: true } }).elected();
  server.raft.onQuorumTimeout();
  for (const from of [1, 2])
    server.receive(from, { type: 'InstallSnapshotReply', term: 1, lastIndex: 1, offset: null, round: 1 });
  expect(server.status).toMatchObject({ role: 'follower', commitIndex: 0 });
});
