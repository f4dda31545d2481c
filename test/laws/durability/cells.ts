// The columns of the grid: what the server does, when the power fails, and what remains of the unsynced changes.

import seedrandom from 'seedrandom';
import { sized } from '../../size.ts';
import type { Fields } from '../model/scenario.ts';
import type { Behaviour, Server } from './servers.ts';

const BEHAVIOURS: readonly Behaviour[] = [
  { sync: 'blocking', replies: 'first' },
  { sync: 'blocking', replies: 'last' },
  { sync: 'awaited', replies: 'first' },
  { sync: 'awaited', replies: 'last' },
  { sync: 'none', replies: 'first' },
];
const TIMINGS = ['timed', 'triggered', 'delayed'] as const;
/** In a plain crash, the seed decides what remains. */
const STATES = ['plain', 'lost', 'latest', 'partial'] as const;

export interface Cell extends Behaviour {
  readonly server: Server;
  readonly timing: (typeof TIMINGS)[number];
  readonly state: (typeof STATES)[number];
}

/** The timed crash that finds the server waiting in its sync. Every sample has this cell and its twin. */
const PLAINEST = { sync: 'blocking', timing: 'timed', state: 'lost' } as const;
const FURTHER_CELLS = sized(1, Number.POSITIVE_INFINITY);

/** A plain crash may keep everything, so a defect gets several seeds to show. */
const SEEDS = { plainDefect: 5, timedTwin: 2, other: 1 };

/** Returns the plainest cells of a row, followed by all its other cells or by a seeded sample. */
export function cellsOf(server: Server): readonly Cell[] {
  const all = BEHAVIOURS.flatMap((behaviour) =>
    TIMINGS.flatMap((timing) => STATES.map((state): Cell => ({ server, ...behaviour, timing, state }))),
  ).filter(isInGrid);
  const random = seedrandom(server.name);
  const ranked = all.filter((cell) => !isPlainest(cell)).map((cell) => ({ cell, rank: random() }));
  const shuffled = ranked.sort((one, other) => one.rank - other.rank).map(({ cell }) => cell);
  return [...all.filter(isPlainest), ...shuffled.slice(0, FURTHER_CELLS)];
}

function isPlainest({ server, sync, timing, state }: Cell): boolean {
  const plainestState = server.kind === 'class' ? 'plain' : PLAINEST.state;
  return sync === PLAINEST.sync && timing === PLAINEST.timing && state === plainestState;
}

function isInGrid({ server, sync, timing, state }: Cell): boolean {
  if (sync === 'awaited' && server.kind !== 'async') return false;
  if (timing === 'delayed' && !server.isThorough) return false;
  // A node class has no files, so its crash has no modifier for them.
  if (server.kind === 'class') return state === 'plain';
  return state === 'plain' || state === 'lost' || sync === 'blocking' || server.isThorough === true;
}

/** Whether a real machine could lose a confirmed order in this cell. */
export function losesOrder({ server, sync, replies, timing, state }: Cell): boolean {
  if (replies === 'last') return false;
  // Without a sync, the first order is lost too, unless the crash only tears the latest write.
  if (sync === 'none' && state !== 'partial') return true;
  const precedesReply = server.sendsLater === true && (sync === 'blocking' || timing === 'triggered');
  return !precedesReply;
}

/** Returns the limit, as the manual states it, that makes the simulator differ from a real machine in this cell. */
export function limitOf(cell: Cell): string | null {
  const isEarly = cell.replies !== 'last' && cell.server.isSentTooEarly && !losesOrder(cell);
  return isEarly ? 'an unconnected UDP socket sends at once' : null;
}

export function seedsOf({ replies, timing, state }: Cell): number {
  if (replies === 'last') return timing === 'timed' ? SEEDS.timedTwin : SEEDS.other;
  return state === 'plain' ? SEEDS.plainDefect : SEEDS.other;
}

/** The power fails during the second order, which the server syncs from about 205 ms to 245 ms. */
function momentOf({ server, replies, timing }: Cell): Fields {
  // A twin must also survive a crash just after its reply.
  if (timing === 'timed') return { at: replies === 'last' ? '210ms..270ms' : '210ms..240ms' };
  if (server.kind === 'class') return { when: { write: 'orders', nth: 2 } };
  const secondOrder = { change: 'orders', uptime: '150ms' };
  return { when: timing === 'delayed' ? { ...secondOrder, delay: '5ms' } : { ...secondOrder, nth: 2 } };
}

export function scenarioOf(cell: Cell): Fields {
  const { server, state } = cell;
  const isClass = server.kind === 'class';
  const crash = { crash: isClass ? 'n1' : 'server', for: '100ms', ...(state !== 'plain' && { unsynced: state }) };
  return {
    scenario: 'durability',
    protocol: server.protocol(cell),
    network: { latency: '1ms' },
    disk: { sync: '40ms' },
    faults: [{ ...momentOf(cell), ...crash }],
    run: { for: '1s', settle: '100ms', ...(!isClass && { tests: ['client'] }) },
    expect: { always: [] },
  };
}
