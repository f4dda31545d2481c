import { defineFault } from '../definition.ts';

export const clock = defineFault({
  verb: 'clock',
  noun: 'clock fault',
  about: 'The clock of a node, or of a client such as `c1`, jumps or drifts.',
  example: '{ at: 2s, clock: n1, jump: -500ms }',
  subject: 'target',
  namedClients: true,
  modifiers: {
    jump: { kind: 'durations', about: 'the wall clock jumps once by this amount', default: null, signed: true },
    drift: { kind: 'drift', about: 'the amount by which the clock runs fast while the fault lasts', default: null },
  },
  needs: 'one',
  drawn: { timed: 0.5, aimed: 1, entry: (_draws, { target }) => ({ clock: target, jump: '-500..500ms' }) },
  momentary: false,
  needsTime: true,
  momentaryWith: ['jump'],
  section: 'clocks',
  start({ hardware }, { nodes, entry, random }) {
    const { jump, drift } = entry.modifiers;
    for (const node of nodes) {
      if (jump !== undefined) hardware.jumpClock(node, jump.quantile(random()));
      if (drift !== undefined) hardware.driftClock(node, drift);
    }
  },
  end({ hardware }, { nodes, entry }) {
    const { drift } = entry.modifiers;
    for (const node of nodes) if (drift !== undefined) hardware.driftClock(node, -drift);
  },
});
