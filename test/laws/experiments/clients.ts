import { expect } from 'vitest';
import { sized } from '../../size.ts';
import type { Experiment } from '../law.ts';
import { combinations, distinct, nodeNames, upTo } from '../model/collections.ts';
import type { Fields } from '../model/scenario.ts';
import type { TraceEvent } from '../model/trace.ts';
import { meshWith, type Recording, simulate } from '../simulate.ts';
import { attemptsOf, gapsOf, labelOf, sendsOf } from './readings.ts';
import { expectDistribution, expectEven, expectWeights, exponential, uniform } from './statistics.ts';

const SETTLE_US = sized(800_000, 4_000_000);
const ARRIVALS = ['closed', 'open'];
const rate = '400/s';

export const clientLaws: readonly Experiment[] = [
  {
    name: 'closed-client-keeps-its-rate',
    statement: 'A closed client starts operations at its rate, and never catches up after a delay.',
    test() {
      expect(distinct(gapsOf(invocationsOf({ rate: '40/s' })))).toEqual([25_000]);
      const paused = invocationsOf({ rate: '100/s' }, { faults: [{ at: '200ms', pause: 'all', for: '300ms' }] });
      const thinking = invocationsOf({ rate: '100/s', think: '1..20ms' });
      for (const invocations of [paused, thinking]) expect(Math.min(...gapsOf(invocations))).toBe(10_000);
    },
  },
  {
    name: 'open-arrivals-are-poisson',
    statement: 'An open client starts operations as a Poisson process, whether or not it gets responses.',
    test() {
      for (const answer of ['ok', 'never']) {
        const invocations = invocationsOf(
          { rate, arrivals: 'open', retry: { attempts: 2 } },
          { protocol: meshWith({ answer }) },
        );
        expectDistribution(gapsOf(invocations), exponential(2500), answer);
      }
    },
  },
  {
    name: 'think-follows-response',
    statement: 'A client waits for its think time between a response and the next operation.',
    test() {
      const run = runWith({ think: '1..5ms' });
      const [, ...later] = run.events('invoke');
      const waits = later.map(({ timeUs }, index) => timeUs - run.events('ok')[index]!.timeUs);
      expectDistribution(waits, uniform(1000, 5000));
    },
  },
  {
    name: 'mix-has-its-weights',
    statement: 'Operations occur in the proportions of `mix`.',
    test() {
      const mixes: [string, Record<string, number>][] = [
        ['register', { read: 3, write: 1 }],
        ['register', { read: 1, write: 2, cas: 4 }],
        ['register', { cas: 1 }],
        ['kv', { get: 1, put: 5, append: 2 }],
        ['counter', { increment: 9, read: 1 }],
      ];
      for (const [workload, mix] of mixes) {
        const operations = invocationsOf({ rate, workload, mix }).map(({ f }) => f);
        expectWeights(operations, mix, workload);
      }
    },
  },
  {
    name: 'keys-follow-zipf',
    statement: 'Key k is chosen with the weight 1/k^skew.',
    test() {
      const choices = [
        { count: 1, skew: 0 },
        { count: 4, skew: 0 },
        { count: 10, skew: 1 },
        { count: 5, skew: 2.5 },
      ];
      for (const [workload, keys] of combinations(['register', 'kv'], choices)) {
        const numbers = invocationsOf({ rate, workload, keys }).map(({ key }) => key.replace(/\D/g, ''));
        const weights = Object.fromEntries(upTo(keys.count).map((number) => [number, number ** -keys.skew]));
        expectWeights(numbers, weights, labelOf(workload, keys));
      }
    },
  },
  {
    name: 'settle-phase-limits-operations',
    statement:
      'In the settle phase, a client with `until: settle` starts nothing, and one with `finalReads` only reads.',
    test() {
      for (const arrivals of ARRIVALS) {
        const late = (fields: Fields) =>
          invocationsOf({ rate, arrivals, ...fields }).filter(({ timeUs }) => timeUs > SETTLE_US);
        expect(late({ until: 'settle' }), arrivals).toEqual([]);
        expect(distinct(late({ finalReads: true }).map(({ f }) => f)), arrivals).toEqual(['read']);
      }
    },
  },
  {
    name: 'phases-repeat',
    statement: 'Clients cycle through the whole mix, one key, only reads and no operations.',
    test() {
      const phases = { mixed: '100ms', oneKey: '100ms', readOnly: '100ms', idle: '100ms' };
      const phaseAt = (timeUs: number) => Object.keys(phases)[Math.floor(timeUs / 100_000) % 4];
      for (const arrivals of ARRIVALS) {
        const all = invocationsOf({ rate, arrivals, phases }).filter(({ timeUs }) => timeUs < SETTLE_US);
        const during = (phase: string) => all.filter(({ timeUs }) => phaseAt(timeUs) === phase);
        expect(distinct(during('mixed').map(({ key }) => key)), arrivals).toEqual(nodeNames(4, 'x'));
        expect(distinct(during('oneKey').map(({ key }) => key)), arrivals).toEqual(['x1']);
        expect(distinct(during('readOnly').map(({ f }) => f)), arrivals).toEqual(['read']);
        expect(during('idle'), arrivals).toEqual([]);
      }
    },
  },
  {
    name: 'ask-any-is-fair',
    statement: 'With `ask: any`, each allowed server is equally likely to get the first attempt.',
    test() {
      for (const arrivals of ARRIVALS) {
        expectEven(firstServersOf({ arrivals, ask: 'any' }), nodeNames(4), arrivals);
        expectEven(firstServersOf({ arrivals, ask: { any: ['n2', 'n4'] } }), ['n2', 'n4'], arrivals);
      }
    },
  },
  {
    name: 'ask-sticky-keeps-server',
    statement: 'A sticky client keeps its server for as long as that server responds.',
    test() {
      for (const arrivals of ARRIVALS) {
        expect(distinct(firstServersOf({ arrivals, ask: 'sticky' })), arrivals).toHaveLength(1);
      }
    },
  },
  {
    name: 'ask-nearest-follows-latency',
    statement: 'With `ask: nearest`, the first attempt goes to the server with the lowest latency.',
    test() {
      const networks = [
        { network: { latency: '5ms', links: [{ from: 'c1', to: 'n3', latency: '1ms' }] } },
        { network: { latency: '4..6ms', links: [{ to: 'n3', latency: '1..5ms' }] } },
        { network: { between: '9ms' }, regions: { east: ['n3', 'c1'], west: ['n1', 'n2', 'n4'] } },
      ];
      for (const [arrivals, fields] of combinations(ARRIVALS, networks)) {
        const servers = firstServersOf({ arrivals, ask: 'nearest', rate: '50/s' }, fields);
        expect(distinct(servers), labelOf(arrivals, fields)).toEqual(['n3']);
      }
    },
  },
  {
    name: 'ask-list-limits-retries',
    statement: 'A client with a list of servers also sends its retries and hedged requests only to them.',
    test() {
      for (const [arrivals, answer] of combinations(ARRIVALS, ['never', 'refuse'])) {
        for (const hedge of [undefined, '5ms']) {
          const clients = { rate: '20/s', arrivals, ask: ['n2', 'n4'], timeout: '10ms', hedge };
          const requests = sendsOf(runWith(clients, { protocol: meshWith({ answer }) }), 'Request');
          expect(distinct(requests.map(({ to }) => to)), labelOf(answer, clients)).toEqual(clients.ask);
        }
      }
    },
  },
];

function runWith(clients: Fields, fields?: Fields): Recording {
  return simulate({
    nodes: 4,
    clients: { count: 1, ...clients },
    run: { for: `${SETTLE_US}us`, settle: '100ms' },
    ...fields,
  });
}

function invocationsOf(clients: Fields, fields?: Fields): readonly TraceEvent[] {
  return runWith(clients, fields).events('invoke');
}

function firstServersOf(clients: Fields, fields?: Fields): string[] {
  return attemptsOf(runWith({ rate, ...clients }, fields)).map(([first]) => first!.to);
}
