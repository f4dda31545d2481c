import { describe, expect, it } from 'vitest';
import { commitProperties } from '../../../../../src/programs/shared/observations/commit.ts';
import { abortValidity } from '../../../../../src/protocols/commit/shared/properties/abort-validity.ts';
import { agreement } from '../../../../../src/protocols/commit/shared/properties/agreement.ts';
import { commitValidity } from '../../../../../src/protocols/commit/shared/properties/commit-validity.ts';
import { stability } from '../../../../../src/protocols/commit/shared/properties/stability.ts';
import { noneUncertain } from '../../../../../src/protocols/commit/three-phase-commit/none-uncertain.ts';
import { id } from '../../../../core/checkers/fake-world.ts';
import { CLIENT, Story } from './story.ts';

describe('ac1-agreement', () => {
  const story = () => new Story(agreement).begin();

  it('rejects a commit and an abort of the same transaction, in either order', () => {
    const { messages } = story().decide(1, 'commit').decide(2, 'abort');
    expect(messages).toEqual([expect.stringMatching(/^transaction t: n2 committed at .*, but n3 aborted at/)]);
    expect(story().decide(2, 'abort').decide(1, 'commit').messages).toHaveLength(1);
  });

  it('checks each transaction separately', () => {
    expect(story().decide(1, 'commit').decide(2, 'abort', { transaction: 'u' }).messages).toEqual([]);
  });

  it('also applies to the coordinator', () => {
    expect(story().decide(0, 'commit').decide(1, 'abort').messages).toHaveLength(1);
    expect(story().decide(1, 'commit').decide(0, 'abort').messages).toHaveLength(1);
  });

  it('leaves reversed decisions to the stability property', () => {
    expect(story().decide(0, 'commit').decide(1, 'commit').crash(0).announce(0, 'abort').messages).toEqual([]);
  });

  it('counts a commit once it is durable or has been sent', () => {
    const unsynced = () => story().decide(1, 'commit', { durable: false });
    expect(unsynced().decide(2, 'abort').messages).toEqual([]);
    expect(unsynced().decide(2, 'abort').sync(1).messages).toHaveLength(1);
    expect(unsynced().crash(1).decide(1, 'abort').decide(2, 'abort').messages).toEqual([]);
    expect(unsynced().announce(1, 'commit').crash(1).decide(2, 'abort').messages).toHaveLength(1);
  });

  it('counts an abort once it is durable or has been sent', () => {
    const unsynced = () => story().decide(1, 'abort', { durable: false });
    expect(unsynced().decide(2, 'commit').messages).toEqual([]);
    expect(unsynced().decide(2, 'commit').sync(1).messages).toHaveLength(1);
    expect(unsynced().crash(1).decide(1, 'commit').decide(2, 'commit').messages).toEqual([]);
    expect(unsynced().announce(1, 'abort').crash(1).decide(2, 'commit').messages).toHaveLength(1);
    expect(unsynced().vote(1, 'no').crash(1).decide(2, 'commit').messages).toHaveLength(1);
    expect(unsynced().undone(1).crash(1).decide(2, 'commit').messages).toHaveLength(1);
  });

  it('counts an unforced decision once a participant that voted yes releases its locks', () => {
    const aborted = () => story().vote(1, 'yes').decide(1, 'abort', { durable: false });
    expect(aborted().decide(2, 'commit').messages).toEqual([]);
    expect(aborted().unlock(1).decide(2, 'commit').messages).toHaveLength(1);
    expect(aborted().decide(2, 'commit').unlock(1).messages).toHaveLength(1);
    expect(aborted().unlock(1).crash(1).decide(2, 'commit').messages).toHaveLength(1);
    expect(aborted().unlock(1).crash(1).decide(1, 'abort').decide(2, 'abort').messages).toEqual([]);
  });

  it('does not count a forced decision that a crash loses, even if the locks were released', () => {
    const decided = () => story().vote(1, 'yes').decide(1, 'commit', { durable: false });
    const unlocked = () => decided().emit('onAppend', id(1), 'log', 1, {}, true).unlock(1);
    expect(unlocked().crash(1).decide(2, 'abort').messages).toEqual([]);
    expect(unlocked().sync(1).decide(2, 'abort').messages).toHaveLength(1);
  });

  it('ignores read-only participants', () => {
    expect(story().vote(2, 'read-only').decide(1, 'commit').decide(2, 'abort').messages).toEqual([]);
  });

  const UNSYNCED = { durable: false };
  /** Returns true if n2's abort counts, so that it conflicts with a commit by n3. */
  const abortCounts = (run: Story) => run.decide(2, 'commit').messages.length > 0;

  it('counts a decision at once if the log has nothing to sync', () => {
    const aborts = (run: Story) =>
      run.decide(2, 'commit').emit('onTransactionDecided', id(1), { transaction: 't', outcome: 'abort' });
    expect(aborts(story()).messages).toHaveLength(1);
    expect(aborts(story().logs(1, 'abort')).messages).toEqual([]);
  });

  it('counts a decision that survives a torn write', () => {
    expect(abortCounts(story().decide(1, 'abort', UNSYNCED).crash(1, 1))).toBe(true);
    expect(abortCounts(story().decide(1, 'abort', UNSYNCED).crash(1, 0))).toBe(false);
  });

  it('checks a decision that survives a torn write, even if the crash is the last event', () => {
    const conflicting = () => story().decide(2, 'commit').decide(1, 'abort', UNSYNCED);
    expect(conflicting().crash(1, 1).messages).toHaveLength(1);
    expect(conflicting().crash(1, 0).messages).toEqual([]);
  });

  it('takes only a no vote on the same transaction as the announcement of an abort', () => {
    expect(abortCounts(story().decide(1, 'abort', UNSYNCED).vote(1, 'no'))).toBe(true);
    expect(abortCounts(story().decide(1, 'abort', UNSYNCED).vote(1, 'yes'))).toBe(false);
    expect(abortCounts(story().decide(1, 'commit', UNSYNCED).vote(1, 'no'))).toBe(false);
    expect(
      abortCounts(
        story()
          .decide(1, 'abort', { ...UNSYNCED, transaction: 'u' })
          .vote(1, 'no'),
      ),
    ).toBe(false);
  });

  it('does not count the release of locks before a yes vote, or for another transaction', () => {
    const aborted = (run: Story) => run.decide(1, 'abort', UNSYNCED);
    expect(abortCounts(aborted(story()).unlock(1))).toBe(false);
    expect(abortCounts(aborted(story().vote(1, 'yes').vote(1, 'yes', 'u')).unlock(1, 'u'))).toBe(false);
    expect(abortCounts(aborted(story().vote(1, 'yes')).unlock(1))).toBe(true);
  });

  it('waits after the release of locks only for forced records that are still in the log', () => {
    const voted = () => story().vote(1, 'yes');
    const released = (run: Story) => abortCounts(run.decide(1, 'abort', UNSYNCED).unlock(1));
    expect(released(voted().logs(1, 'abort'))).toBe(false);
    expect(released(voted().logs(1, 'abort', {}, { forced: false }))).toBe(true);
    expect(released(voted().logs(1, 'abort').crash(1))).toBe(true);
    expect(released(voted().emit('onAppend', id(1), 'audit', 1, {}, true))).toBe(true);
  });

  it('ignores a read-only participant that decides first', () => {
    expect(abortCounts(story().vote(1, 'read-only').decide(1, 'abort'))).toBe(false);
    expect(abortCounts(story().vote(1, 'yes').decide(1, 'abort'))).toBe(true);
  });

  it('is exercised only by a second decision', () => {
    const run = story().decide(1, 'commit').crash(CLIENT);
    expect(run.hasCompared).toBe(false);
    expect(run.decide(2, 'commit').hasCompared).toBe(true);
  });

  it('shows the votes and the decisions of both nodes', () => {
    const run = new Story(agreement).vote(1, 'yes').decide(1, 'commit').decide(2, 'abort');
    expect(run.evidence).toEqual([['n2 at 1000', 'n2 at 2000', 'n3 at 4000']]);
  });
});

