import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { instant } from '../../src/core/base/text/quantities.ts';
import { loadScenarios } from '../../src/core/scenario/index.ts';
import { defaultRegistry } from '../../src/operations/default-registry.ts';
import { type Animation, captionAfter, countUpTo, valueAt } from '../../web/animation.ts';
import { middleOfLink } from '../../web/cluster/curves.ts';
import { leadershipOf, sideInWords } from '../../web/cluster/headlines.ts';
import { flightsAt } from '../../web/cluster/in-flight.ts';
import { sidesAt, troubledLinks } from '../../web/cluster/sides.ts';
import { decisionsOf, momentOfLink } from '../../web/player/decisions.ts';
import { knowsWelcomingMoment, welcomingMoment } from '../../web/player/first-moment.ts';
import { orderOf } from '../../web/player/order.ts';
import { logLegendOf } from '../../web/player/pictures/legend.ts';
import { record } from '../../web/simulation/record.ts';
import { steer } from '../../web/simulation/steer.ts';
import { Facts, linksOf } from '../report/narration/facts.ts';
import { sized } from '../size.ts';

function recorded(fields: string, seed = 1) {
  const text = `{ scenario: a, nodes: 5, clients: 0, run: { for: 1200ms, settle: 300ms }, ${fields} }`;
  const { scenarios, problems } = loadScenarios({ file: 'a.yaml', text, registry: defaultRegistry() });
  expect(problems).toEqual([]);
  const silent = { onProgress() {}, onGlimpse() {}, patienceMs: Number.POSITIVE_INFINITY };
  const { animation, kept } = record(scenarios[0]!, { seed, strict: false }, silent);
  return { animation, facts: new Facts(kept.rows, scenarios[0]!) };
}

const faults = [
  'link: { from: all, to: all }, loss: 2%',
  'link: { from: leader, to: all }, delay: 20ms, duplicate: 10%',
  'block: { from: leader, to: all }',
  'isolate: leader',
  'partition: halves',
  'partition: bridge',
  'crash: leader',
  'crash: majority',
];
const SERVERS = ['n1', 'n2', 'n3', 'n4', 'n5'];

