import { describe, expect, it } from 'vitest';
import { appliedIsCommitted } from '../../../../../src/protocols/commit/shared/properties/applied-is-committed.ts';
import { lockedUntilDecided } from '../../../../../src/protocols/commit/shared/properties/locked-until-decided.ts';
import { preparedIsDurable } from '../../../../../src/protocols/commit/shared/properties/prepared-is-durable.ts';
import { serializable } from '../../../../../src/protocols/commit/shared/properties/serializable.ts';
import { id } from '../../../../core/checkers/fake-world.ts';
import { CLIENT, Story } from './story.ts';

describe('prepared-is-durable', () => {
  const recorded = (record: string, durable: boolean, transaction = 't') => {
    const story = new Story(preparedIsDurable).begin();
    story.world.diskOf(id(1)).log('log').append({ record, transaction, writes: {} });
    return durable ? story.sync(1) : story;
  };

  it('requires the prepare record to be durable before the yes vote is sent', () => {
    expect(recorded('prepared', true).vote(1, 'yes').messages).toEqual([]);
    expect(recorded('prepared', false).vote(1, 'yes').messages).toEqual([
      expect.stringMatching(/^n2 voted yes on transaction t before its prepare record was durable/),
    ]);
  });

  it('does not accept any other record', () => {
    expect(recorded('prepared', true, 'u').vote(1, 'yes').messages).toHaveLength(1);
    expect(recorded('prepared', true).vote(2, 'yes').messages).toHaveLength(1);
  });

  it('accepts the one-phase commit record of a sole participant', () => {
    expect(recorded('committed-alone', true).vote(1, 'yes').messages).toEqual([]);
    expect(recorded('committed-alone', false).vote(1, 'yes').messages).toHaveLength(1);
  });

  it('accepts a yes vote even if an abort record follows the prepare record', () => {
    const aborted = recorded('prepared', true);
    aborted.world.diskOf(id(1)).log('log').append({ record: 'abort', transaction: 't' });
    expect(aborted.sync(1).vote(1, 'yes').messages).toEqual([]);
  });

  it('requires the prepare record to have every account that the commit writes', () => {
    const story = new Story(preparedIsDurable).begin();
    story.world
      .diskOf(id(1))
      .log('log')
      .append({ record: 'prepared', transaction: 't', writes: { a: 1 } });
    const access = (account: string, mode: string) =>
      story.emit('onTransactionAccessed', id(1), { transaction: 't', account, mode }).messages;
    story.sync(1).vote(1, 'yes').decide(1, 'commit');
    expect([...access('a', 'write'), ...access('b', 'read')]).toEqual([]);
    expect(access('b', 'write')).toEqual([expect.stringMatching(/^n2 wrote b .* prepare record lacks that write/)]);
  });

  it('requires no record for no and read-only votes', () => {
    expect(new Story(preparedIsDurable).begin().vote(1, 'no').vote(2, 'read-only').messages).toEqual([]);
  });

  it('does not accept a record without the writes', () => {
    const votes = (fields: object) => new Story(preparedIsDurable).logs(1, 'prepared', fields).sync(1).vote(1, 'yes');
    expect(votes({ writes: {} })).toMatchObject({ messages: [], hasCompared: true });
    expect(votes({}).messages).toHaveLength(1);
  });

  it('compares a write only with the prepare record of its own transaction', () => {
    const writes = (run: Story) => run.access('t', 'a', 'write').messages;
    expect(writes(recorded('prepared', true, 'u'))).toEqual([]);
    expect(writes(recorded('committed-alone', true))).toEqual([]);
    expect(writes(recorded('prepared', true).logs(1, 'prepared', { transaction: 'u', writes: { a: 1 } }))).toHaveLength(
      1,
    );
  });
});

describe('applied-is-committed', () => {
  const applied = (...records: string[]) => {
    const story = new Story(appliedIsCommitted);
    const log = story.world.diskOf(id(1)).log('log');
    for (const record of records) log.append({ record, transaction: 't' });
    return story.emit('onApply', id(1), { index: records.length, session: 0, sequence: 1, duplicate: false }).messages;
  };

  it('requires a commit record for every applied transaction', () => {
    expect(applied('prepared', 'commit')).toEqual([]);
    expect(applied('committed-alone')).toEqual([]);
    expect(applied('prepared', 'abort')).toEqual([
      'transaction t was applied on n2, but its log record is "abort", not "commit".',
    ]);
    expect(applied('prepared')).toHaveLength(1);
  });
});

