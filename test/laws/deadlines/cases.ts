// Draws ordinary scenarios with one deadline entry, whose faults overlap, repeat or come late. Times are in milliseconds.
import seedrandom from 'seedrandom';
import { deadlinesOf, type Entry } from './oracle.ts';
import type { RecordedRun } from './recorded-run.ts';

interface Fault {
  readonly atMs: number;
  readonly verb: string;
  readonly target: unknown;
  /** Infinity for a permanent fault. Without it, the fault lasts until the settle phase. */
  readonly forMs?: number | undefined;
  readonly repeatMs?: number | undefined;
}

export interface Case extends Entry {
  readonly cluster: object;
  readonly faults: readonly Fault[];
  readonly lengthMs: number;
  readonly settleMs: number | undefined;
  readonly seeds: readonly number[];
}

interface Subject {
  readonly properties: readonly string[];
  readonly targets: readonly string[];
  readonly sizes?: readonly number[];
}

export const SUBJECTS: Readonly<Record<string, Subject>> = {
  raft: {
    properties: ['progress', 'leader'],
    targets: ['leader', 'leader', 'leader', 'follower', 'n1', 'n2'],
    sizes: [3, 3, 5],
  },
  paxos: { properties: ['all-decided'], targets: ['n1', 'n1', 'n2', 'n3'], sizes: [3, 5] },
  'two-phase-commit': {
    properties: ['progress', 'ac5-termination'],
    targets: ['coordinator1', 'coordinator1', 'participant1', 'participant2'],
  },
  'primary-backup': {
    properties: ['progress', 'progress', 'leader'],
    targets: ['primary', 'primary', 'backup', 'n1', 'n2', 'view1'],
  },
  heartbeat: { properties: ['strong-completeness'], targets: ['n1', 'n2', 'n3'], sizes: [3, 4] },
};

const VERBS = ['crash', 'crash', 'crash', 'isolate', 'isolate', 'pause', 'partition', 'kill', 'restart'];
const LONGEST_WITHIN_MS = 2000;
const RECOVERIES_MS = [50, 100, 150, 200, 300, 400, 500, 700, 1000, 1500];
/** This reaches every deadline, even one that a late request has moved. */
export const LONG_SETTLE_MS = 2 * LONGEST_WITHIN_MS + 100;

export function drawsOf(seed: string) {
  const random = seedrandom(seed);
  return {
    chance: (probability: number) => random() < probability,
    pick: <T>(...choices: readonly T[]) => choices[Math.floor(random() * choices.length)]!,
  };
}

type Draws = ReturnType<typeof drawsOf>;

function drawFault({ pick, chance }: Draws, protocol: string, verb: string, atMs: number, lengthMs: number): Fault {
  const node = pick(...SUBJECTS[protocol]!.targets);
  const fault = { atMs, verb, target: verb === 'partition' ? [[node], ['rest']] : node };
  if (verb === 'crash' && chance(protocol === 'heartbeat' ? 0.3 : 0.06)) return { ...fault, forMs: Infinity };
  if (verb === 'restart' || chance(0.15)) return fault;
  const forMs = pick(100, 300, 500, 500, 1000, 1500);
  const repeats = forMs <= 500 && atMs + 1000 < lengthMs && chance(0.15);
  return { ...fault, forMs, repeatMs: repeats ? pick(600, 1000) : undefined };
}

function drawFaults(draws: Draws, protocol: string, lengthMs: number): readonly Fault[] {
  const { pick } = draws;
  const faults: Fault[] = [];
  const count = pick(1, 2, 2, 3, 3, 4);
  // Paxos decides within milliseconds, so a later fault would test little.
  let atMs = protocol === 'paxos' ? pick(0, 5, 10, 15) : pick(500, 730, 1000, 1000, lengthMs - 200);
  while (faults.length < count && atMs < lengthMs) {
    const verb = protocol === 'heartbeat' && faults.length === 0 ? 'crash' : pick(...VERBS);
    const fault = drawFault(draws, protocol, verb, atMs, lengthMs);
    faults.push(fault);
    const backToBackMs = Number.isFinite(fault.forMs) ? fault.forMs! : 300;
    const untilLateMs = Math.max(0, lengthMs - atMs - pick(50, 100, 300));
    atMs += pick(0, 0, 50, 100, 200, 500, 1000, 1000, backToBackMs, untilLateMs);
  }
  return faults;
}

