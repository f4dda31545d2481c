import { defineFault } from '../definition.ts';
import { pause } from './pause.ts';

export const slow = defineFault({
  verb: 'slow',
  explored: 'always',
  noun: 'slowness',
  about: 'A node takes longer to work and to sync its disk. Its clock and links are unaffected.',
  example: '{ at: 2s, slow: leader, by: 10x, for: 4s }',
  subject: 'target',
  modifiers: {
    by: { kind: 'factor', about: 'slowdown factor for work and syncs that start while the fault lasts', default: null },
  },
  needs: 'one',
  momentary: false,
  degrades: true,
  /** A protocol that tolerates a pause also tolerates a slow node. */
  noWorseThan: () => pause.verb,
  start({ hardware }, { nodes, entry }) {
    for (const node of nodes) hardware.slowNode(node, entry.modifiers.by!);
  },
  end({ hardware }, { nodes, entry }) {
    for (const node of nodes) hardware.endSlowNode(node, entry.modifiers.by!);
  },
});