describe('locked-until-decided', () => {
  /** Node 1 has prepared a write to account a. */
  const prepared = () => {
    const story = new Story(lockedUntilDecided).begin();
    const entry = { record: 'prepared', transaction: 't', writes: { a: 1 } };
    story.world.diskOf(id(1)).log('log').append(entry);
    return story.emit('onAppend', id(1), 'log', 1, entry);
  };

  it('rejects access to the write set of a prepared transaction, even after a crash', () => {
    expect(prepared().access('u', 'a', 'read').messages).toEqual([
      'on n2, transaction u read a while transaction t was prepared to write that account and was still undecided.',
    ]);
    expect(prepared().access('u', 'a', 'write').messages).toHaveLength(1);
    expect(prepared().sync(1).crash(1).access('u', 'a', 'read').messages).toHaveLength(1);
  });

  it('allows access to other accounts, after the decision, and after the record is lost', () => {
    expect(prepared().access('u', 'b', 'write').access('t', 'a', 'write').messages).toEqual([]);
    expect(prepared().decide(1, 'abort').access('u', 'a', 'read').messages).toEqual([]);
    expect(prepared().crash(1).access('u', 'a', 'read').messages).toEqual([]);
  });

  it('allows a redo of an earlier write, but no other access by its transaction', () => {
    const earlier = () =>
      new Story(lockedUntilDecided)
        .access('u', 'a', 'write')
        .logs(1, 'prepared', { writes: { a: 1 } })
        .sync(1);
    expect(earlier().crash(1).access('u', 'a', 'write').messages).toEqual([]);
    expect(earlier().crash(1).access('u', 'a', 'read').messages).toHaveLength(1);
    expect(earlier().crash(1).access('v', 'a', 'write').messages).toHaveLength(1);
    expect(earlier().crash(2).access('u', 'a', 'write').messages).toHaveLength(1);
  });

  it('requires locks only for a prepare record', () => {
    const reads = (record: string) =>
      new Story(lockedUntilDecided).logs(1, record, { writes: { a: 1 } }).access('u', 'a', 'read');
    expect(reads('committed-alone')).toMatchObject({ messages: [], hasCompared: false });
    expect(reads('prepared')).toMatchObject({ evidence: [['n2 at 1000', 'n2 at 2000']], hasCompared: true });
  });

  it('keeps the locks when another transaction is decided or a client crashes', () => {
    const reads = (transaction: string) =>
      prepared().crash(CLIENT).decide(1, 'abort', { transaction }).access('u', 'a', 'read');
    expect(reads('t').messages).toEqual([]);
    expect(reads('v').messages).toHaveLength(1);
  });
});

