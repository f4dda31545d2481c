// A fault at a fixed time must meet the periodic timers in all their phases. A built-in protocol that obeys this law
// needs no reruns with later faults.
import { describe, expect, it } from 'vitest';
import { REACTION_TIMES } from '../../src/core/metrics/registry.ts';
import { coversPhases } from '../../src/core/runner/reruns/shift.ts';
import { runSeed } from '../../src/core/runner/run.ts';
import { longestPeriodOf } from '../../src/core/scenario/periods/periods.ts';
import { longestTimeoutUs } from '../../src/core/scenario/recovery-allowance.ts';
import type { Scenario } from '../../src/core/scenario/scenario.ts';
import type { Listener } from '../../src/core/sim/listening/listener.ts';
import type { World } from '../../src/core/sim/world.ts';
import { presets } from '../../src/protocols/presets/index.ts';
import { protocols } from '../../src/protocols/registry.ts';
import { scenariosOf } from '../core/runner/scenario-of.ts';
import { sized } from '../size.ts';

const SEEDS = Array.from({ length: sized(50, 400) }, (_, index) => index + 1);
/** The Kolmogorov-Smirnov distance that two samples of one distribution exceed once in a thousand trials. */
const BY_CHANCE = 1.95 * Math.sqrt(2 / SEEDS.length);

/** The phi accrual detector takes the longest to react. */
const TIMEOUTS_TO_REACT = 6;

type Fields = Readonly<Record<string, unknown>>;

interface Subject {
  readonly protocol: Fields;
  /** The node that crashes. Default: the leader, or else the first server of the counted role. */
  readonly victim?: string;
  readonly nodes?: Fields;
  /** Set to run without clients, whose requests would act as heartbeats. */
  readonly isIdle?: boolean;
}

/** Every protocol and preset, and the options that select another kind of cycle. */
const SUBJECTS: readonly Subject[] = [
  ...protocols.map(({ name }) => ({ protocol: { use: name } })),
  ...presets.map(({ name }) => ({ protocol: { preset: name } })),
  { protocol: { use: 'heartbeat', mode: 'ping' } },
  { protocol: { use: 'heartbeat', timeout: '250ms' } },
  { protocol: { use: 'primary-backup', detector: 'phi-accrual' } },
  { protocol: { use: 'primary-backup', watch: true, demoteAfter: '60ms' } },
  { protocol: { use: 'load-balancer', fall: 1 } },
  { protocol: { use: 'load-balancer', ttl: '2s' }, nodes: { dns: 1, balancer: 2, server: 2 }, victim: 'balancer1' },
];

function load({ protocol, nodes }: Subject, fields: Fields = {}): Scenario {
  return scenariosOf(JSON.stringify({ scenario: 'law', protocol, nodes, ...fields }))[0]!;
}

const written = (timeUs: number) => `${Math.round(timeUs)}us`;

/** Returns the samples of each reaction to a crash. The crash is at a fixed time, or at any time of a cycle. */
function reactionsOf(subject: Subject, time: 'fixed' | 'ranged', run: Fields = {}): ReadonlyMap<string, number[]> {
  const plain = load(subject);
  const timeoutUs = Math.max(longestPeriodOf(plain), longestTimeoutUs(plain), 100_000);
  const cycleUs = longestPeriodOf(plain) || timeoutUs;
  const atUs = Math.ceil((2 * timeoutUs) / cycleUs) * cycleUs + cycleUs;
  const at = time === 'fixed' ? written(atUs) : `${written(atUs)}..${written(atUs + cycleUs)}`;
  const { leaderRole, countedRole = null } = plain.protocol;
  const victim = subject.victim ?? leaderRole ?? plain.nodes.find(({ role }) => role === countedRole)!.name;
  const scenario = load(subject, {
    ...(plain.clients.workload !== null && { clients: { count: 1, rate: `${(4_000_000 / timeoutUs).toFixed(3)}/s` } }),
    ...(subject.isIdle && { clients: 0 }),
    run: { for: written(atUs + cycleUs + TIMEOUTS_TO_REACT * timeoutUs), settle: 0, ...run },
    expect: { always: [] },
    faults: [{ at, crash: victim }],
  });
  const samples = new Map([...REACTION_TIMES, 'next expiry'].map((name) => [name, [] as number[]]));
  for (const seed of SEEDS) {
    const observer = (world: World) => untilNextExpiry(world, samples.get('next expiry')!);
    const { metrics } = runSeed(scenario, seed, { observer }).result;
    for (const name of REACTION_TIMES) {
      const [first] = metrics[name] ?? [];
      if (first !== undefined) samples.get(name)!.push(first.value ?? Number.POSITIVE_INFINITY);
    }
  }
  return samples;
}

