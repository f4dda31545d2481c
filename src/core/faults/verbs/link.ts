import { defineFault } from '../definition.ts';

export const link = defineFault({
  verb: 'link',
  explored: 'always',
  noun: 'degraded link',
  about: 'Degrades links in one direction.',
  example: '{ at: 2s, link: { from: leader, to: { any: 1 } }, delay: 50..100ms, loss: 5%, for: 4s }',
  subject: 'link',
  clients: true,
  modifiers: {
    loss: { kind: 'share', about: 'fraction of messages that are lost', default: null },
    delay: { kind: 'durations', about: 'a delay that is added to the latency of each message', default: null },
    jitter: { kind: 'duration', about: 'an additional delay per message, drawn from 0 to this value', default: null },
    duplicate: { kind: 'share', about: 'fraction of messages that are duplicated', default: null },
    corrupt: {
      kind: 'share',
      about: 'fraction of messages that are corrupted; the receiver drops them',
      default: null,
    },
    reorder: {
      kind: 'share',
      about: 'fraction of messages that are delayed so that later ones arrive first',
      default: null,
    },
    rate: { kind: 'bandwidth', about: 'bandwidth of the link', default: null },
  },
  needs: 'some',
  drawn: {
    timed: 2,
    aimed: 0,
    entry: (draws) => ({
      link: { from: { any: 1 }, to: { any: 1 } },
      delay: `5..${Math.round(draws.logBetween(20, 300))}ms`,
      loss: '10%',
    }),
  },
  momentary: false,
  usually:
    '{ link: { from: { any: 1 }, to: { any: 1 } }, delay: 5..50ms, loss: 10%, every: 3s, for: 200ms..2s, max: 2 }',
  atWorst: () => [
    '{ link: { from: all-members, to: all-members }, delay: 0..100ms, loss: 10%, duplicate: 10%, every: 2s, for: 300ms..1500ms, max: 1 }',
  ],
  section: 'network',
  losesEverything: ({ loss, corrupt }) => loss === 1 || corrupt === 1,
  degrades: true,
  start(simulation, { cut, entry }) {
    for (const [from, to] of cut) simulation.degrade(from, to, entry.modifiers);
  },
  end(simulation, { cut, entry }) {
    for (const [from, to] of cut) simulation.restoreLink(from, to, entry.modifiers);
  },
});
