import { defineFault } from '../definition.ts';

export const heal = defineFault({
  verb: 'heal',
  explored: 'always',
  noun: 'healing of all faults',
  about: 'Ends all active faults, except `nemesis.network` and a `deploy` that stays.',
  example: '{ at: 6s, heal: all }',
  subject: 'all',
  modifiers: {},
  momentary: true,
  endsOthers: true,
  noWorseThan: () => null,
});
