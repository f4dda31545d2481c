import { describe, expect, it } from 'vitest';
import { exactlyOnce } from '../../../src/core/checkers/exactly-once.ts';
import { stateMachineSafety } from '../../../src/core/checkers/state-machine-safety.ts';
import { EXTRA_LOAD_SESSIONS } from '../../../src/core/models/extra-load.ts';
import { register } from '../../../src/core/models/register.ts';
import { FakeWorld, id, Trial } from './fake-world.ts';

const applied = (index: number, sequence: number, { session = 0, duplicate = false } = {}) => ({
  index,
  session,
  sequence,
  duplicate,
});

const asked = (sequence: number, process = 0) => ({ process, sequence, f: 'write', key: 'x1', value: sequence });

describe('exactly-once', () => {
  const trial = () => new Trial(exactlyOnce).tell('onInvoke', id(3), asked(1));

  it('holds if every replica and incarnation applies a command at the same index', () => {
    const run = trial();
    for (const node of [0, 1, 2, 0]) run.tell('onApply', id(node), applied(1, 1));
    expect(run.messages).toEqual([]);
  });

  it('is violated by a command that takes effect at two indexes, on any replica', () => {
    const run = trial().tell('onApply', id(0), applied(1, 1)).tell('onApply', id(1), applied(2, 1));
    expect(run.messages).toEqual(['command 1 of session 0 took effect at index 1 and again at index 2, on n2.']);
  });

  it('holds if the second copy is recognized as a duplicate', () => {
    const run = trial()
      .tell('onApply', id(0), applied(1, 1))
      .tell('onApply', id(0), applied(2, 1, { duplicate: true }));
    expect(run.messages).toEqual([]);
  });

  it('is violated if one replica recognizes the duplicate but another later applies it', () => {
    const run = trial()
      .tell('onApply', id(0), applied(1, 1))
      .tell('onApply', id(0), applied(2, 1, { duplicate: true }))
      .tell('onApply', id(1), applied(1, 1))
      .tell('onApply', id(1), applied(2, 1));
    expect(run.messages).toEqual(['command 1 of session 0 took effect at index 1 and again at index 2, on n2.']);
  });

  it('ignores an application lost in a crash, if its index is reused or the command is applied at an earlier one', () => {
    const run = trial().tell('onInvoke', id(3), asked(2));
    for (const [index, sequence] of [
      [1, 1],
      [1, 2],
      [2, 1],
    ] as const)
      run.tell('onApply', id(0), applied(index, sequence));
    expect(run.messages).toEqual([]);
    const early = trial().tell('onApply', id(0), applied(2, 1)).tell('onApply', id(0), applied(1, 1));
    expect(early.messages).toEqual([]);
    expect(early.tell('onApply', id(0), applied(2, 1)).messages).toHaveLength(1);
  });

  it('is violated by a command that no client submitted, in a known or unknown session', () => {
    expect(trial().tell('onApply', id(0), applied(1, 2)).messages[0]).toContain('although no client submitted it');
    const stranger = trial().tell('onApply', id(0), applied(1, 1, { session: 9 }));
    expect(stranger.messages[0]).toContain('command 1 of session 9 took effect although no client submitted it');
  });

  it('ignores internal entries', () => {
    const run = trial();
    for (const index of [1, 2, 3]) run.tell('onApply', id(0), applied(index, 0, { session: -1 }));
    expect(run.messages).toEqual([]);
  });

  it('ignores the commands of a flood, which no client reports', () => {
    const applies = (session: number) => trial().tell('onApply', id(0), applied(1, 1, { session }));
    expect(applies(EXTRA_LOAD_SESSIONS)).toMatchObject({ messages: [], hasCompared: false });
    expect(applies(EXTRA_LOAD_SESSIONS - 1)).toMatchObject({ violations: [{ nodes: [0] }], hasCompared: true });
  });

  it.each([
    ['its effect', 1, 0],
    ['only a skipped duplicate', 2, 1],
  ])('judges the retry of a command after a crash has undone %s', (_, lostIndex, violations) => {
    const run = trial().tell('onInvoke', id(4), asked(1, 5));
    run.tell('onApply', id(0), applied(1, 1, { session: 5 }));
    run.tell('onApply', id(0), applied(2, 1, { session: 5, duplicate: true }));
    run.tell('onApply', id(0), applied(lostIndex, 1));
    expect(run.tell('onApply', id(0), applied(3, 1, { session: 5 })).messages).toHaveLength(violations);
  });

  it('remembers the effect of a command that another replica skips at the same index', () => {
    const run = trial().tell('onApply', id(0), applied(1, 1));
    run.tell('onApply', id(1), applied(1, 1, { duplicate: true }));
    expect(run.tell('onApply', id(1), applied(2, 1)).messages).toHaveLength(1);
  });

  it('is violated by a replica that applies both copies of a command, although another skipped the first', () => {
    const run = trial()
      .tell('onApply', id(0), applied(1, 1, { duplicate: true }))
      .tell('onApply', id(0), applied(2, 1));
    expect(run.tell('onApply', id(1), applied(1, 1)).messages).toEqual([]);
    expect(run.tell('onApply', id(1), applied(2, 1)).messages).toHaveLength(1);
  });

  it('holds if a second replica applies a command at the index to which a crash has moved it', () => {
    const run = trial().tell('onApply', id(0), applied(2, 1)).tell('onApply', id(0), applied(1, 1));
    expect(run.tell('onApply', id(1), applied(1, 1)).messages).toEqual([]);
  });

  it('is not checked if an update completes although no server reports what it applies', () => {
    const completes = (f: string) =>
      new Trial(exactlyOnce, new FakeWorld(), register)
        .tell('onInvoke', id(3), asked(1))
        .tell('onInvoke', id(3), { ...asked(2), f })
        .tell('onOk', id(3), asked(2));
    const outcomeOf = (run: Trial) => ({
      notices: run.tell('onEnd').leftOut.length,
      examined: exactlyOnce.subject!.count!([], run.listeners.at(-1)!),
    });
    expect(outcomeOf(completes('write'))).toEqual({ notices: 1, examined: 0 });
    expect(outcomeOf(completes('read'))).toEqual({ notices: 0, examined: 2 });
    expect(outcomeOf(completes('write').tell('onApply', id(0), applied(1, 2)))).toEqual({ notices: 0, examined: 3 });
  });

  it('tracks sessions separately', () => {
    const run = trial().tell('onInvoke', id(4), asked(1, 1));
    run.tell('onApply', id(0), applied(1, 1)).tell('onApply', id(0), applied(2, 1, { session: 1 }));
    expect(run.messages).toEqual([]);
  });
});

