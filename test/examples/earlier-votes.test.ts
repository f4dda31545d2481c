import { expect, it } from 'vitest';
import { example, outcomesOf } from './example.ts';

const SECOND_BALLOT = 'fire n2 Propose, flush except Accept, drop, crash n3';
const afterFirstBallot = (held: string) => ({
  steps: [`fire n1 Propose, flush n1 n2 except ${held}, drop, crash n1`, SECOND_BALLOT],
});
const forgotten = (n1: object) => ({
  given: { n1: { ...n1, down: true }, n2: { accepted: 'X in 1' }, n3: { proposes: 'Y' } },
  steps: ['forget n2 promised accepted'],
});

it.each([
  ['a majority voted, and one vote was replaced', afterFirstBallot('Accepted'), ['value-1']],
  ['a minority voted in each ballot', afterFirstBallot('Accept'), []],
  ['a majority voted, and one vote was forgotten', forgotten({ accepted: 'X in 1' }), ['X', 'Y']],
  ['the only vote was forgotten', forgotten({}), ['Y']],
])('a value is chosen once a majority has ever voted for it: %s', (_, fields, outcomes) => {
  expect(outcomesOf(example({ protocol: 'paxos', ...fields }))).toEqual(outcomes);
});
