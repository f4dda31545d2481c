// The moment at which a run opens, if no link selects one.
import { type Animation, type Chapter, clusterAt } from '../animation.ts';
import { momentAt } from './decisions.ts';
import type { Moment } from './state.ts';

/** Enough operations to put something in the logs, and few enough for the logs to be visible from their start. */
const FIRST_OPERATIONS = 3;

/** The first moment lies within this many trace rows, so that a long run can open before it is fully simulated. */
const OPENING_ROWS = 20_000;

/** The value in `Messages.fate` for a message that has arrived. */
const DELIVERED = 1;

const momentAfter = ({ time }: Animation, row: number): Moment => ({ row, timeUs: time[row - 1] ?? 0 });

/** Returns the time before which the run must open, or infinity if the recording has not reached such a time. */
function openingLimitUs({ faults, violations, time }: Animation): number {
  const never = Number.POSITIVE_INFINITY;
  return Math.min(...faults.map(({ startUs }) => startUs), violations[0]?.timeUs ?? never, time[OPENING_ROWS] ?? never);
}

/** Returns false for a partial recording whose `welcomingMoment` may differ from that of the whole run. */
export function knowsWelcomingMoment(animation: Animation): boolean {
  return animation.verdict !== null || animation.isScripted || openingLimitUs(animation) < animation.untilUs;
}

/**
 * Returns the first moment at which a click on the main server shows how the protocol handles a crash. That moment must
 * precede the run's own faults. A scripted run opens at its start, because each of its steps matters.
 */
export function welcomingMoment(animation: Animation): Moment {
  const { isScripted, steps, picture } = animation;
  const start = { timeUs: 0, row: steps[0] ?? 0 };
  if (isScripted) return start;
  const troubleUs = Math.min(openingLimitUs(animation), animation.untilUs);
  if (animation.isDetector && troubleUs > 0) return momentAt(animation, allHeardUs(animation, troubleUs));
  const earliest = servingMoment(animation, troubleUs) ?? start;
  const changes = Array.from(picture?.cluster.at ?? [], (row) => momentAfter(animation, row));
  const later = changes.filter(({ row, timeUs }) => row > earliest.row && timeUs < troubleUs);
  return [earliest, ...later].find(({ row }) => clusterAt(animation, row).isReady !== false) ?? earliest;
}

/** Returns the time by which a heartbeat of each sender has arrived, so that a crash visibly ends its heartbeats. */
function allHeardUs({ messages: { from, fate, endUs } }: Animation, beforeUs: number): number {
  const heardUs = new Map<number, number>();
  for (const [index, sender] of from.entries()) {
    if (fate[index] === DELIVERED && endUs[index]! < beforeUs) heardUs.getOrInsert(sender, endUs[index]!);
  }
  return Math.max(0, ...heardUs.values());
}

/** Returns the moment at which the first leader has served a few operations, or null if none is elected in time. */
function servingMoment(animation: Animation, beforeUs: number): Moment | null {
  const { chapters, operations } = animation;
  const elected = chapters.find(({ kind, timeUs }) => kind === 'election' && timeUs < beforeUs);
  if (elected === undefined) return null;
  const servedUs = operations
    .flatMap(({ outcome, endUs }) => (outcome === 'done' && endUs! < beforeUs ? endUs! : []))
    .sort((a, b) => a - b);
  const servingUs = Math.max(elected.timeUs, ...servedUs.slice(0, FIRST_OPERATIONS));
  if (!animation.isWorkedExample) return momentAt(animation, servingUs);
  // Steps leave a pause between requests, in which the followers learn what is committed.
  const nextUs = Math.min(beforeUs, operations.find(({ startUs }) => startUs > servingUs)?.startUs ?? beforeUs);
  const last = chapters.findLast(({ timeUs }) => timeUs < nextUs)!;
  return momentAt(animation, Math.max(servingUs, last.timeUs));
}

/** Returns the first moment with a red headline, such as `2 writes missing`. The headline becomes its sentence. */
export function firstHarm(animation: Animation): Moment | null {
  const row = animation.picture?.cluster.at.find((each) => clusterAt(animation, each).headline?.colour === 'bad');
  if (row === undefined) return null;
  const { headline, detail = null } = clusterAt(animation, row);
  return withHarm(momentAfter(animation, row), headline!.text, detail);
}

/** Returns the start of the period that misses a bound. Its sentence names the bound. */
export function missedMoment(animation: Animation): Moment | null {
  const { missed } = animation;
  if (missed === undefined) return null;
  const note = `${missed.name} is ${missed.figure}, ${missed.extent}`;
  const text = missed.isFailure
    ? `This seed misses the bound ${missed.bound}`
    : `This seed exceeds the limit in '${missed.bound}', but only a whole sweep can miss that bound`;
  return withHarm(momentAt(animation, missed.fromUs), text, note);
}

function withHarm(moment: Moment, text: string, note: string | null): Moment {
  const chapter: Chapter = { ...moment, text, note, tone: 'bad', weight: 3, kind: 'other', nodes: [], compared: [] };
  return { ...moment, chapter };
}
