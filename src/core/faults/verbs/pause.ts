import { defineFault } from '../definition.ts';

export const pause = defineFault({
  verb: 'pause',
  explored: 'pauses',
  about:
    'The process freezes, as in a long garbage collection or after SIGSTOP. Time passes and incoming messages queue up.',
  example: '{ at: 2s, pause: leader, for: 800ms }',
  subject: 'target',
  modifiers: {},
  drawn: { timed: 2, aimed: 2, entry: (_draws, { target }) => ({ pause: target }) },
  momentary: false,
  usually: '{ pause: any, every: 4s, for: 100ms..1s, keep: majority }',
  disables: true,
  needsTime: true,
  start(simulation, { nodes }) {
    for (const node of nodes) simulation.pause(node);
  },
  end(simulation, { nodes }) {
    for (const node of nodes) simulation.resume(node);
  },
});
