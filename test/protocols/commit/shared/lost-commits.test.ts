import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../../src/core/runner/run.ts';
import { Sweep } from '../../../../src/core/runner/sweep/sweep.ts';
import { LostCommits } from '../../../../src/protocols/commit/shared/properties/lost-commits.ts';
import { FakeWorld, id } from '../../../core/checkers/fake-world.ts';
import { scenariosOf } from '../../../core/runner/scenario-of.ts';

function sweepOf(protocol: string, rest: string, mix = 'transfer: 1') {
  const [scenario] = scenariosOf(`scenario: test
protocol: ${protocol}
nodes: { coordinator: 1, participant: 2 }
clients: { count: 1, rate: 5/s, mix: { ${mix} } }
disk: { sync: 10ms }
run: { for: 2s }
expect: { always: [conservation], eventually: [] }
${rest}`);
  const { result } = runSeed(scenario!, 1);
  const sweep = new Sweep(scenario!, { seedsArePartial: false });
  sweep.add(result);
  const conservation = sweep.finish().expectations.find(({ name }) => name === 'conservation')!;
  return { lost: result.metrics['lost-writes']![0]!.value, succeeded: result.operations.ok, conservation };
}

const TWO_PHASE = '{ use: two-phase-commit, cooperative: false }';
const crashAfterVote = (lasts: string) => `faults: [{ when: { sent: Vote }, crash: sender, for: ${lasts} }]`;

describe('lost-writes of a commit protocol', () => {
  it('counts a transaction that one participant has lost, although the coordinator has committed it', () => {
    expect(sweepOf(TWO_PHASE, `bug: yes-not-forced\n${crashAfterVote('500ms')}`).lost).toBe(1);
  });

  it.each([
    [TWO_PHASE, '500ms'],
    [TWO_PHASE, 'forever'],
    ['three-phase-commit', '500ms'],
  ])('does not count writes that are in the log of a participant (%s, down for %s)', (protocol, lasts) => {
    const { lost, succeeded } = sweepOf(protocol, crashAfterVote(lasts));
    expect(succeeded).toBeGreaterThan(0);
    expect(lost).toBe(0);
  });

  /** Counts the losses of one acknowledged transaction, which asked a participant with this log for these changes. */
  function lostWith(changes: object, ...records: readonly object[]): number {
    const world = new FakeWorld();
    const losses = new LostCommits(world);
    const request = { transaction: 't', session: 0, sequence: 1 };
    const execute = { type: 'Execute', ...request, changes };
    losses.onSend(id(0), id(1), execute);
    for (const record of records)
      world
        .diskOf(id(1))
        .log('log')
        .append({ ...request, ...record });
    return losses.countLost([{ process: 0, sequence: 1 }]);
  }

  it('counts writes that a participant has prepared and then aborted', () => {
    const prepared = { record: 'prepared', writes: { a: 1 } };
    expect(lostWith({ a: 1 }, prepared, { record: 'commit' })).toBe(0);
    expect(lostWith({ a: 1 }, prepared, { record: 'abort' })).toBe(1);
  });

  it('needs no record from a participant that only read', () => {
    expect(lostWith({})).toBe(0);
    expect(lostWith({ a: 1 })).toBe(1);
  });
});

describe('conservation', () => {
  it('does not pass if no client has read the balances', () => {
    expect(sweepOf(TWO_PHASE, '').conservation).toMatchObject({ verdict: 'inconclusive', examined: { operations: 0 } });
    expect(sweepOf(TWO_PHASE, '', 'transfer: 1, read: 1').conservation.verdict).toBe('pass');
  });
});
