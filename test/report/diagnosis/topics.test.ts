import { expect, it } from 'vitest';
import { Topics } from '../../../src/report/diagnosis/topics.ts';

const message = 'n1 lost entry 7';
const coveredBy = (topics: Topics) =>
  [7, 8].filter((index) => topics.cover({ timeUs: 0, kind: 'apply', node: 'n1', index }));

it('ignores the wording of a violation that states its topics', () => {
  expect(coveredBy(new Topics({ message, topics: { indexes: [8] } }))).toEqual([8]);
});

it("guesses the topics of a user's message", () => {
  expect(coveredBy(new Topics({ message }))).toEqual([7]);
});