describe('the picture of the cluster agrees with the trace', () => {
  const pairs = faults.flatMap((first) => faults.map((second) => [first, second]));
  const some = faults.map((fault, at) => [fault, faults[(at + 3) % faults.length]!]);
  it.each(sized(some, pairs))('under { %s } and { %s }', (first, second) => {
    const { animation, facts } = recorded(
      `protocol: raft, faults: [{ at: 400ms, ${first}, for: 500ms }, { at: 600ms, ${second}, for: 500ms }]`,
    );
    const { steps, time } = animation;
    // The last event of each instant, because faults are drawn by time.
    for (const row of steps.filter((each, at) => at % 7 === 3 && time[each] !== time[each - 1])) {
      const [at, timeUs] = [row - 1, time[row - 1]!];
      const isApart = (a: string, b: string) => facts.isCut(at, a, b) && facts.isCut(at, b, a);
      const reached = (from: readonly string[]): readonly string[] => {
        const next = SERVERS.filter((name) => from.some((each) => each === name || !isApart(each, name)));
        return next.length === from.length ? next : reached(next);
      };
      // Walls are drawn between these groups.
      const { groups } = sidesAt(animation, timeUs);
      const names = groups.map((group) => group.map((node) => SERVERS[node]!));
      expect(new Set(names.map(String))).toEqual(new Set(SERVERS.map((name) => String(reached([name])))));

      const degraded = facts.activeFaults(at, /^link$/).flatMap(linksOf);
      const { cut, degraded: dashed } = troubledLinks(animation, timeUs);
      for (const [a, from] of SERVERS.entries()) {
        for (const [b, to] of [...SERVERS.entries()].slice(a + 1)) {
          const isCut = facts.isCut(at, from, to) || facts.isCut(at, to, from);
          const isDegraded = !isCut && (degraded.includes(`${from}>${to}`) || degraded.includes(`${to}>${from}`));
          const drawn = [cut, dashed].map((links) => links.some((link) => link.join() === `${a},${b}`));
          expect(drawn).toEqual([isCut, isDegraded]);
        }
      }

      groups.forEach((group, side) => {
        const [leader] = names[side]!.map((node) => facts.last(at, 'role crash', { node }))
          .filter((each) => each?.role === 'leader')
          .sort((a, b) => Number(b!.epoch) - Number(a!.epoch));
        const { text, isMajority } = sideInWords(animation, row, group, leadershipOf(animation, row, group)!);
        const running = names[side]!.filter((node) => facts.last(at, 'crash restart', { node })?.kind !== 'crash');
        expect(isMajority).toBe(running.length >= 3);
        expect(text).toBe(leader === undefined ? 'no leader' : `${leader.node} is leader${isMajority ? '' : '?'}`);
      });

      const isAnyDown = SERVERS.some((node) => facts.last(at, 'crash restart', { node })?.kind === 'crash');
      expect(logLegendOf(animation, row).includes('red dashes: node is down')).toBe(isAnyDown);
    }
  });

  const removal = (at: string, node: string) => `{ at: ${at}, reconfigure: { remove: ${node} } }`;
  it.each([
    ['', ['3 of 5: a majority', '2 of 5: a minority']],
    [`${removal('400ms', 'n5')},`, ['2 of 4 members', '2 of 4 members']],
    [`${removal('400ms', 'n5')}, ${removal('700ms', 'n4')},`, ['1 of 3 members', '2 of 3 members']],
    ['{ at: 1s, crash: n5, for: settle },', ['2 of 5 up: a minority', '2 of 5: a minority']],
    ['{ at: 1190ms, reconfigure: { add: n6 } },', ['3 of 5 members', '2 of 5 members']],
  ])('counts the running members on each side of a partition after [%s]', (earlier, expected) => {
    const partition = `{ at: 1100ms, partition: [[n1, n2], [n3, n4, n5${earlier.includes('n6') ? ', n6' : ''}]], for: 90ms }`;
    const { animation } = recorded(`protocol: raft, faults: [${earlier} ${partition}]`);
    const row = countUpTo(animation.time, 1_150_000);
    const sides = sidesAt(animation, 1_150_000).groups;
    const words = sides.map((side) => sideInWords(animation, row, side, leadershipOf(animation, row, side)!));
    expect(words.map(({ detail }) => detail)).toEqual(expected);
  });

  it('cuts a link that loses every message', () => {
    const { animation } = recorded('protocol: raft, faults: [{ at: 1s, link: { from: n1, to: n2 }, loss: 100% }]');
    expect(troubledLinks(animation, 1_100_000)).toEqual({ cut: [[0, 1]], degraded: [] });
  });

  it('does not say that a node crashes once it has restarted', () => {
    const { animation } = recorded('protocol: raft, faults: [{ at: 1s, restart: all }]');
    const chapters = animation.chapters.filter(({ weight, timeUs }) => weight > 1 && timeUs <= 1_000_000);
    expect(captionAfter(chapters, chapters.length)!.text).not.toContain('crashes');
  });
});

it('draws a link clear of a node that lies between its ends', async () => {
  const [a, b] = [0, 400].map((x) => ({ x, y: 0, size: 26 }));
  await fc.assert(
    fc.property(fc.integer({ min: 120, max: 280 }), fc.integer({ min: -30, max: 30 }), (x, y) => {
      const middle = middleOfLink(a!, b!, [a!, b!, { x, y, size: 26 }]);
      const along = x / 400;
      expect(Math.abs(4 * middle.y * along * (1 - along) - y)).toBeGreaterThan(26);
    }),
    { seed: 1, numRuns: sized(20, 50) },
  );
});

it('a link with the time that a timeline prints shows a decision with that time', () => {
  const { animation } = recorded('protocol: raft, faults: [{ at: 500ms, crash: leader }]');
  const decisions = decisionsOf(animation);
  expect(decisions.filter(({ timeUs }) => timeUs % 1_000 !== 0).length).toBeGreaterThan(5);
  for (const { timeUs } of decisions) {
    const printedUs = Math.round(Number.parseFloat(instant(timeUs)) * 1e6);
    const { chapter } = momentOfLink(animation, { timeUs: printedUs, row: null, told: null });
    expect(instant(chapter!.timeUs)).toBe(instant(timeUs));
  }
});