describe('ac2-commit-validity', () => {
  const story = () => new Story(commitValidity).begin();

  it('requires a unanimous vote', () => {
    expect(story().vote(1, 'yes').vote(2, 'yes').vote(3, 'yes').decide(0, 'commit').messages).toEqual([]);
    expect(story().vote(1, 'yes').vote(2, 'read-only').vote(3, 'yes').decide(0, 'commit').messages).toEqual([]);
    expect(story().vote(1, 'yes').vote(2, 'no').decide(0, 'commit').messages).toEqual([
      'n1 committed transaction t, but n3 voted no and n4 has not voted.',
    ]);
  });

  it('has compared nothing if it knows no participant, as with messages of other types', () => {
    expect(new Story(commitValidity).decide(0, 'commit').hasCompared).toBe(false);
    expect(story().vote(1, 'yes').vote(2, 'yes').vote(3, 'yes').decide(0, 'commit').hasCompared).toBe(true);
  });

  it('treats no and read-only votes as final', () => {
    const agreed = () => story().vote(1, 'yes').vote(3, 'yes');
    expect(agreed().vote(2, 'no').vote(2, 'yes').decide(0, 'commit').messages).toHaveLength(1);
    expect(agreed().undone(2).vote(2, 'yes').decide(0, 'commit').messages).toHaveLength(1);
    expect(agreed().vote(2, 'yes').vote(2, 'no').decide(0, 'commit').messages).toHaveLength(1);
    expect(agreed().vote(2, 'read-only').vote(2, 'no').decide(0, 'commit').messages).toEqual([]);
    expect(agreed().vote(2, 'read-only').undone(2).decide(0, 'commit').messages).toEqual([]);
  });

  it('treats a commit by a participant as its vote, and allows any abort', () => {
    expect(story().vote(2, 'yes').vote(3, 'yes').decide(1, 'commit').messages).toEqual([]);
    expect(story().vote(1, 'yes').decide(0, 'abort').messages).toEqual([]);
  });

  it('treats only a refusal to execute as a no vote', () => {
    const executed = (done: boolean) =>
      story()
        .emit('onSend', id(1), id(0), { type: 'Executed', transaction: 't', done })
        .vote(1, 'yes')
        .vote(2, 'yes')
        .vote(3, 'yes')
        .decide(0, 'commit');
    expect(executed(true).messages).toEqual([]);
    expect(executed(false).messages).toHaveLength(1);
  });

  it('is exercised only by a commit', () => {
    expect(story().decide(0, 'abort').hasCompared).toBe(false);
    expect(story().decide(0, 'commit').hasCompared).toBe(true);
  });
});