describe('serializable', () => {
  const story = () => new Story(serializable);
  const commit = (told: Story, ...transactions: string[]) => {
    for (const transaction of transactions) told.decide(0, 'commit', { transaction });
    return told.messages;
  };

  it('accepts a serializable execution', () => {
    const told = story().access('t', 'a', 'read').access('t', 'a', 'write').access('u', 'a', 'read');
    expect(commit(told.access('u', 'b', 'write').access('v', 'b', 'read'), 't', 'u', 'v')).toEqual([]);
  });

  it('rejects a lost update', () => {
    const told = story().access('t', 'a', 'read').access('u', 'a', 'read');
    const messages = commit(told.access('t', 'a', 'write').access('u', 'a', 'write'), 't', 'u');
    expect(messages).toHaveLength(1);
    expect(messages[0]).toMatch(
      /^these conflicts form a cycle, so no serial order exists: .* account a .*; .* account a/,
    );
  });

  it('rejects a read of half a transfer', () => {
    const told = story().access('r', 'a', 'read').access('t', 'a', 'write').access('t', 'b', 'write');
    expect(commit(told.access('r', 'b', 'read'), 't', 'r')).toHaveLength(1);
  });

  it('finds a cycle of three transactions', () => {
    const told = story().access('t', 'a', 'read').access('u', 'a', 'write').access('u', 'b', 'read');
    told.access('v', 'b', 'write').access('v', 'c', 'read').access('t', 'c', 'write');
    expect(commit(told, 't', 'u', 'v')).toHaveLength(1);
  });

  it('ignores reads that a participant lost in a crash before voting', () => {
    const read = (vote: boolean) => {
      const told = story().access('t', 'a', 'read');
      return (vote ? told.vote(1, 'yes') : told).access('u', 'a', 'write').crash(1).access('t', 'a', 'read');
    };
    expect(commit(read(false), 't', 'u')).toEqual([]);
    expect(commit(read(true), 't', 'u')).toHaveLength(1);
    const late = story().access('u', 'a', 'write').access('t', 'a', 'read').access('t', 'b', 'read').crash(1);
    expect(commit(late.access('t', 'b', 'write').access('u', 'b', 'write'), 't', 'u')).toHaveLength(0);
    const elsewhere = story().access('t', 'a', 'read').crash(2).access('u', 'a', 'write').access('t', 'a', 'read');
    expect(commit(elsewhere, 't', 'u')).toHaveLength(1);
  });

  it('ignores uncommitted transactions', () => {
    const told = story().access('t', 'a', 'read').access('u', 'a', 'read');
    told.access('t', 'a', 'write').decide(1, 'abort', { transaction: 'u' });
    expect(commit(told, 't')).toEqual([]);
  });

  /** Each of two transactions reads an account that the other then writes. */
  const skew = (run = story()) =>
    run.access('t', 'a', 'read').access('u', 'b', 'read').access('u', 'a', 'write').access('t', 'b', 'write');

  it('lets a transaction read and overwrite its own write, unless another one writes in between', () => {
    const between = (writer: string) =>
      story().access('t', 'a', 'write').access(writer, 'a', 'write').access('t', 'a', 'read');
    expect(commit(between('t'), 't', 'u')).toEqual([]);
    expect(commit(between('u'), 't', 'u')).toHaveLength(1);
  });

  it('rejects a cycle only if all of its transactions commit', () => {
    const aborts = (run: Story) => run.decide(0, 'abort', { transaction: 'u' });
    expect(commit(skew(), 't')).toEqual([]);
    expect(commit(aborts(skew()), 't')).toEqual([]);
    expect(aborts(skew().decide(0, 'commit')).messages).toEqual([]);
    expect(commit(skew(), 't', 'u')).toHaveLength(1);
  });

  it('finds a cycle that a write closes after both decisions, and shows its accesses', () => {
    const run = story();
    expect(commit(run, 't', 'u')).toEqual([]);
    expect(skew(run).evidence).toEqual([['n2 at 5000', 'n2 at 7000', 'n2 at 6000', 'n2 at 8000']]);
  });

  it('does not revive a lost read when the participant votes after its restart', () => {
    const read = () => story().begin().access('t', 'a', 'read');
    const rereads = (run: Story) =>
      run.access('u', 'a', 'write').crash(1).access('t', 'a', 'read').vote(1, 'yes').crash(1);
    expect(commit(rereads(read()), 't', 'u')).toEqual([]);
    expect(commit(rereads(read().vote(1, 'yes')), 't', 'u')).toHaveLength(1);
  });

  /** Transaction t and then u have committed a write to account a. */
  const overwritten = () => {
    const run = story().access('t', 'a', 'write').access('u', 'a', 'write');
    commit(run, 't', 'u');
    return run;
  };
  const writes = (run: Story, ...writers: string[]) => writers.reduce((told, by) => told.access(by, 'a', 'write'), run);

  it('counts a redo as a write only if a transaction reads its stale value', () => {
    const recovers = (...writers: string[]) => writes(overwritten().crash(1), ...writers).access('r', 'a', 'read');
    expect(recovers('t', 'u').messages).toEqual([]);
    expect(commit(recovers('t', 'v'), 'v')).toEqual([]);
    expect(recovers('t').messages).toEqual([expect.stringContaining('t overwrote account a after u')]);
    expect(recovers('u', 't').messages).toHaveLength(1);
  });

  it('does not order a redo after those who read the write before the crash', () => {
    const read = overwritten().access('r', 'a', 'read').vote(1, 'read-only', 'r');
    expect(commit(writes(read.crash(1), 'u').access('v', 'a', 'read'), 'r')).toEqual([]);
  });

  it('accepts a recovery that a crash interrupts', () => {
    const interrupted = writes(overwritten().crash(1), 't').crash(1);
    expect(writes(interrupted, 't', 'u').access('r', 'a', 'read').messages).toEqual([]);
  });

  it('takes a repeated write for a redo only between a crash and the next read of the account', () => {
    expect(writes(overwritten(), 't').messages).toHaveLength(1);
    const reads = (account: string) => writes(overwritten().crash(1).access('r', account, 'read'), 'u');
    expect(commit(reads('b'), 'r')).toEqual([]);
    expect(commit(reads('a'), 'r')).toHaveLength(1);
  });

  it('does not blame a transaction that only precedes a cycle', () => {
    const run = skew(story().access('v', 'a', 'read'));
    expect(commit(run, 't', 'u')).toHaveLength(1);
    expect(commit(run, 'v')).toHaveLength(1);
  });

  it('is exercised only by a conflict between two transactions', () => {
    const following = (mode: 'read' | 'write') => story().access('t', 'a', mode);
    expect(following('read').access('u', 'a', 'read').hasCompared).toBe(false);
    expect(following('read').access('t', 'a', 'write').hasCompared).toBe(false);
    expect(following('read').access('u', 'a', 'write').hasCompared).toBe(true);
    expect(following('read').access('u', 'a', 'read').access('u', 'a', 'write').hasCompared).toBe(true);
    expect(following('write').access('u', 'a', 'read').hasCompared).toBe(true);
    expect(following('write').access('u', 'a', 'write').hasCompared).toBe(true);
  });
});