it('the arrows are the messages that a command can drop, with the same names', () => {
  const network = '{ latency: 2..20ms, loss: 10% }';
  const order = orderOf(`{ scenario: a, protocol: raft, nodes: 3, network: ${network}, run: { for: 400ms } }`, 1);
  const [scenario] = loadScenarios({ ...order, registry: defaultRegistry() }).scenarios;
  const { animation } = record(scenario!, order, { onProgress() {}, onGlimpse() {} });
  const { steps, time } = animation;
  const named = steps.slice(0, 600).filter((_, step) => step % 40 === 39);
  const all = [...named].flatMap((rows) => {
    const atUs = time[rows - 1]!;
    const drawn = flightsAt(animation, rows, atUs).flatMap(({ id, isLost }) => (isLost ? [] : id));
    const { position } = steer(scenario!, { order, from: { rows, atUs }, setup: [], commands: [] });
    expect(drawn.toSorted()).toEqual(position.messages.map(({ id }) => id).sort());
    return drawn;
  });
  expect(all.some((id) => id.endsWith(' 2'))).toBe(true);
});

it('a key press stops at each value that a new leader adopts, although they share the event of its election', () => {
  const text = readFileSync(new URL('../../scenarios/examples/open-slots.yaml', import.meta.url), 'utf8');
  const [scenario] = loadScenarios({ file: 'a.yaml', text, registry: defaultRegistry() }).scenarios;
  const { animation } = record(scenario!, { seed: 1, strict: false }, { onProgress() {}, onGlimpse() {} });
  const decisions = decisionsOf(animation);
  const elected = decisions.find(({ chapter }) => chapter.kind === 'election')!;
  const told = decisions.filter(({ row }) => row === elected.row).map(({ chapter }) => chapter.text);
  expect(told.join('\n')).toMatch(/n2 is the leader.* A .*slot 1.* no-op .*slot 2.* C .*slot 3/s);
});

it.each([1, 2, 3, 4])('a busy page of primary-backup opens on a cluster that can fail over, in seed %i', (seed) => {
  const fields = 'clients: { count: 5, rate: 50/s }, network: { latency: 5..15ms }, run: { for: 500ms, settle: 0s }';
  const order = orderOf(`{ scenario: a, protocol: primary-backup, ${fields} }`, seed);
  const [scenario] = loadScenarios({ ...order, registry: defaultRegistry() }).scenarios;
  const { row, timeUs } = welcomingMoment(record(scenario!, order, { onProgress() {}, onGlimpse() {} }).animation);
  const from = { rows: row, atUs: timeUs };
  const { animation } = steer(scenario!, { order, from, setup: [], commands: ['crash n1'], aheadMs: 500 });
  expect(animation.chapters.map(({ text }) => text)).toContainEqual(expect.stringMatching(/^n[23] is the primary/));
});

it.each([
  'raft/intro',
  'paxos/intro',
  'two-phase-commit/intro',
  'primary-backup/intro',
  'heartbeat/intro',
  'primary-backup/primary-crash',
])('%s opens at the same moment, whichever recording arrives first', (name) => {
  const text = readFileSync(new URL(`../../scenarios/${name}.yaml`, import.meta.url), 'utf8');
  const [scenario] = loadScenarios({ file: 'a.yaml', text, registry: defaultRegistry() }).scenarios;
  const partial: Animation[] = [];
  const onGlimpse = ({ animation }: { readonly animation: Animation }) => partial.push(animation);
  const { animation } = record(scenario!, { seed: 1, strict: false }, { onProgress() {}, onGlimpse, patienceMs: 0 });
  // A run without faults opens only when it is whole, unless it is long.
  expect(partial.some(knowsWelcomingMoment)).toBe(scenario!.faults.length > 0);
  for (const each of partial.filter(knowsWelcomingMoment))
    expect(welcomingMoment(each)).toEqual(welcomingMoment(animation));
});

it('labels a fenced primary with the view that it led', () => {
  const { animation } = recorded('protocol: primary-backup, steps: [play 500ms, cut n1 view1, play 500ms]');
  const { row } = momentOfLink(animation, { timeUs: 1_000_000, row: null, told: null });
  const { label, epoch } = animation.actors[0]!;
  expect(valueAt(label, row)!.text).toBe(`primary of view ${valueAt(epoch, row)}, fenced`);
});