describe('ac3-abort-validity', () => {
  const story = () => new Story(abortValidity);

  it('requires a reason for an abort by the coordinator', () => {
    expect(story().begin().vote(1, 'yes').decide(0, 'abort').messages).toHaveLength(1);
    expect(story().begin().vote(1, 'no').decide(0, 'abort').messages).toEqual([]);
    expect(story().begin().undone(2).decide(0, 'abort').messages).toEqual([]);
    expect(story().begin().decide(0, 'commit').messages).toEqual([]);
    // An abort by a participant is checked through the coordinator's decision.
    expect(story().begin().decide(1, 'abort').messages).toEqual([]);
  });

  it('accepts the cause that a program gives for an abort, even if it later repeats the decision without one', () => {
    const aborts = (details: object) => {
      const run = new Story(commitProperties.find(({ name }) => name === abortValidity.name)!);
      const reports = (node: number, kind: string, fields = {}) =>
        run.emit('onObservation', id(node), { kind, isReported: true, transaction: 't', ...fields });
      reports(0, 'transaction:begun');
      reports(1, 'transaction:voted', { vote: 'yes' });
      reports(0, 'transaction:decided', { outcome: 'abort', ...details });
      return reports(0, 'transaction:decided', { outcome: 'abort' });
    };
    expect(aborts({ cause: 'timeout' }).messages).toEqual([]);
    expect(aborts({}).messages).toHaveLength(1);
  });

  it.each([
    ['a crash', ['onCrash', id(2), { lostWrites: 0 }]],
    ['a pause', ['onPause', id(2), {}]],
    ['the end of a pause', ['onResume', id(2), {}]],
    ['a lost message', ['onDrop', id(0), id(1), {}, 'loss']],
    ['a timeout of a server', ['onTimeout', id(0), 'Vote']],
  ] as const)('accepts %s after the start of the transaction as a reason', (_, [feed, ...args]) => {
    expect(
      story()
        .begin()
        .emit(feed, ...args)
        .decide(0, 'abort').messages,
    ).toEqual([]);
    expect(
      story()
        .emit(feed, ...args)
        .begin()
        .decide(0, 'abort').messages,
    ).toHaveLength(1);
  });

  it('does not accept a client timeout as a reason', () => {
    expect(story().begin().emit('onTimeout', id(4), 'Attempt').decide(0, 'abort').messages).toHaveLength(1);
  });

  it('accepts a fault at the instant at which the transaction begins', () => {
    expect(story().crash(2).when(0).begin().decide(0, 'abort').messages).toEqual([]);
    expect(story().crash(2).when(1).begin().decide(0, 'abort').messages).toHaveLength(1);
  });

  it('requires a reason for an abort at the start of the run, before any message', () => {
    const decides = (outcome: 'commit' | 'abort') =>
      story()
        .when(-1000)
        .emit('onTransactionBegun', id(0), { transaction: 't' })
        .decide(0, outcome, { durable: false });
    expect(decides('commit').messages).toEqual([]);
    expect(decides('abort').messages).toHaveLength(1);
  });

  it('leaves a reversed commit to the stability property', () => {
    expect(story().begin().decide(0, 'commit').decide(0, 'abort').messages).toEqual([]);
  });

  it('is exercised only by a transaction that has no reason to abort', () => {
    expect(story().begin().crash(2).decide(0, 'commit').hasCompared).toBe(false);
    expect(story().begin().decide(0, 'commit').hasCompared).toBe(true);
  });
});

