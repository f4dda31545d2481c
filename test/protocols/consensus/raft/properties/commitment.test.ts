import { describe, expect, it } from 'vitest';
import { committedIsDurable } from '../../../../../src/protocols/consensus/raft/properties/committed-is-durable.ts';
import { leaderCompleteness } from '../../../../../src/protocols/consensus/raft/properties/leader-completeness.ts';
import { id } from '../../../../core/checkers/fake-world.ts';
import { entry, membersFrom, Servers } from './servers.ts';

describe('committed-is-durable (sections 5.3 and 5.4.2)', () => {
  it('holds if a quorum persisted the entry in its term', () => {
    const run = new Servers(committedIsDurable);
    for (const node of [0, 1]) run.term(node, 1).append(node, entry(1)).sync(node);
    expect(run.commits(0, 1, 1).messages).toEqual([]);
  });

  it('is violated if the entry is written on a quorum but durable on fewer servers', () => {
    const run = new Servers(committedIsDurable);
    for (const node of [0, 1]) run.term(node, 1).append(node, entry(1));
    run.sync(0).commits(0, 1, 1);
    expect(run.messages[0]).toContain('n1 committed up to index 1 in term 1, but the log is safe only up to index 0');
  });

  it('is violated in Figure 8 (c): a quorum has the entry from term 2, but did not persist it in that term', () => {
    const run = new Servers(committedIsDurable, 5);
    for (const node of [0, 1, 2, 3, 4]) run.term(node, 1).append(node, entry(1)).sync(node);
    for (const node of [0, 1]) run.term(node, 2).append(node, entry(2)).sync(node);
    for (const node of [0, 2]) run.term(node, 4).sync(node);
    run.append(2, entry(2)).sync(2);
    expect(run.commits(0, 1, 4).messages).toEqual([]);
    expect(run.commits(0, 2, 4).messages).toHaveLength(1);
  });

  it('holds in Figure 8 (e): a later entry from the leader’s own term commits it', () => {
    const run = new Servers(committedIsDurable, 5);
    for (const node of [0, 1, 2, 3, 4]) run.term(node, 1).append(node, entry(1)).sync(node);
    for (const node of [0, 1]) run.term(node, 2).append(node, entry(2)).sync(node);
    for (const node of [0, 1, 2]) run.term(node, 4).sync(node);
    run.append(2, entry(2));
    for (const node of [0, 1, 2]) run.append(node, entry(4)).sync(node);
    expect(run.commits(0, 3, 4).messages).toEqual([]);
  });

  it('holds if a commit index resets to 0 after a restart', () => {
    const run = new Servers(committedIsDurable);
    for (const node of [0, 1]) run.term(node, 1).append(node, entry(1), entry(1)).sync(node);
    run.commits(0, 2, 1).crash(0).commits(0, 1, 1).commits(0, 2, 1);
    expect(run.messages).toEqual([]);
  });

  it('counts unsynced writes that survive a torn crash', () => {
    const run = new Servers(committedIsDurable);
    for (const node of [0, 1]) run.term(node, 1).sync(node).append(node, entry(1));
    expect(run.sync(0).crash(1, 1).commits(0, 1, 1).messages).toEqual([]);
  });

  it('does not count truncated entries', () => {
    const run = new Servers(committedIsDurable);
    run.term(0, 1).append(0, entry(1)).sync(0).truncate(0, 0).sync(0);
    run.term(1, 1).append(1, entry(1)).sync(1);
    expect(run.commits(1, 1, 1).messages).toHaveLength(1);
  });

  /** Returns the highest index that n1 can commit without a violation. */
  const safeIndex = (run: Servers) =>
    [1, 2, 3, 4, 5].findIndex((index) => run.commits(0, index, 9).messages.length > 0);
  const cluster = (servers = 3) => new Servers(committedIsDurable, servers);

  it('counts a write of the same handler if the disk has no latency', () => {
    const written = () => cluster().store([1], 1, entry(1)).term(0, 1).append(0, entry(1));
    expect(safeIndex(written())).toBe(0);
    const instant = written();
    instant.world.sync(0);
    expect(safeIndex(instant)).toBe(1);
  });

  it('counts an entry that one sync persists with a later term, if the entry was written first', () => {
    const run = () => cluster().store([0], 1, entry(1), entry(1)).term(1, 1);
    expect(safeIndex(run().append(1, entry(1)).term(1, 2).sync(1))).toBe(1);
    expect(safeIndex(run().term(1, 2).append(1, entry(1)).sync(1))).toBe(0);
    expect(safeIndex(run().store([1], 1, entry(1)).store([1], 2, entry(1)))).toBe(1);
  });

  it('counts an entry that a sync persists in its term, although the server has since moved on', () => {
    const run = () =>
      cluster().store([0], 1, entry(1)).store([1], 1).append(1, entry(1)).term(1, 2).append(1, entry(2));
    expect(safeIndex(run().crash(1, 1))).toBe(1);
    expect(safeIndex(run().crash(1, 0))).toBe(0);
  });

  it('does not count an entry that a server lost, and wrote again in a later term', () => {
    const written = () => cluster().store([0], 1, entry(1)).term(1, 1).append(1, entry(1));
    expect(safeIndex(written().crash(1).store([1], 2, entry(1)))).toBe(0);
    expect(safeIndex(written().truncate(1, 0).store([1], 2, entry(1)))).toBe(0);
    expect(safeIndex(written().crash(1).store([1], 1, entry(1)))).toBe(1);
  });

  it("does not count an old entry because the server wrote one of the leader's term after it", () => {
    const run = (kept: number) =>
      cluster()
        .store([0], 1, entry(1))
        .store([0], 2, entry(2))
        .store([1], 2)
        .append(1, entry(1), entry(2))
        .crash(1, kept);
    expect(safeIndex(run(1))).toBe(0);
    expect(safeIndex(run(2))).toBe(2);
  });

  it('counts the entries that remain after a truncation in a later term, and no others', () => {
    const stored = () => cluster().store([1], 1, entry(1), entry(1)).store([1], 2, entry(2)).term(1, 3);
    const completed = (run: Servers) => safeIndex(run.sync(1).store([0], 1, entry(1), entry(1)));
    expect(completed(stored().truncate(1, 2))).toBe(2);
    expect(completed(stored().truncate(1, 1))).toBe(1);
  });

  it('stops counting an entry once one of an earlier term has replaced it', () => {
    const stored = () => cluster().store([1], 2, entry(2)).term(1, 3);
    const completed = (run: Servers) => safeIndex(run.sync(1).store([0], 2, entry(2)));
    expect(completed(stored())).toBe(1);
    expect(completed(stored().truncate(1, 0).append(1, entry(1)))).toBe(0);
  });

  it('keeps counting what a server persisted in a term when it later receives more of that term', () => {
    const run = cluster().store([1], 1, entry(1)).store([1], 2, entry(1));
    expect(safeIndex(run.store([0], 1, entry(1), entry(1)))).toBe(1);
  });

  it('commits with a smaller quorum as soon as the leader appends a smaller configuration', () => {
    const stored = () => cluster(4).leads(1, 1).store([1, 2], 1, entry(1));
    expect(safeIndex(stored())).toBe(0);
    expect(safeIndex(stored().append(1, membersFrom(1, 0, 1, 2)))).toBe(1);
  });

  it('requires the larger quorum from the entry that adds a server, but not before it', () => {
    const entries = [entry(1), membersFrom(1, 0, 1, 2, 3), entry(1)];
    const stored = (...nodes: number[]) =>
      cluster(4)
        .append(0, membersFrom(0, 0, 1, 2))
        .append(1, membersFrom(0, 0, 1, 2))
        .append(2, membersFrom(0, 0, 1, 2))
        .leads(0, 1)
        .store(nodes, 1, ...entries);
    expect(safeIndex(stored(0, 1))).toBe(2);
    expect(safeIndex(stored(0, 1, 2))).toBe(4);
  });

  it("takes the quorum of a term from its leader's log, and not from a follower's", () => {
    const shrunk = membersFrom(1, 0, 1, 2);
    const stored = (...nodes: number[]) =>
      cluster(4).append(3, shrunk).leads(0, 2).becomes(3, 'follower', 2).store(nodes, 2, entry(2));
    expect(safeIndex(stored(0, 1))).toBe(0);
    expect(safeIndex(stored(0, 1, 2))).toBe(1);
  });

  it('counts a server that holds the earlier entries in a snapshot', () => {
    const run = () => cluster().store([1], 1, entry(1), entry(1)).snapshot(2, 1, 1);
    expect(safeIndex(run().store([2], 1, entry(1)))).toBe(2);
    expect(safeIndex(run().store([2], 1))).toBe(0);
  });

  it('is violated after a snapshot of an entry that no quorum persisted', () => {
    const compacted = (...holders: number[]) =>
      cluster().store(holders, 1, entry(1)).snapshot(0, 1, 1).snapshot(1, 1, 1);
    expect(safeIndex(compacted(0).store([0, 1], 1, entry(1)))).toBe(0);
    expect(safeIndex(compacted(0, 1).store([0, 1], 1, entry(1)))).toBe(2);
  });

  it('ignores other logs', () => {
    const run = () => cluster().store([0], 1, entry(1)).term(1, 1);
    expect(safeIndex(run().tell('onAppend', id(1), 'audit', 1, entry(1)).store([1], 2, entry(1)))).toBe(0);
    expect(safeIndex(run().append(1, entry(1)).tell('onTruncate', id(1), 'audit', 0).store([1], 2))).toBe(1);
    expect(safeIndex(run().leads(0, 1).tell('onAppend', id(0), 'audit', 1, membersFrom(1, 0)))).toBe(0);
  });

  it('is unaffected by the crash of a client', () => {
    expect(safeIndex(cluster().store([0, 1], 1, entry(1)).sync(3).crash(3))).toBe(1);
  });
});

