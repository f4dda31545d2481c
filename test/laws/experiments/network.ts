import { expect } from 'vitest';
import { sampled, sized } from '../../size.ts';
import type { Experiment } from '../law.ts';
import { combinations, groupBy } from '../model/collections.ts';
import { linkName } from '../model/link-names.ts';
import { amount } from '../model/quantities.ts';
import type { Fields, LinkEnds } from '../model/scenario.ts';
import { meshWith, type Recording, simulate, sweep } from '../simulate.ts';
import { DISTRIBUTIONS } from './distributions.ts';
import { labelOf } from './readings.ts';
import { expectDistribution, expectFraction, uniform } from './statistics.ts';

const BUSY = { nodes: 2, protocol: meshWith({ beat: '1ms' }), run: { for: sized('400ms', '2s'), settle: '250ms' } };
const EVERY_LINK = { at: '0s', link: { from: 'all', to: 'all' } };
const FATES = ['loss', 'corrupt', 'duplicate'];

const REGIONS = { east: ['n1', 'n2', 'c1'], west: ['n3'], asia: ['n4'] };
/** The latencies of those that no region names. */
const ASSIGNED = { n5: 'east', c2: 'east' };
const BETWEEN: Record<string, Record<string, string>> = { east: { west: '7ms' }, asia: { east: '8ms', west: '9ms' } };

interface Rule extends Fields {
  readonly from?: string | string[];
  readonly to?: string;
  readonly latency?: string;
}

const RULES: readonly Rule[] = [
  { from: 'n1', to: 'n3', latency: '11ms' },
  { from: 'east', latency: '12ms' },
  { to: 'clients', latency: '13ms' },
  { from: ['n3', 'c2'], to: 'west', latency: '14ms' },
  { from: 'n1', duplicate: '0%' },
  { from: 'any', to: 'n5', latency: '15ms' },
];

export const networkLaws: readonly Experiment[] = [
  {
    name: 'delay-has-its-distribution',
    statement: 'Delays follow their distribution, whichever setting or fault gives it.',
    covers: ['network.latency', 'network.between', 'network.links.latency', 'link.delay'],
    test() {
      const regions = { east: ['n1'], west: ['n2'] };
      for (const [turn, { written, cdf }] of DISTRIBUTIONS.entries()) {
        const places = [
          { network: { latency: written } },
          { regions, network: { between: written } },
          { regions, network: { between: { east: { west: written } } } },
          { network: { links: [{ latency: written }] } },
          { network: { latency: '0' }, faults: [{ ...EVERY_LINK, delay: written }] },
        ];
        for (const place of sampled(places, 3, turn)) {
          expectDistribution(delaysOf(simulate({ ...BUSY, ...place })), cdf, labelOf(place));
        }
      }
    },
  },
  {
    name: 'jitter-is-uniform',
    statement: '`jitter` adds a delay that is uniform between 0 and its value.',
    covers: ['link.jitter'],
    test() {
      const run = simulate({ ...BUSY, faults: [{ ...EVERY_LINK, jitter: '20ms' }] });
      expectDistribution(delaysOf(run), uniform(1000, 21_000));
    },
  },
  {
    name: 'reorder-has-its-rate',
    statement: '`reorder` delays the stated fraction of messages.',
    covers: ['link.reorder'],
    test() {
      const delays = delaysOf(simulate({ ...BUSY, faults: [{ ...EVERY_LINK, reorder: '30%' }] }));
      expectFraction(delays.filter((delayUs) => delayUs > 1000).length, delays.length, 0.3);
    },
  },
  {
    name: 'fates-are-independent',
    statement: 'Loss, corruption and duplication have their rates, and two sources combine as independent events.',
    covers: combinations(['network', 'network.links', 'link'], FATES).map((path) => path.join('.')),
    test() {
      for (const [first, second] of combinations(FATES, FATES)) {
        const setting = { [first]: '40%' };
        const fault = { ...EVERY_LINK, [second]: '30%' };
        const scenarios = [
          { network: setting, faults: [fault] },
          { network: { links: [setting] }, faults: [fault] },
          { faults: [{ ...EVERY_LINK, ...setting }, fault] },
        ];
        const chanceOf = (fate: string) => 1 - (fate === first ? 0.6 : 1) * (fate === second ? 0.7 : 1);
        for (const fields of scenarios) expectFates(fields, chanceOf);
      }
      expectFates({ network: { loss: '20%', corrupt: '20%', duplicate: '20%' } }, () => 0.2);
    },
  },
  {
    name: 'links-are-independent',
    statement: "A message's latency says nothing about the next message, the reverse direction or another link.",
    test() {
      const outcomes = outcomesOf(simulate({ ...BUSY, nodes: 3, network: { latency: '1..400us' } }));
      const byLink = groupBy(outcomes, linkName);
      const slowOn = (link: string) => byLink.get(link)!.map(({ delays }) => delays[0]! > 200);
      const own = slowOn('n1>n2');
      for (const other of [own.slice(1), slowOn('n2>n1'), slowOn('n1>n3')]) {
        expectFraction(other.filter((isSlow, index) => isSlow === own[index]).length, other.length, 0.5);
      }
    },
  },
  {
    name: 'first-rule-applies',
    statement: 'A link has the latency of its first matching rule, or else of `between`, or else the default.',
    covers: ['network.links', 'network.links.from', 'network.links.to', 'network.between', 'network.unplaced'],
    test() {
      const clients = { count: 2, rate: '200/s', arrivals: 'open', ask: 'any' };
      const cluster = { nodes: 5, protocol: meshWith({ beat: '50ms' }), clients, regions: REGIONS };
      for (const [turn, pair] of combinations(RULES, RULES).entries()) {
        const [unplaced, sites] = turn % 2 === 0 ? ['assigned', ASSIGNED] : ['nearby', {}];
        const links = [...new Set(pair)];
        const run = simulate({ ...cluster, network: { latency: '1ms', between: BETWEEN, unplaced, links } });
        const wrong = outcomesOf(run).filter((outcome) => outcome.delays[0] !== latencyOf(outcome, links, sites));
        expect(wrong, labelOf(links)).toEqual([]);
      }
    },
  },
  {
    name: 'nemesis-network-lasts',
    statement: '`nemesis.network` degrades the links within its limits until the settle phase, even after a `heal`.',
    covers: ['nemesis.network.jitter', 'nemesis.network.loss', 'nemesis.network.duplicate'],
    test() {
      const nemesis = { network: { jitter: '10ms', loss: '40%', duplicate: '40%' } };
      const faults = [
        { at: '0s', pause: 'n1' },
        { at: '1us', heal: 'all' },
      ];
      const runs = sweep({ ...BUSY, nemesis, faults, run: { for: '100ms', settle: '20ms' } }, 10);
      const outcomes = runs.flatMap(outcomesOf);
      for (const arrivals of [0, 2]) {
        const fraction = outcomes.filter(({ delays }) => delays.length === arrivals).length / outcomes.length;
        expect(fraction).toBeGreaterThan(0.05);
        expect(fraction).toBeLessThan(0.4);
      }
      const longestUs = Math.max(...runs.flatMap(delaysOf));
      expect(longestUs).toBeGreaterThan(5000);
      expect(longestUs).toBeLessThanOrEqual(11_000);
      expect(runs.flatMap((run) => run.events('drop')).filter(({ timeUs }) => timeUs >= 100_000)).toEqual([]);
    },
  },
];

