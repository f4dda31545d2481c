import { expect, it } from 'vitest';
import { noHolesApplied } from '../../../../src/protocols/consensus/multi-paxos/properties/no-holes-applied.ts';
import { id, Trial } from '../../../core/checkers/fake-world.ts';

const applies = (trial: Trial, node: number, index: number, sequence = index) =>
  trial.tell('onApply', id(node), { index, session: 3, sequence, duplicate: false });

it('is violated by a skipped slot', () => {
  const trial = new Trial(noHolesApplied);
  applies(trial, 0, 1);
  applies(trial.when(10), 0, 3);
  expect(trial.evidence).toEqual([['n1 at 0', 'n1 at 10']]);
  expect(trial.messages).toEqual(['n1 applied slot 3 directly after slot 1, skipping slot 2.']);
});

it('is violated if two replicas apply different commands in one slot', () => {
  const trial = new Trial(noHolesApplied);
  applies(trial, 0, 1);
  applies(trial, 1, 1, 9);
  expect(trial.messages).toEqual([
    'in slot 1, n1 applied command 1 of session 3, but n2 applied command 9 of session 3.',
  ]);
});

it('holds for lagging replicas, after a restart, and after a snapshot', () => {
  const trial = new Trial(noHolesApplied);
  for (const slot of [1, 2, 3]) applies(trial, 0, slot);
  applies(trial, 1, 1);
  trial.tell('onCrash', id(0), { lostWrites: 0 });
  applies(trial, 0, 1);
  trial.tell('onRestore', id(2), { index: 2 });
  applies(trial, 2, 3);
  expect(trial.messages).toEqual([]);
});

it('tells apart the commands of two sessions with the same sequence number', () => {
  const second = (session: number) =>
    applies(new Trial(noHolesApplied), 0, 1).tell('onApply', id(1), {
      index: 1,
      session,
      sequence: 1,
      duplicate: false,
    });
  expect(second(3).messages).toEqual([]);
  expect(second(4).messages).toHaveLength(1);
});
