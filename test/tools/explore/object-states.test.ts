import { expect, it } from 'vitest';
import { ObjectStates } from '../../../src/core/models/object-states.ts';
import { Tally } from '../../../src/core/sim/tally.ts';
import { id } from '../../core/checkers/fake-world.ts';

it('restores a Tally that keeps counting', () => {
  const states = new ObjectStates({ isOrdered: true });
  const node = { votes: new Tally<string>() };
  node.votes.hear(id(0), 'yes');
  const [name, saved] = [states.nameOf([node]), states.save([node])];
  node.votes.hear(id(1), 'yes');
  states.restore([node], saved);
  expect(states.nameOf([node])).toBe(name);
  expect(node.votes.hear(id(2), 'yes')).toBe(2);
});

it.each([Map, Set])('compares and restores the fields of a subclass of $name', (Collection) => {
  const states = new ObjectStates({ isOrdered: true });
  class Counted extends (Collection as SetConstructor) {
    total = 1;
  }
  const node = { votes: new Counted() };
  const [name, saved] = [states.nameOf([node]), states.save([node])];
  node.votes.total = 2;
  expect(states.nameOf([node])).not.toBe(name);
  states.restore([node], saved);
  expect(node.votes.total).toBe(1);
  expect(states.nameOf([node])).toBe(name);
});