describe('ac4-stability', () => {
  const story = () => new Story(stability).begin();

  it('rejects a reversed decision, even across restarts', () => {
    expect(story().decide(0, 'commit').crash(0).announce(0, 'abort').messages).toHaveLength(1);
    expect(story().decide(1, 'abort').crash(1).decide(1, 'commit').messages).toHaveLength(1);
    expect(story().announce(0, 'commit').announce(0, 'commit').decide(0, 'commit').messages).toEqual([]);
    expect(story().decide(0, 'commit').decide(1, 'abort').messages).toEqual([]);
  });

  it('counts a decision that was sent before it was durable', () => {
    const told = story().decide(0, 'commit', { durable: false }).announce(0, 'commit');
    expect(told.crash(0).announce(0, 'abort').messages).toHaveLength(1);
    expect(story().decide(0, 'commit', { durable: false }).crash(0).announce(0, 'abort').messages).toEqual([]);
  });

  it('ignores an Abort only if its sender, its receiver and all that voted yes have committed', () => {
    const committed = (...nodes: number[]) => {
      const run = story().vote(1, 'yes').vote(2, 'yes').vote(3, 'read-only');
      for (const node of nodes) run.decide(node, 'commit');
      return run;
    };
    expect(committed(0, 1, 2).announce(0, 'abort').messages).toEqual([]);
    expect(committed(0, 1).announce(0, 'abort').messages).toHaveLength(1);
    expect(committed(0, 1).decide(2, 'commit', { durable: false }).announce(0, 'abort').messages).toHaveLength(1);
    expect(committed(1, 2).announce(0, 'abort').decide(0, 'commit').messages).toHaveLength(1);
    expect(committed(0, 1, 2).decide(0, 'abort').messages).toHaveLength(1);
    const toCoordinator = ['onSend', id(1), id(0), { type: 'Decision', transaction: 't', outcome: 'abort' }] as const;
    expect(committed(1, 2).emit(...toCoordinator).messages).toHaveLength(1);
  });

  it('likewise ignores a Commit once all have aborted', () => {
    const aborted = () => story().vote(1, 'yes').vote(2, 'yes').decide(0, 'abort').decide(1, 'abort');
    expect(aborted().decide(2, 'abort').announce(0, 'commit').messages).toEqual([]);
    expect(aborted().announce(0, 'commit').messages).toHaveLength(1);
  });

  it('does not bind a read-only participant', () => {
    const reverses = (vote: string) => story().vote(1, vote).decide(1, 'commit').crash(1).decide(1, 'abort');
    expect(reverses('read-only').messages).toEqual([]);
    expect(reverses('yes').messages).toHaveLength(1);
  });

  it('does not take the result of an execution for a decision', () => {
    const run = story().emit('onSend', id(1), id(0), { type: 'Executed', transaction: 't', done: true });
    expect(run.decide(1, 'commit').messages).toEqual([]);
    expect(run.announce(1, 'abort').messages).toHaveLength(1);
  });
});

describe('none-uncertain (Bernstein, Hadzilacos & Goodman 1987, section 7.5)', () => {
  const write = (story: Story, node: number, record: string) =>
    story.emit('onAppend', id(node), 'log', 1, { record, transaction: 't' });
  const prepared = () => {
    const story = new Story(noneUncertain).begin();
    for (const node of [1, 2, 3]) write(story, node, 'prepared').vote(node, 'yes');
    for (const node of [1, 2]) write(story, node, 'pre-commit');
    return story;
  };

  it('is violated by a commit while a surviving participant is uncertain', () => {
    expect(prepared().decide(1, 'commit').messages).toEqual([
      'transaction t: n2 committed while n4, which voted yes and stayed up, was still uncertain.',
    ]);
  });

  it('holds if all are pre-committed, the uncertain participant crashed, or the outcome is abort', () => {
    expect(write(prepared(), 3, 'pre-commit').decide(1, 'commit').messages).toEqual([]);
    expect(prepared().crash(3).decide(1, 'commit').messages).toEqual([]);
    expect(prepared().decide(1, 'abort').messages).toEqual([]);
  });
});