describe('leader-completeness (section 5.4)', () => {
  const committed = () => {
    const run = new Servers(leaderCompleteness);
    for (const node of [0, 1]) run.term(node, 1).append(node, entry(1, 1), entry(1, 2)).sync(node);
    return run;
  };

  it('is violated by a later leader that is missing a committed entry', () => {
    const run = committed().append(2, entry(1, 1)).leads(2, 2);
    expect(run.messages[0]).toContain(
      'n3 became leader of term 2 at 0.000 s without entry 2 of term 1. ' +
        "That entry was committed in term 1, but the new leader's log ends at 1.",
    );
  });

  it('is violated by a leader with a different entry at that index', () => {
    const run = committed().append(2, entry(1, 1), entry(2)).leads(2, 3);
    expect(run.messages[0]).toContain('has an entry from term 2 at that index');
  });

  it('holds for a leader that has the entry, a leader of the same term, and uncommitted entries', () => {
    expect(committed().leads(1, 2).messages).toEqual([]);
    expect(committed().leads(2, 1).messages).toEqual([]);
    const uncommitted = new Servers(leaderCompleteness).term(0, 1).append(0, entry(1)).sync(0);
    expect(uncommitted.leads(2, 2).messages).toEqual([]);
  });

  it('applies to a leader, but not to a candidate', () => {
    const run = committed().becomes(2, 'candidate', 2);
    expect(run).toMatchObject({ messages: [], hasCompared: false });
    expect(run.leads(2, 2)).toMatchObject({ violations: [{ nodes: [2] }], hasCompared: true });
  });

  it('accepts a snapshot only if it covers the last committed entry', () => {
    expect(committed().snapshot(2, 2, 1).leads(2, 2).messages).toEqual([]);
    expect(committed().snapshot(2, 1, 1).leads(2, 2).messages).toHaveLength(1);
  });

  it('requires an old entry only after the term that committed it', () => {
    const run = () => committed().store([0, 1], 3, entry(1, 3), entry(3)).append(2, entry(1, 1), entry(1, 2));
    expect(run().leads(2, 2).messages).toEqual([]);
    expect(run().leads(2, 4).messages).toHaveLength(1);
    expect(run().leads(1, 4).messages).toEqual([]);
  });

  it('requires the entries of the latest of several terms', () => {
    const run = () => committed().store([0, 1], 2, entry(2)).store([0, 1], 3, entry(3));
    expect(run().leads(1, 4).messages).toEqual([]);
    expect(run().truncate(1, 3).leads(1, 4).messages).toHaveLength(1);
  });
});