describe('state-machine-safety', () => {
  it('holds if all servers apply the same command at an index, in any order and again after a restart', () => {
    const run = new Trial(stateMachineSafety);
    for (const [node, index] of [
      [0, 1],
      [0, 2],
      [1, 1],
      [1, 2],
      [0, 1],
    ] as const) {
      run.tell('onApply', id(node), applied(index, index));
    }
    expect(run.messages).toEqual([]);
  });

  it('is violated by two different commands at an index, on any servers', () => {
    const run = new Trial(stateMachineSafety);
    run.tell('onApply', id(0), applied(3, 1)).tell('onApply', id(2), applied(3, 1, { session: -1 }));
    expect(run.messages).toEqual(['at index 3, n1 applied command 1 of session 0, but n3 applied a no-op.']);
    expect(run.violations[0]!.nodes).toEqual([0, 2]);
  });

  it('is violated by a server that applies a different command after a restart', () => {
    const run = new Trial(stateMachineSafety);
    run.tell('onApply', id(0), applied(3, 1)).tell('onApply', id(0), applied(3, 2));
    expect(run.messages).toHaveLength(1);
  });

  it('tells apart the commands of two sessions with the same sequence number', () => {
    const run = new Trial(stateMachineSafety).tell('onApply', id(1), applied(1, 3, { session: 2 }));
    expect(run.tell('onApply', id(2), applied(1, 3, { session: 4 })).messages).toEqual([
      'at index 1, n2 applied command 3 of session 2, but n3 applied command 3 of session 4.',
    ]);
  });

  it('compares a command that is not text by its contents', () => {
    const adding = (member: number) => ({ ...applied(1, 0), command: { add: new Set([member]) } as never });
    const trialWith = (member: number) =>
      new Trial(stateMachineSafety).tell('onApply', id(0), adding(1)).tell('onApply', id(1), adding(member));
    expect(trialWith(1).messages).toEqual([]);
    expect(trialWith(2).messages).toHaveLength(1);
  });

  it('compares the commands of programs by their content', () => {
    const applies = (index: number, command: string) =>
      new Trial(stateMachineSafety)
        .tell('onApply', id(0), { ...applied(1, 0), command: '"a"' })
        .tell('onApply', id(1), { ...applied(index, 0), command });
    expect(applies(1, '"a"')).toMatchObject({ messages: [], hasCompared: true });
    expect(applies(2, '"b"')).toMatchObject({ messages: [], hasCompared: false });
    expect(applies(1, '"b"').messages).toEqual(['at index 1, n1 applied "a", but n2 applied "b".']);
  });

  it.each([false, true])('is exercised only once an index is applied twice (duplicate: %s)', (duplicate) => {
    const run = new Trial(stateMachineSafety).tell('onApply', id(0), applied(1, 1, { duplicate }));
    expect(run.hasCompared).toBe(false);
    expect(run.tell('onApply', id(1), applied(1, 1, { duplicate })).hasCompared).toBe(true);
  });

  it('accepts a skipped duplicate, because it is the same command at its index', () => {
    const run = new Trial(stateMachineSafety);
    run.tell('onApply', id(0), applied(4, 1, { duplicate: true })).tell('onApply', id(1), applied(4, 1));
    expect(run.messages).toEqual([]);
  });
});
