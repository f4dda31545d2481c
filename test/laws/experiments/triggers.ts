import { expect } from 'vitest';
import { sampled } from '../../size.ts';
import { PLAIN } from '../grid/settings.ts';
import type { Experiment } from '../law.ts';
import { combinations, distinct } from '../model/collections.ts';
import { amount } from '../model/quantities.ts';
import type { Fields } from '../model/scenario.ts';
import type { TraceEvent } from '../model/trace.ts';
import { TICK_US } from '../probes/constants.ts';
import { meshWith, type Recording, simulate } from '../simulate.ts';
import { eventsOn, labelOf, startsOf, timesOf } from './readings.ts';

type Filter = readonly [written: Fields, matches: (event: TraceEvent) => boolean];

const SETTLE_US = 200_000;
const PINGING = { protocol: meshWith({ beat: '10ms' }), run: { for: `${SETTLE_US}us`, settle: '50ms' } };
const LINK = { from: 'n1', to: 'n2' };
const ARRIVAL = { deliver: 'Ping', ...LINK };

const NETWORKS = [{}, { loss: '30%' }, { duplicate: '30%' }, { fifo: true }];
const COUNTS = [{ nth: 9 }, { every: true }, { nth: 9, delay: '7ms' }, { every: true, delay: '25ms' }];

/** The leader is n2. */
const MESSAGE_FILTERS: readonly Filter[] = [
  [{}, () => true],
  [{ from: 'n1' }, ({ from }) => from === 'n1'],
  [{ to: 'leader' }, ({ to }) => to === 'n2'],
  [{ from: 'follower' }, ({ from }) => from !== 'n2'],
  [{ from: { all: 'follower' }, to: ['n1', 'leader'] }, ({ from, to }) => from !== 'n2' && to !== 'n3'],
  [{ where: { odd: false } }, ({ message }) => !message.odd],
];

const PROBE_EVENTS: readonly Filter[] = [
  [{ observe: 'probe:tick', node: 'n2' }, ({ kind, node }) => kind === 'probe:tick' && node === 'n2'],
  [{ mark: 'alarm' }, ({ kind }) => kind === 'probe:alarm'],
  [{ write: 'log' }, ({ kind }) => kind === 'append'],
  [{ durable: 'log' }, ({ kind }) => kind === 'durable'],
];

const RAFT_EVENTS: readonly Filter[] = [
  [{ observe: 'leader' }, ({ role }) => role === 'leader'],
  [{ observe: 'vote' }, ({ kind }) => kind === 'vote'],
  [{ observe: 'restart' }, ({ kind }) => kind === 'restart'],
  [{ write: 'votedFor' }, ({ kind, name }) => kind === 'cell' && name === 'votedFor'],
];

