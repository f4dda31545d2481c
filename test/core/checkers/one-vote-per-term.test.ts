import { expect, it } from 'vitest';
import { oneVotePerTerm } from '../../../src/core/checkers/one-vote-per-term.ts';
import { id, Trial } from './fake-world.ts';

it('is violated only by a server that votes for two candidates in one term', () => {
  const votes = (voter: number, epoch: number, candidate: number) =>
    new Trial(oneVotePerTerm)
      .tell('onVote', id(0), { epoch: 1, candidate: id(1) })
      .when(1000)
      .tell('onVote', id(voter), { epoch, candidate: id(candidate) });
  expect(votes(0, 1, 2)).toMatchObject({ violations: [{ nodes: [0] }], evidence: [['n1 at 0', 'n1 at 1000']] });
  expect(votes(0, 1, 1).violations).toEqual([]);
  expect(votes(0, 2, 2).violations).toEqual([]);
  expect(votes(2, 1, 2).violations).toEqual([]);
});