interface Outcome extends LinkEnds {
  /** One delay for each arrival. */
  readonly delays: readonly number[];
  readonly dropReason: string | undefined;
}

/** What happened to each message that was sent before the settle phase. */
function outcomesOf(run: Recording): Outcome[] {
  const settleUs = run.events('settle')[0]!.timeUs;
  const deliveries = groupBy(run.events('deliver'), ({ id }) => String(id));
  const reasons = new Map(run.events('drop').map(({ id, reason }) => [id, reason]));
  const sends = run.events('send').filter(({ timeUs }) => timeUs < settleUs);
  return sends.map(({ id, from, to, timeUs }) => {
    const delays = (deliveries.get(String(id)) ?? []).map((delivery) => delivery.timeUs - timeUs);
    return { from, to, delays, dropReason: reasons.get(id) };
  });
}

function delaysOf(run: Recording): number[] {
  return outcomesOf(run).flatMap(({ delays }) => delays);
}

function expectFates(fields: Fields, chanceOf: (fate: string) => number): void {
  const sent = outcomesOf(simulate({ ...BUSY, run: { ...BUSY.run, settle: '10ms' }, ...fields }));
  const carried = sent.filter(({ dropReason }) => dropReason !== 'loss');
  const intact = carried.filter(({ dropReason }) => dropReason !== 'corrupt');
  const copied = intact.filter(({ delays }) => delays.length === 2);
  expectFraction(sent.length - carried.length, sent.length, chanceOf('loss'), labelOf('loss', fields));
  expectFraction(carried.length - intact.length, carried.length, chanceOf('corrupt'), labelOf('corrupt', fields));
  expectFraction(copied.length, intact.length, chanceOf('duplicate'), labelOf('duplicate', fields));
}

function latencyOf({ from, to }: LinkEnds, rules: readonly Rule[], sites: Record<string, string>): number {
  const rule = rules.find((each) => matches(from, each.from) && matches(to, each.to));
  const [one, other] = [sites[from] ?? regionOf(from), sites[to] ?? regionOf(to)];
  const between = BETWEEN[one]?.[other] ?? BETWEEN[other]?.[one];
  return amount(rule?.latency ?? between ?? '1ms');
}

function matches(node: string, end: Rule['from'] = 'any'): boolean {
  const names = ['any', node, regionOf(node), ...(node.startsWith('c') ? ['clients'] : [])];
  return [end].flat().some((name) => names.includes(name));
}

function regionOf(node: string): string {
  return Object.entries(REGIONS).find(([, nodes]) => nodes.includes(node))?.[0] ?? 'none';
}
