import seedrandom from 'seedrandom';
import { sized } from '../../size.ts';
import { combinations, upTo } from '../model/collections.ts';
import { type Entry, type Fields, isInstantaneous, type ProbeScenario } from '../model/scenario.ts';
import { FAULTS, TRIGGERS } from './samples.ts';
import { ONE_CLIENT, SETTINGS } from './settings.ts';
import { STORIES } from './stories.ts';

/** The probe is syncing a write at 41.5 ms, has an unforced write at 51.5 ms, and has done nothing new at 61.5 ms. */
const PERIODS: readonly Entry[] = [
  { at: '41.5ms', for: '60ms' },
  { at: '51.5ms', for: '60ms' },
  { at: '61.5ms', for: 'forever' },
  { at: '91.5ms' },
];

const ARRANGEMENTS: Readonly<Record<string, readonly [Entry, Entry]>> = {
  overlapping: [
    { at: '41.5ms', for: '60ms' },
    { at: '71.5ms', for: '60ms' },
  ],
  nested: [
    { at: '41.5ms', for: '90ms' },
    { at: '71.5ms', for: '30ms' },
  ],
  backToBack: [
    { at: '41.5ms', for: '40ms' },
    { at: '81.5ms', for: '40ms' },
  ],
  together: [
    { at: '51.5ms', for: '60ms' },
    { at: '51.5ms', for: '60ms' },
  ],
  untilSettle: [{ at: '91.5ms' }, { at: '121.5ms' }],
};

/** A `message` fault needs a trigger. */
const TIMED_FAULTS = FAULTS.filter((fault) => !('message' in fault));

/** The scenarios of the grid, by the kind of their faults. */
export const SUITES: Readonly<Record<string, () => ProbeScenario[]>> = {
  'single faults': singles,
  'triggered faults': triggered,
  'pairs of faults': pairs,
  'triggered faults that meet another fault': triggeredPairs,
  'sequences of faults': () => inEverySetting(STORIES),
  'random faults of three kinds': randomTriples,
};

function singles(): ProbeScenario[] {
  const lists = combinations(TIMED_FAULTS, PERIODS).map(([fault, period]) => [scheduled(fault, period)]);
  return [...SETTINGS, ...sized(inSettingsByTurns, inEverySetting)(lists)];
}

function triggered(): ProbeScenario[] {
  return sized(inSettingsByTurns, inEverySetting)(triggeredEntries().map((entry) => [entry]));
}

/** At the full size, each ordered pair meets every arrangement and every setting, but not their product. */
function pairs(): ProbeScenario[] {
  const random = seedrandom('pairs');
  const all = combinations(TIMED_FAULTS, TIMED_FAULTS).flatMap(([one, other]) => {
    const lists = Object.values(ARRANGEMENTS).map(([first, second]) => [
      scheduled(one, first),
      scheduled(other, second),
    ]);
    return inSettingsByTurns(sample(lists, lists.length, random));
  });
  return sample(all, sized(200, all.length), random);
}

/** These triggered faults act on a message in flight, or make it wait. */
function triggeredPairs(): ProbeScenario[] {
  const aimed = triggeredEntries().filter(
    (entry) => 'message' in entry || (entry.pause === 'n2' && entry.when!.deliver),
  );
  const periods = [
    { at: '55.5ms', for: '40ms' },
    { at: '85.5ms', for: '40ms' },
  ];
  const others = combinations(TIMED_FAULTS, periods).map(([fault, period]) => scheduled(fault, period));
  return sample(inEverySetting(combinations(aimed, others)), sized(60, 2000), seedrandom('triggered pairs'));
}

function randomTriples(): ProbeScenario[] {
  const random = seedrandom('triples');
  const allowed = TIMED_FAULTS.filter((fault) => !('heal' in fault));
  const entries = allowed.map((fault) => scheduled(fault, { every: '60ms', for: '5..60ms' }));
  const lists = upTo(sized(40, 1000)).map(() => sample(entries, 3, random));
  return inSettingsByTurns(lists).map(({ faults, ...scenario }) => ({ ...scenario, nemesis: faults }));
}

function triggeredEntries(): Entry[] {
  const valid = combinations(FAULTS, TRIGGERS).filter(([fault, when]) => canTrigger(when, fault));
  return valid.map(([fault, when]) => scheduled(fault, { when, for: '40ms' }));
}

function canTrigger(when: Fields, { message }: Entry): boolean {
  if (message === undefined || 'deliver' in when) return true;
  return 'send' in when && message !== 'hold';
}

function scheduled(fault: Entry, timing: Entry): Entry {
  return { ...timing, ...fault, ...(isInstantaneous(fault) && { for: undefined }) };
}

function inEverySetting(lists: readonly (readonly Entry[])[]): ProbeScenario[] {
  return combinations(lists, SETTINGS).map(([faults, setting]) => scenarioOf(setting, faults));
}

function inSettingsByTurns(lists: readonly (readonly Entry[])[]): ProbeScenario[] {
  return lists.map((faults, index) => scenarioOf(SETTINGS[index % SETTINGS.length]!, faults));
}

function scenarioOf(setting: ProbeScenario, faults: readonly Entry[]): ProbeScenario {
  const needsClient = faults.some((fault) => 'flood' in fault);
  return { ...setting, ...(needsClient && { clients: ONE_CLIENT }), faults };
}

/** Returns `count` different items in a random order. */
function sample<T>(items: readonly T[], count: number, random: () => number): T[] {
  const ranked = items.map((item) => ({ item, rank: random() })).sort((a, b) => a.rank - b.rank);
  return ranked.slice(0, count).map(({ item }) => item);
}
