import { describe, expect, it } from 'vitest';
import { leaderAppendOnly } from '../../../../../src/protocols/consensus/raft/properties/leader-append-only.ts';
import { logMatching } from '../../../../../src/protocols/consensus/raft/properties/log-matching.ts';
import { id } from '../../../../core/checkers/fake-world.ts';
import { entry, ofTerms, Servers } from './servers.ts';

describe('leader-append-only (Figure 3)', () => {
  it('is violated by a leader that truncates its log', () => {
    const run = new Servers(leaderAppendOnly).append(0, entry(1), entry(1)).leads(0, 2).truncate(0, 1);
    expect(run.messages).toEqual(['n1, leader of term 2, truncated its own log to 1 entries.']);
  });

  it('holds if a follower truncates its log', () => {
    const run = new Servers(leaderAppendOnly).append(1, entry(1)).leads(0, 2).truncate(1, 0);
    expect(run.messages).toEqual([]);
  });

  it('applies only to the replicated log', () => {
    const truncates = (log: string) => new Servers(leaderAppendOnly).leads(0, 2).tell('onTruncate', id(0), log, 0);
    expect(truncates('audit').messages).toEqual([]);
    expect(truncates('log').messages).toHaveLength(1);
  });
});

describe('log-matching (Figure 3)', () => {
  it('is violated by different entries with the same index and term', () => {
    const run = new Servers(logMatching).append(0, entry(1, 1)).append(1, entry(1, 2));
    expect(run.messages).toEqual([
      'the logs of n1 and n2 both have an entry of term 1 at index 1, but differ at or before that index.',
    ]);
  });

  it('is violated by an old entry that is rewritten in the extra time after the run', () => {
    const run = new Servers(logMatching).append(0, entry(1, 1)).append(1, entry(1, 1)).tell('onEnd');
    expect(run.truncate(1, 0).append(1, entry(1, 2)).messages).toHaveLength(1);
  });

  it('is violated by equal entries with different prefixes', () => {
    const run = new Servers(logMatching).append(0, entry(1), entry(3)).append(2, entry(2), entry(3));
    expect(run.messages).toHaveLength(1);
    expect(run.violations[0]!.nodes).toEqual([0, 2]);
  });

  it('holds if an uncommitted entry is overwritten', () => {
    const run = new Servers(logMatching).append(0, entry(1), entry(2, 1)).append(1, entry(1), entry(3, 2));
    run.truncate(0, 1).append(0, entry(3, 2));
    expect(run.messages).toEqual([]);
  });

  it('reloads a log after a crash undoes a truncation', () => {
    const run = new Servers(logMatching).append(0, entry(1), entry(2)).sync(0);
    run.truncate(0, 1).append(0, entry(3)).crash(0);
    // The log is 1, 2 again. A follower that copies it matches, but one with a different prefix before the same entry
    // does not.
    run.append(1, entry(1), entry(2));
    expect(run.messages).toEqual([]);
    expect(run.append(2, entry(3), entry(2)).messages).toHaveLength(1);
  });

  /** n3 has entries from a deposed leader, which n1 has not. */
  const diverged = () => new Servers(logMatching).append(2, ...ofTerms(1, 2, 2)).append(0, ...ofTerms(1, 3, 3));

  describe.each<[string, (run: Servers) => Servers]>([
    ['copying it', (run) => run.append(1, ...ofTerms(1, 3, 3))],
    [
      'replacing a suffix',
      (run) =>
        run
          .append(1, ...ofTerms(1, 3, 4, 4))
          .truncate(1, 2)
          .append(1, entry(3)),
    ],
    ['dropping a suffix', (run) => run.append(1, ...ofTerms(1, 3, 3, 4)).truncate(1, 3)],
    [
      'losing an unsynced suffix',
      (run) =>
        run
          .store([1], 3, ...ofTerms(1, 3, 3))
          .append(1, entry(4))
          .crash(1),
    ],
    [
      'losing an unsynced truncation',
      (run) =>
        run
          .store([1], 3, ...ofTerms(1, 3, 3))
          .truncate(1, 1)
          .append(1, entry(4))
          .crash(1),
    ],
    ['installing a snapshot', (run) => run.snapshot(1, 3, 3)],
    [
      'installing a snapshot over other entries',
      (run) =>
        run
          .append(1, ...ofTerms(1, 2, 2))
          .truncate(1, 0)
          .snapshot(1, 3, 3),
    ],
    ['restarting from a snapshot', (run) => run.snapshot(1, 2, 3).store([1], 3, entry(3)).crash(1)],
    ['installing a snapshot of entries that no log has', (run) => run.snapshot(0, 3, 3).snapshot(1, 3, 3)],
  ])("a server that has reached the leader's log by %s", (_, catchUp) => {
    it.each([
      [0, 1],
      [1, 0],
    ])('must agree with it on the next entry (server %i writes first)', (first, second) => {
      const next = (sequence: number) =>
        catchUp(diverged()).append(first, entry(5, 1)).append(second, entry(5, sequence));
      expect(next(1).messages).toEqual([]);
      expect(next(2).violations).toMatchObject([{ nodes: [first, second] }]);
    });

    it('shares no later entry with a log that has diverged', () => {
      const next = (term: number) => catchUp(diverged()).append(1, entry(5)).append(2, entry(term));
      expect(next(6).messages).toEqual([]);
      expect(next(5).messages).toHaveLength(1);
    });
  });

  it.each<[string, (run: Servers) => Servers]>([
    ['truncation', (run) => run.truncate(0, 0)],
    ['crash', (run) => run.crash(0)],
  ])('compares what a diverged server writes after a %s has emptied its log', (_, empty) => {
    const next = (sequence: number) => empty(diverged()).append(0, entry(4, 1)).append(1, entry(4, sequence));
    expect(next(1).messages).toEqual([]);
    expect(next(2).messages).toHaveLength(1);
  });

  it('tells apart three logs that diverge at one index', () => {
    expect(diverged().append(1, entry(1), entry(4, 1)).messages).toEqual([]);
    expect(diverged().append(1, entry(1), entry(3, 1)).messages).toHaveLength(1);
    expect(diverged().append(1, ...ofTerms(1, 4, 3)).messages).toHaveLength(1);
  });

  it('is violated by an entry that replaces a suffix after the wrong prefix', () => {
    const overwrites = (term: number) =>
      diverged()
        .append(1, ...ofTerms(4, 4))
        .truncate(1, 1)
        .append(1, entry(term));
    expect(overwrites(5).messages).toEqual([]);
    expect(overwrites(3).messages).toHaveLength(1);
    expect(diverged().truncate(2, 2).append(2, entry(3)).messages).toHaveLength(1);
  });

  it.each([3, 4, 5])('still compares entry %i after every server has compacted the first two', (index) => {
    const rewrites = (sequence: number) => {
      const run = diverged().truncate(0, 1).truncate(2, 1).append(1, entry(1));
      for (const node of [0, 1, 2]) run.append(node, ...ofTerms(4, 5, 6, 7)).snapshot(node, 1, 1);
      for (const node of [0, 1, 2]) run.snapshot(node, 2, 4);
      return run
        .snapshot(0, 4, 6)
        .truncate(1, index - 1)
        .append(1, entry(index + 2, sequence));
    };
    expect(rewrites(0).messages).toEqual([]);
    expect(rewrites(1).messages).toHaveLength(1);
  });

  it('compares the only entry that a server has not compacted', () => {
    const rewrites = (sequence: number) => {
      const run = new Servers(logMatching)
        .append(0, ...ofTerms(1, 1, 1))
        .append(1, entry(1))
        .snapshot(0, 2, 1);
      return run.truncate(1, 0).append(1, entry(1, sequence));
    };
    expect(rewrites(0).messages).toEqual([]);
    expect(rewrites(1).messages).toHaveLength(1);
  });

  describe.each<[string, (run: Servers) => Servers]>([
    ['entries', (run) => run.append(1, ...ofTerms(1, 3, 3, 3))],
    ['a snapshot', (run) => run.snapshot(1, 2, 3).append(1, ...ofTerms(3, 3))],
    [
      'a snapshot that a crash undoes',
      (run) =>
        run
          .snapshot(1, 2, 3)
          .crash(1)
          .append(1, ...ofTerms(1, 3, 3, 3)),
    ],
  ])('an empty server that receives %s from before the others compacted their logs', (_, receive) => {
    it.each([
      [0, 1],
      [1, 0],
    ])('must agree on the next entry (server %i writes first)', (first, second) => {
      const next = (sequence: number) => {
        const run = diverged().append(0, entry(3)).snapshot(0, 3, 3).truncate(2, 0).snapshot(2, 3, 3);
        return receive(run).append(first, entry(5, 1)).append(second, entry(5, sequence));
      };
      expect(next(1).messages).toEqual([]);
      expect(next(2).messages).toHaveLength(1);
    });
  });

  describe('two servers whose logs were empty when a third compacted its log', () => {
    const compacted = () => new Servers(logMatching).append(0, ...ofTerms(1, 3, 3)).snapshot(0, 2, 3);

    it('must agree on a compacted entry if its term is the same', () => {
      const run = () => compacted().append(1, entry(1));
      expect(run().append(2, entry(1)).messages).toEqual([]);
      expect(run().append(2, entry(2, 1)).messages).toEqual([]);
      expect(run().append(2, entry(1, 1)).violations).toMatchObject([{ nodes: [1, 2] }]);
    });

    it('must agree on a compacted entry that follows a snapshot on one of them', () => {
      const run = () =>
        compacted()
          .snapshot(2, 1, 1)
          .append(1, ...ofTerms(1, 3));
      expect(run().append(2, entry(3)).messages).toEqual([]);
      expect(run().append(2, entry(3, 1)).messages).toHaveLength(1);
    });

    it('must agree on the compacted entry before a common one', () => {
      const run = () => compacted().append(1, ...ofTerms(1, 3, 3));
      expect(run().append(2, ...ofTerms(1, 3, 3)).messages).toEqual([]);
      expect(run().append(2, ...ofTerms(2, 3)).messages).toHaveLength(1);
      expect(run().append(2, ...ofTerms(1, 2, 3)).messages).toHaveLength(1);
    });
  });

  it('accepts a diverged log that is reloaded after another server has compacted those indexes', () => {
    const reloaded = (lastTerm: number) => {
      const run = new Servers(logMatching).append(1, ...ofTerms(1, 3, 3, 5)).snapshot(1, 4, 5);
      run.append(2, ...ofTerms(1, 3, 3, 5)).snapshot(0, 1, 1);
      run.append(1, entry(5)).append(0, ...ofTerms(2, 2, lastTerm));
      return run.sync(0).crash(0);
    };
    expect(reloaded(2).messages).toEqual([]);
    expect(reloaded(5).messages).not.toEqual([]);
  });

  it('compares the entries of a long log', () => {
    const prefix = Array.from({ length: 300 }, () => entry(1));
    const ends = (sequence: number) =>
      new Servers(logMatching).append(0, ...prefix, entry(1, 1)).append(1, ...prefix, entry(1, sequence));
    expect(ends(1).messages).toEqual([]);
    expect(ends(2).messages).toHaveLength(1);
  });

  it('compares the entries of a log that grows long after a compaction', () => {
    const many = (length: number) => Array.from({ length }, () => entry(1));
    const ends = (sequence: number) => {
      const run = new Servers(logMatching);
      for (const node of [0, 1]) run.append(node, ...many(110));
      for (const node of [0, 1]) run.snapshot(node, 100, 1);
      for (const node of [0, 1]) run.append(node, ...many(149));
      return run.append(0, entry(1, 1)).append(1, entry(1, sequence));
    };
    expect(ends(1).messages).toEqual([]);
    expect(ends(2).messages).toHaveLength(1);
  });

  it('ignores other logs, and the crash of a client', () => {
    const run = diverged().crash(3).tell('onAppend', id(1), 'audit', 1, entry(1, 9));
    run.tell('onTruncate', id(0), 'audit', 0).tell('onCompact', id(0), 'audit', 9);
    expect(run.append(0, entry(5)).messages).toEqual([]);
    expect(run.append(2, entry(5)).messages).toHaveLength(1);
  });

  it('is exercised only once two logs have an entry at the same index', () => {
    const run = new Servers(logMatching).append(0, entry(1));
    expect(run.hasCompared).toBe(false);
    expect(run.append(1, entry(1)).hasCompared).toBe(true);
  });

  it.each<[string, (run: Servers) => Servers]>([
    ['compacted the common prefix', (run) => run.snapshot(1, 1, 1)],
    ['restarted', (run) => run.sync(1).crash(1)],
  ])('remembers that the last entry of a server differs after it has %s', (_, event) => {
    const next = (term: number) => event(diverged().append(1, ...ofTerms(1, 4))).append(1, entry(term));
    expect(next(4).messages).toEqual([]);
    expect(next(2).messages).toHaveLength(1);
  });

  it('compares the entry after a snapshot whose own entries no log has any more', () => {
    const next = (sequence: number) =>
      new Servers(logMatching)
        .append(0, ...ofTerms(1, 1))
        .snapshot(0, 1, 1)
        .snapshot(1, 1, 1)
        .append(1, entry(1, sequence));
    expect(next(0).messages).toEqual([]);
    expect(next(1).messages).toHaveLength(1);
  });
});
