import { describe, expect, it } from 'vitest';
import { withoutPause } from '../../../src/core/runner/turns.ts';
import { Exploration } from '../../../src/tools/explore/exploration.ts';
import type { Question } from '../../../src/tools/explore/search/search-goal.ts';
import { scenariosOf } from '../../core/runner/scenario-of.ts';
import { sampled, sized } from '../../size.ts';
import { byDeviations, bySteps } from './explore.ts';
import { fragile } from './fragile.ts';

function explore(text: string, question: Question) {
  const exploration = new Exploration(scenariosOf(`scenario: test\n${text}`, fragile)[0]!, question);
  withoutPause(exploration.run());
  return exploration;
}

/** Two messages, each delivered at most once. */
const calm = { crashes: 0, pauses: 0, duplicates: 0, retries: 0, tornWrites: false, timers: 2 };

describe('budgets', () => {
  it.each([
    ['duplicates', { duplicates: 1 }, 'never-broken'],
    ['duplicates', { duplicates: 'any' }, 'never-broken'],
    ['order', {}, 'never-broken'],
    ['losses', {}, 'never-broken'],
    ['pauses', { pauses: 1 }, 'never-broken'],
    ['torn', { crashes: 1, tornWrites: true }, 'never-broken'],
    ['exceptions', {}, 'exception'],
  ])('break a protocol whose weakness is %s, with %j, and no other', (weakness, budget, property) => {
    const found = (weak: string, given: object, question: Question) => {
      const explored = explore(
        `protocol: { use: ./test.js, weakness: ${weak} }\nexplore: ${JSON.stringify({ ...calm, ...given })}`,
        question,
      );
      const { coverage } = explored;
      expect(coverage.isComplete).toBe(explored.result().found === null);
      return explored.result().found?.finding.property;
    };
    for (const question of [byDeviations, bySteps]) expect(found(weakness, budget, question)).toBe(property);
    for (const question of sized([bySteps], [byDeviations, bySteps]))
      expect(found('none', budget, question)).toBeUndefined();
    // Every budget allows reordering, and until a late message arrives it looks lost.
    const isFree = ['order', 'losses', 'exceptions'].includes(weakness);
    if (!isFree) expect(found(weakness, {}, bySteps)).toBeUndefined();
  });
});

it('starts with smaller budgets and reports their coverage', () => {
  const text = 'scenario: test\nprotocol: { use: ./test.js }\nexplore: { timers: 3 }';
  const exploration = new Exploration(scenariosOf(text, fragile)[0]!, byDeviations);
  for (const _ of exploration.run()) if (exploration.coverage.part?.isComplete) break;
  const part = { runs: 'each timer fires at most once across all nodes', isComplete: true };
  expect(exploration.coverage).toMatchObject({ covered: -1, isComplete: false, part });
});

describe('a goal', () => {
  it('is reached in few steps', () => {
    const text = 'protocol: raft\nnodes: 3\ndisk: { sync: 0 }\nexplore: { commands: [], timers: { Election: 2 } }';
    const found = explore(text, { ...bySteps, goal: 'two-leaders' }).result().found!;
    expect(found.finding.property).toBe('two-leaders');
    const leaders = Object.values(found.played.statuses).filter((status) => status?.['role'] === 'leader');
    expect(leaders.length).toBe(2);
  });

  const changes = [
    ['configuration-appended', '{ add: n4 }'],
    ['leader-removed', '{ remove: n1 }'],
  ];
  it.each(sampled(changes, 2))('%s is reached with the membership change %s', (goal, change) => {
    const text = `protocol: raft\nnodes: 3\ndisk: { sync: 0 }\nexplore: { commands: [], timers: { Election: 1 }, changes: [${change}] }`;
    const { finding, schedule } = explore(text, { ...bySteps, goal }).result().found!;
    expect(finding.property).toBe(goal);
    expect(schedule.steps).toContainEqual(expect.objectContaining({ deliver: 'Reconfigure' }));
  });
});