function drawClients({ pick, chance }: Draws, property: string): object {
  return {
    count: pick(1, 2, 3),
    // A participant is in doubt only briefly, so that property needs many transactions.
    rate: property === 'ac5-termination' ? '40/s' : pick('1/s', '2/s', '10/s', '10/s', '20/s'),
    ...(chance(0.2) && { retry: { attempts: 1 } }),
    ...(chance(0.15) && { timeout: '500ms' }),
  };
}

export function drawCase(draws: Draws, protocol: string): Case {
  const { pick, chance } = draws;
  const { properties, targets, sizes } = SUBJECTS[protocol]!;
  const property = pick(...properties);
  const lengthMs = pick(2000, 3000, 3000);
  const faults = drawFaults(draws, protocol, lengthMs);
  const { atMs, verb, forMs } = protocol === 'heartbeat' && chance(0.7) ? faults[0]! : pick(...faults);
  const edge = forMs === Infinity || verb === 'restart' ? verb : pick(verb, verb, `${verb}.end`);
  // A trivial fault interrupts even a short deadline, which is the kind that is most often missed.
  const briefPause = { atMs: atMs + 10, verb: 'pause', target: targets.at(-1), forMs: 5 };
  const seed = pick(1, 3, 5, 7, 9, 11, 13);
  return {
    cluster: {
      protocol,
      ...(sizes && { nodes: pick(...sizes) }),
      ...(properties.includes('progress') && { clients: drawClients(draws, property) }),
      ...(chance(0.06) && { network: { loss: '2%' } }),
    },
    faults: chance(0.3) ? [...faults, briefPause] : faults,
    lengthMs,
    settleMs: pick(undefined, undefined, 200, 500, 1000, 2000),
    seeds: chance(0.25) ? [seed, seed + 1] : [seed],
    property,
    after: chance(0.2) ? pick('start', 'settle', 'settle') : edge,
    withinMs: pick(200, 300, 500, 1000, LONGEST_WITHIN_MS),
  };
}

/** Most limits are moved close to the slowest true recovery, so that some deadlines are met and others are missed. */
export function withCloseLimit({ pick, chance }: Draws, drawn: Case, run: RecordedRun): Case {
  const suffices = (withinMs: number) =>
    deadlinesOf(run, { ...drawn, withinMs }).every(({ status }) => status === 'met' || status === 'idle');
  const recoveryMs = RECOVERIES_MS.find(suffices);
  if (recoveryMs === undefined || chance(0.25)) return drawn;
  return { ...drawn, withinMs: Math.min(LONGEST_WITHIN_MS, Math.round(recoveryMs * pick(0.4, 0.6, 0.8, 1, 1.3, 2))) };
}

/** Ends a fault with `heal` instead of `for`. That ends every active fault, so it is not always possible. */
export function withHeal(original: Case): Case | null {
  const { faults, lengthMs } = original;
  const endOf = ({ verb, atMs, forMs = Infinity }: Fault) => (verb === 'restart' ? atMs : atMs + forMs);
  const outlasts = (fault: Fault, timeMs: number) =>
    fault.atMs < timeMs && (fault.repeatMs !== undefined || endOf(fault) > timeMs);
  const ends = faults.filter(({ forMs }) => forMs !== undefined).map(endOf);
  const atMs = ends.find((endMs) => endMs < lengthMs && !faults.some((fault) => outlasts(fault, endMs)));
  if (atMs === undefined) return null;
  const open = faults.map((fault) => (endOf(fault) === atMs ? { ...fault, forMs: undefined } : fault));
  // The end of a fault precedes any start at the same time.
  const tie = faults.findIndex((fault) => fault.atMs === atMs);
  return { ...original, faults: open.toSpliced(tie < 0 ? open.length : tie, 0, { atMs, verb: 'heal', target: 'all' }) };
}

function written(timeMs: number | undefined): string | undefined {
  if (timeMs === undefined) return undefined;
  return timeMs === Infinity ? 'forever' : `${timeMs}ms`;
}

export function scenarioOf({ cluster, faults, lengthMs, settleMs, seeds, property, after, withinMs }: Case): object {
  return {
    scenario: 'deadlines',
    ...cluster,
    run: { for: written(lengthMs), settle: written(settleMs), seeds },
    faults: faults.map(({ atMs, verb, target, forMs, repeatMs }) => {
      return { at: written(atMs), [verb]: target, for: written(forMs), repeatEvery: written(repeatMs) };
    }),
    expect: { eventually: [{ [property]: property === 'leader' ? 'one' : true, within: written(withinMs), after }] },
  };
}
