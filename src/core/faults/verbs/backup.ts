import { defineFault } from '../definition.ts';

export const backup = defineFault({
  verb: 'backup',
  about: 'Copies the contents of a disk for a later `restore`, replacing any earlier copy.',
  example: '{ at: 2s, backup: all }',
  subject: 'target',
  modifiers: {},
  momentary: true,
  noWorseThan: () => null,
  start({ hardware }, { nodes }) {
    for (const node of nodes) hardware.backUp(node);
  },
});

export const restore = defineFault({
  verb: 'restore',
  noun: 'disk replacement',
  about:
    'The process crashes and its disk is reset to the latest `backup`, or emptied if there is no backup. The process restarts when the fault ends.',
  example: '{ at: 5s, restore: n2, for: 1s }',
  subject: 'target',
  modifiers: { empty: { kind: 'flag', about: 'empties the disk even if there is a backup', default: false } },
  momentary: false,
  disables: true,
  altersDisks: true,
  isLasting: () => true,
  start(simulation, { nodes, entry }) {
    const exchange = entry.modifiers.empty === true ? 'empty' : 'backup';
    for (const node of nodes) simulation.crashWithDisk(node, exchange);
  },
  end(simulation, { nodes }) {
    for (const node of nodes) simulation.restart(node);
  },
});
