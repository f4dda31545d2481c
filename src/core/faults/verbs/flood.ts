import { defineFault } from '../definition.ts';
import { hitBy } from '../hit.ts';

/** Sends extra requests at a constant rate on behalf of the first client, which ignores the responses. */
export const flood = defineFault({
  verb: 'flood',
  about: 'Overloads a node with extra reads. The first client sends them, so faults on its links affect them too.',
  example: '{ at: 2s, flood: leader, rate: 2000/s, for: 1s }',
  subject: 'target',
  modifiers: { rate: { kind: 'rate', about: 'rate of extra requests', default: null, positive: true } },
  needs: 'one',
  degrades: true,
  momentary: false,
  needsTime: true,
  hit: (context, { subject }) => (context.hasExtraLoad ? hitBy(context, subject) : null),
  tick(simulation, { nodes, entry, id, extraLoad }, count) {
    const client = simulation.clients[0]!;
    for (const node of nodes) {
      simulation.inject(client, node, extraLoad!(id, count * nodes.length + nodes.indexOf(node) + 1));
    }
    return Math.max(1, Math.round(1_000_000 / entry.modifiers.rate!));
  },
});
