import { expect, it } from 'vitest';
import { checkpointsAgree } from '../../../../src/protocols/byzantine/pbft/properties/checkpoints-agree.ts';
import { oneOrderPrepared } from '../../../../src/protocols/byzantine/pbft/properties/one-order-prepared.ts';
import { id, Trial } from '../../../core/checkers/fake-world.ts';

it('checkpoints-agree is violated only by two states at one sequence number', () => {
  const second = (number: number, digest: number) =>
    new Trial(checkpointsAgree)
      .tell('onCell', id(0), 'checkpoint', { number: 10, digest: 1 })
      .tell('onCell', id(1), 'checkpoint', { number, digest });
  expect(second(10, 2).violations).toMatchObject([{ nodes: [0, 1] }]);
  expect(second(10, 1).violations).toEqual([]);
  expect(second(20, 2).violations).toEqual([]);
});

it('one-order-prepared is violated only by two requests with one sequence number in one view', () => {
  const certificate = (view: number, digest: string) => ({ proposal: { statement: { content: { view, digest } } } });
  const second = (number: number, view: number, digest: string) =>
    new Trial(oneOrderPrepared)
      .tell('onMap', id(0), 'prepared', 1, certificate(1, 'a'))
      .tell('onMap', id(1), 'prepared', number, certificate(view, digest));
  expect(second(1, 1, 'b').violations).toMatchObject([{ nodes: [0, 1] }]);
  expect(second(1, 1, 'a').violations).toEqual([]);
  expect(second(1, 2, 'b').violations).toEqual([]);
  expect(second(2, 1, 'b').violations).toEqual([]);
});