// `backup` changes nothing, so the trace of a run shows which events should have triggered it.
export const triggerLaws: readonly Experiment[] = [
  {
    name: 'fires-at-matching-messages',
    statement: 'A trigger fires after its delay at the nth matching message, or at every one.',
    covers: [
      'faults.when',
      ...['send', 'sent', 'deliver', 'from', 'to', 'where', 'nth', 'every', 'delay'].map((field) => `when.${field}`),
    ],
    test() {
      const cases = combinations(
        combinations(NETWORKS, ['send', 'sent', 'deliver']),
        combinations(MESSAGE_FILTERS, COUNTS),
      );
      for (const [[network, event], [[filter, matches], count]] of sampled(cases, 5)) {
        const when = { [event]: 'Ping', ...filter, ...count };
        const run = simulate({ ...PINGING, network, faults: [{ when, backup: 'receiver' }] });
        const matching = run.events(event === 'deliver' ? 'deliver' : 'send').filter(matches);
        const chosen = count.nth === undefined ? matching : [matching[count.nth - 1]!];
        const due = chosen.map(({ timeUs, to }) => ({ timeUs: timeUs + amount(count.delay), node: to }));
        const expected = due.filter(({ timeUs }) => timeUs < SETTLE_US).map(placeOf);
        expect(firingsOf(run).sort(), labelOf(network, when)).toEqual(expected.sort());
      }
    },
  },
  {
    name: 'fires-at-matching-events',
    statement: 'A trigger fires on the node of the nth matching observation, mark, writing handler or sync.',
    covers: ['when.observe', 'when.mark', 'when.write', 'when.durable', 'when.node'],
    test() {
      const restarts = [{ at: '400ms', repeatEvery: '500ms', restart: 'leader' }];
      const raft = { protocol: 'raft', faults: restarts, run: { for: '2s', settle: '1ms' } };
      const cases = [...combinations([PLAIN], PROBE_EVENTS), ...combinations([raft], RAFT_EVENTS)];
      for (const [[scenario, [event, matches]], nth] of combinations(cases, [1, 3])) {
        const faults = [{ when: { ...event, nth }, backup: 'sender' }, ...(scenario.faults ?? [])];
        const run = simulate({ ...scenario, faults });
        const places = [...new Set(run.trace.filter(matches).map(placeOf))];
        expect(firingsOf(run), labelOf(event, nth)).toEqual([places[nth - 1]]);
      }
    },
  },
  {
    name: 'send-precedes-sent',
    statement: 'A crash at `send` prevents the matched message, and a crash at `sent` only the later ones.',
    covers: ['when.send', 'when.sent'],
    test() {
      for (const [event, receivers] of Object.entries({ send: [], sent: ['n2'] })) {
        const faults = [{ when: { [event]: 'Ping', ...LINK, nth: 3 }, crash: 'sender', for: 'forever' }];
        const deliveries = simulate({ ...PINGING, faults }).events('deliver');
        const third = deliveries.filter(({ from, message }) => from === 'n1' && message.n === 3);
        expect(
          third.map(({ to }) => to),
          event,
        ).toEqual(receivers);
      }
    },
  },
  {
    name: 'unsynced-needs-pending-write',
    statement: '`unsynced` matches only a message whose sender has a write that is not durable.',
    covers: ['when.unsynced'],
    test() {
      const faults = [{ when: { send: 'Beat', ...LINK, unsynced: true }, backup: 'sender' }];
      // The probe's first unforced write follows the beats of its second tick.
      expect(timesOf(simulate({ ...PLAIN, faults }).faults)).toEqual([3 * TICK_US]);
    },
  },
  {
    name: 'uptime-counts-from-start',
    statement: "`uptime` counts from the start of the node's process, not from the start of the run.",
    covers: ['when.uptime'],
    test() {
      const late = { protocol: meshWith({ leaders: 'late' }), run: { for: '500ms', settle: '1ms', start: '200ms' } };
      const faultsWith = (uptime: string) =>
        simulate({ ...late, faults: [{ when: { observe: 'leader', uptime }, backup: 'n1' }] }).faults;
      expect(faultsWith('49ms')).toHaveLength(1);
      expect(faultsWith('51ms')).toHaveLength(0);
    },
  },
  {
    name: 'one-event-per-message',
    statement: 'A message matches `deliver` once, however often a pause or a delay makes it wait.',
    test() {
      const counter = { when: { ...ARRIVAL, every: true }, backup: 'n3' };
      const others = [
        ...['pause', 'crash', 'isolate'].map((verb) => ({ at: '25ms', [verb]: 'n2', for: '40ms' })),
        { when: { ...ARRIVAL, nth: 3 }, pause: 'n2', for: '40ms' },
        { when: { ...ARRIVAL, nth: 3 }, message: { delay: '15ms' } },
        { when: { ...ARRIVAL, every: true }, message: { delay: '3ms' } },
      ];
      for (const faults of others.flatMap((other) => [
        [counter, other],
        [other, counter],
      ])) {
        const run = simulate({ ...PINGING, faults });
        const handled = eventsOn(run, 'deliver', 'n1>n2').filter(({ timeUs }) => timeUs < SETTLE_US);
        expect(startsOf(run, faults.indexOf(counter)), labelOf(faults)).toHaveLength(handled.length);
      }
    },
  },
  {
    name: 'entries-count-separately',
    statement: 'Each entry counts every matching message, including one that another entry drops.',
    test() {
      for (const [event, numbers] of combinations(
        ['send', 'deliver'],
        [
          [2, 3],
          [3, 2],
          [2, 3, 4],
          [5, 2],
        ],
      )) {
        const faults = numbers.map((nth) => ({ when: { [event]: 'Ping', ...LINK, nth }, message: 'drop' }));
        const drops = simulate({ ...PINGING, faults }).events('drop');
        expect(
          drops.map(({ message }) => message.n),
          labelOf(faults),
        ).toEqual(distinct(numbers));
      }
    },
  },
  {
    name: 'copy-triggers-nothing',
    statement: 'The copy that `message: duplicate` makes is not duplicated again.',
    covers: ['message'],
    test() {
      for (const event of ['send', 'deliver']) {
        const faults = [{ when: { [event]: 'Ping', ...LINK, every: true }, message: 'duplicate' }];
        expect(arrivalsOfPing(5, faults), event).toHaveLength(2);
      }
    },
  },
  {
    name: 'hold-ends-at-settle',
    statement:
      'If its receiver stays in one role and epoch, a held message arrives once, when the settle phase begins.',
    covers: ['message'],
    test() {
      const hold = { when: { ...ARRIVAL, nth: 2 }, message: 'hold' };
      for (const other of [{ restart: 'n3' }, { crash: 'n2', for: '20ms' }, { crash: 'n2' }, { isolate: 'n2' }]) {
        expect(arrivalsOfPing(2, [hold, { at: '50ms', ...other }]), labelOf(other)).toEqual([SETTLE_US]);
      }
    },
  },
];

function placeOf({ timeUs, node }: Pick<TraceEvent, 'timeUs' | 'node'>): string {
  return `${node} at ${timeUs}`;
}

function firingsOf(run: Recording): string[] {
  return startsOf(run, 0).map(({ timeUs, nodes }) => placeOf({ timeUs, node: nodes.join() }));
}

function arrivalsOfPing(number: number, faults: readonly Fields[]): number[] {
  const deliveries = eventsOn(simulate({ ...PINGING, faults }), 'deliver', 'n1>n2');
  return timesOf(deliveries.filter(({ message }) => message.n === number));
}
