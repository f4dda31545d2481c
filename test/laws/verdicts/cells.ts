// The columns of the grid: the unit of time, the length of the settle phase, and the way to ask for the property.

import { sized } from '../../size.ts';
import type { Fields } from '../model/scenario.ts';
import { shuffled } from '../model/shuffled.ts';
import type { Subject, Variant } from './subjects.ts';

/** `early` and `late` are deadlines at half of the settle phase and at its end. The others are values of `after`. */
const WRITTEN_LIMITS = ['early', 'late', 'start', 'anytime', 'crash', 'crash.end'] as const;
const ASKS = ['default', 'listed', 'forever', ...WRITTEN_LIMITS] as const;
export type Ask = (typeof ASKS)[number];

interface Timing {
  /** The factor on all times. */
  readonly scale: number;
  /** The length of the settle phase before scaling. Without it, the scenario has no `run`. */
  readonly settleMs?: number;
}

const TIMINGS: readonly Timing[] = [
  { scale: 1 },
  ...[500, 1000, 2000, 3000, 10_000].map((settleMs) => ({ scale: 1, settleMs })),
  { scale: 100 },
  { scale: 100, settleMs: 3000 },
  { scale: 0.1 },
  { scale: 0.1, settleMs: 3000 },
];

export interface Cell extends Timing {
  readonly subject: Subject;
  readonly variant: Variant;
  readonly ask: Ask;
  /** False if the crash ends only when the settle phase begins. */
  readonly restartsEarly: boolean;
}

/** In this cell, every property has something to examine, so the control must pass and the defect must fail. */
const PLAINEST = { scale: 1, settleMs: 3000, ask: 'late', restartsEarly: false } as const;

/** A run with clients costs up to a hundred times as much as one without. */
const CELLS_PER_ROW = { withClients: sized(2, 40), withoutClients: sized(6, Number.POSITIVE_INFINITY) };

export function hasWrittenLimit({ ask }: Cell): boolean {
  return WRITTEN_LIMITS.some((each) => each === ask);
}

/** Returns the plainest cell of a row, followed by all its cells or by a seeded sample. */
export function cellsOf(subject: Subject, variant: Variant, seed: string): readonly Cell[] {
  const asks = ASKS.filter((ask) => ask !== 'default' || !subject.isOptional);
  // The horizon has a minimum, which is costly for a stuck system with fast timers.
  const isCorrect = [variant.defect, variant.bug, variant.times].every((each) => each === undefined);
  const timings = TIMINGS.filter(({ scale }) => scale >= 1 || isCorrect);
  const all = timings.flatMap((timing) =>
    asks.flatMap((ask) => [false, true].map((restartsEarly) => ({ ...timing, subject, variant, ask, restartsEarly }))),
  );
  const count = subject.rate === undefined ? CELLS_PER_ROW.withoutClients : CELLS_PER_ROW.withClients;
  return [{ ...PLAINEST, subject, variant }, ...shuffled(all, seed).slice(0, count)];
}

export function microsecondsIn({ scale }: Timing, ms: number): number {
  return Math.max(1, Math.round(ms * 1000 * scale));
}

/**
 * Returns the scenario of a cell, without `expect`.
 *
 * @param defaults the default of each of the protocol's options that is a duration, as the manual writes it
 */
export function scenarioOf(cell: Cell, defaults: Readonly<Record<string, string>>): Fields {
  const { subject, variant, scale, settleMs, restartsEarly } = cell;
  const time = (ms: number) => `${microsecondsIn(cell, ms)}us`;
  const scaled = Object.entries(scale === 1 ? {} : defaults).flatMap(([name, text]) => {
    const range = millisecondsOf(text);
    return range.length === 0 ? [] : [[name, range.map(time).join('..')]];
  });
  const times = Object.entries(variant.times ?? {}).map(([name, ms]) => [name, time(ms)]);
  const latency = variant.hasTail ? { lognormal: { median: time(5), p99: time(50) } } : `${time(1)}..${time(5)}`;
  const crash = { at: time(300), crash: subject.crash, ...(restartsEarly && { for: time(200) }) };
  const lastingCrash = subject.gone === undefined ? [] : [{ at: time(200), crash: subject.gone, for: 'forever' }];
  const addition = subject.added === undefined ? [] : [{ at: time(800), reconfigure: { add: subject.added } }];
  const client = subject.rate && { count: 1, rate: `${subject.rate / scale}/s`, timeout: time(500) };
  return {
    scenario: 'verdicts',
    protocol: { ...Object.fromEntries([...scaled, ...times]), ...subject.options },
    bug: variant.bug,
    nodes: subject.nodes,
    network: { latency },
    clients: client ? { ...client, ...subject.clients } : { count: 0 },
    faults: [crash, ...lastingCrash, ...addition],
    run: settleMs === undefined ? undefined : { for: time(1000), settle: time(settleMs) },
  };
}

/** Reads `2s` or `150..300ms`. Any other text gives an empty list. */
function millisecondsOf(text: string): readonly number[] {
  const [, low, high, unit] = /^(\d+)(?:\.\.(\d+))?(ms|s)$/.exec(text) ?? [];
  const ends = [low, high].filter((end) => end !== undefined);
  return ends.map((end) => Number(end) * (unit === 's' ? 1000 : 1));
}

const EARLY_WINDOW_MS = 700;

/** Returns the scenario's `expect`. */
export function expectOf(cell: Cell, settleUs: number): Fields | undefined {
  const { ask, subject } = cell;
  const { property } = subject;
  const listing = (window: Fields) => ({
    eventually: [{ [property]: property === 'leader' ? 'one' : true, ...window }],
  });
  switch (ask) {
    case 'default':
      return undefined;
    case 'listed':
      return listing({});
    case 'forever':
      return listing({ within: 'forever' });
    case 'early':
      return listing({ within: `${Math.floor(settleUs / 2)}us`, after: 'settle' });
    case 'late':
      return listing({ within: `${settleUs}us`, after: 'settle' });
    default:
      return listing({ within: `${microsecondsIn(cell, EARLY_WINDOW_MS)}us`, after: ask });
  }
}