/** Measures the time from the crash until a server's timer expires, which also covers timers that detect nothing. */
function untilNextExpiry(world: World, samples: number[]): Listener {
  let crashedUs: number | null = null;
  return {
    onObservation(_, { kind }) {
      if (kind === 'crash') crashedUs = world.now();
    },
    onTimeout(node) {
      if (crashedUs === null || !world.servers.includes(node)) return;
      samples.push(world.now() - crashedUs);
      crashedUs = null;
    },
  };
}

/** The largest difference between the cumulative distributions of two samples. */
function distance(one: readonly number[], other: readonly number[]): number {
  const upTo = (values: readonly number[], limit: number) =>
    values.filter((each) => each <= limit).length / SEEDS.length;
  return Math.max(0, ...[...one, ...other].map((limit) => Math.abs(upTo(one, limit) - upTo(other, limit))));
}

/** Returns the reactions whose spread differs between a fixed time and a range. */
function differing(subject: Subject, run: Fields = {}): readonly string[] {
  const [fixed, ranged] = [reactionsOf(subject, 'fixed', run), reactionsOf(subject, 'ranged', run)];
  return [...fixed.keys()].filter((name) => distance(fixed.get(name)!, ranged.get(name)!) > BY_CHANCE);
}

describe.each(SUBJECTS)('$protocol', (subject) => {
  it('reacts to a crash at a fixed time as it does to one at any time of a period', () => {
    expect(differing(subject)).toEqual([]);
  });

  it('suspects nobody at the start, and has a leader no later than with a common start', () => {
    const plain = load(subject);
    const lengthUs = Math.max(3 * longestPeriodOf(plain), 2 * longestTimeoutUs(plain), 100_000);
    const startUpOf = (run: Fields) => {
      const clients = plain.clients.workload === null ? {} : { clients: { count: 1, rate: '1/s' } };
      // A vote that overtakes a later one must be repeated, which delays one ZooKeeper start in a hundred, whatever its phases.
      const network = subject.protocol.preset === 'zookeeper' ? { network: { fifo: true } } : {};
      const scenario = load(subject, { ...clients, ...network, run: { for: written(lengthUs), settle: 0, ...run } });
      return SEEDS.map((seed) => startUp(scenario, seed));
    };
    const [phased, common] = [startUpOf({}), startUpOf({ start: 0 })];
    expect(phased.filter(({ suspects }) => suspects)).toEqual([]);
    const latest = (runs: typeof phased) => Math.max(...runs.map(({ leaderUs }) => leaderUs));
    // The messages take other delays, so allow for one round trip.
    expect(latest(phased)).toBeLessThanOrEqual(latest(common) + 2 * plain.network.latency.quantile(0.99));
  });
});

function startUp(scenario: Scenario, seed: number): { seed: number; suspects: boolean; leaderUs: number } {
  const seen = { seed, suspects: false, leaderUs: Number.POSITIVE_INFINITY };
  const observer = (world: World): Listener => ({
    onObservation(node, { kind }) {
      if (kind === 'suspect') seen.suspects = true;
      if (world.roleOf(node) === scenario.protocol.leaderRole) seen.leaderUs = Math.min(seen.leaderUs, world.now());
    },
  });
  runSeed(scenario, seed, { observer, withoutMetrics: true });
  return seen;
}

it.each([{ use: 'heartbeat' }, { preset: 'patroni' }])('a common start breaks the law for %o', (protocol) => {
  expect(differing({ protocol }, { start: 0 })).toContain('detection-time');
});

it.each(protocols.filter((protocol) => !coversPhases(protocol)).map(({ name }) => name))(
  '%s keeps its reruns, because its first election can decide the phase',
  (use) => {
    const timeout = use === 'raft' ? 'electionTimeout' : 'leaderTimeout';
    const protocol = { use, [timeout]: '300..350ms', heartbeat: '250ms' };
    expect(differing({ protocol, isIdle: true })).toContain('detection-time');
  },
);
