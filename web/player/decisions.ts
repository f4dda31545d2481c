import { instant } from '../../src/core/base/text/quantities.ts';
import { type Animation, type Chapter, countUpTo } from '../animation.ts';
import type { Moment } from './state.ts';

/** The moment at which the stage shows a caption. */
export interface Decision extends Moment {
  readonly chapter: Chapter;
}

/** Returns the stops of the step keys: every caption that is told, unless it repeats the previous one. */
export function decisionsOf(
  { steps, time, chapters }: Animation,
  told: readonly Chapter[] = chapters.filter(({ weight }) => weight > 1),
): readonly Decision[] {
  const eventOf = ({ row }: Chapter) => countUpTo(steps, row - 1);
  const faults = told.filter(({ kind }) => kind === 'fault');
  const firstFaults = new Map(faults.toReversed().map((fault) => [eventOf(fault), fault.row]));
  return told
    .filter(({ text, note }, at) => text !== told[at - 1]?.text || note !== told[at - 1]?.note)
    .map((chapter) => {
      const event = eventOf(chapter);
      // Nodes are pictured only between events. After an event that ends in a crash, the deciding node is already down.
      const precedesFault = event > 0 && chapter.row < (firstFaults.get(event) ?? 0);
      return { chapter, timeUs: chapter.timeUs, row: steps[precedesFault ? event - 1 : event] ?? time.length };
    });
}

/**
 * Adds the details that follow the last main decision, apart from coverage marks. A decision becomes a detail once many
 * of its kind have been told, and without these stops the run would seem to end there.
 */
export function withLastDetails({ chapters }: Animation, told: readonly Chapter[]): readonly Chapter[] {
  const lastRow = told.at(-1)?.row ?? 0;
  const details = chapters.filter(({ row, tone }) => row > lastRow && tone !== 'accent');
  // A decision and the message that announces it can have the same sentence.
  return [...told, ...details.filter(({ text }, at) => text !== details[at - 1]?.text)];
}

/** A value that changes more often than this after the last decision follows the workload, and never settles. */
const MOST_SETTLING_CHANGES = 8;

/** Returns the moment at which the cluster has finished reacting to everything up to `from`. */
export function settledMoment(animation: Animation, from: Moment): Moment {
  const { actors, picture, time } = animation;
  const tracks = actors.flatMap(({ label, role, epoch, status }) => [label, role, epoch, ...Object.values(status)]);
  const lastChangesUs = [picture?.cluster, ...tracks].map((track) => {
    const rows = track?.at.filter((row) => row > from.row) ?? [];
    return rows.length === 0 || rows.length > MOST_SETTLING_CHANGES ? 0 : time[rows.at(-1)! - 1]!;
  });
  return momentAt(animation, Math.max(from.timeUs, ...lastChangesUs));
}

/** Returns the position of a moment among the decisions. A moment between two decisions has a fraction. */
function positionOf(decisions: readonly Decision[], { row, timeUs, chapter }: Moment): number {
  const same = decisions.findIndex(
    (each) => each.row === row && each.chapter.row === chapter?.row && each.chapter.text === chapter.text,
  );
  if (same >= 0) return same;
  const last = decisions.findLastIndex((each) => each.row <= row && each.timeUs <= timeUs);
  return decisions[last]?.row === row && decisions[last].timeUs === timeUs ? last : last + 0.5;
}

type Kind = Chapter['kind'] | undefined;
const isOfKind = ({ chapter }: Decision, kind: Kind) => kind === undefined || chapter.kind === kind;

export function decisionAfter(decisions: readonly Decision[], from: Moment, kind?: Kind): Decision | undefined {
  const position = positionOf(decisions, from);
  return decisions.find((each, at) => at > position && isOfKind(each, kind));
}

export function decisionBefore(decisions: readonly Decision[], from: Moment, kind?: Kind): Decision | undefined {
  const position = positionOf(decisions, from);
  return decisions.findLast((each, at) => at < position && isOfKind(each, kind));
}

/** Returns the last of the most important decisions. */
export function mainOf(decisions: readonly Decision[]): Decision | undefined {
  const most = Math.max(...decisions.map(({ chapter }) => chapter.weight));
  return decisions.findLast(({ chapter }) => chapter.weight === most);
}

/** Returns the moment after all events of a time, or the first decision of the given kind at that time. */
export function momentAt(animation: Animation, wantedUs: number, kind?: Kind): Moment {
  const timeUs = Math.max(0, Math.min(animation.untilUs, wantedUs));
  const decision = kind && decisionsOf(animation).find((each) => each.timeUs === timeUs && isOfKind(each, kind));
  return decision ?? { timeUs, row: countUpTo(animation.time, timeUs) };
}

/** A time in a link, and what the page added to it to tell apart the events and the decisions of one instant. */
export interface LinkedPoint {
  readonly timeUs: number;
  readonly row: number | null;
  /** The trace row of the decision. */
  readonly told: number | null;
  readonly isLastStop?: boolean;
}

const MILLISECOND_US = 1_000;

/**
 * Returns the moment that a link means. Timelines round their times to milliseconds, so a whole number of milliseconds
 * means what `replay` prints with that time: a decision if there is one, and otherwise the last such event.
 */
export function momentOfLink(animation: Animation, { timeUs, row, told, isLastStop = false }: LinkedPoint): Moment {
  const { time } = animation;
  const decisions = decisionsOf(animation);
  const exact = momentAt(animation, timeUs);
  if (row !== null) {
    // The row of a link from another release may belong to another time.
    const fits = row <= exact.row && (row === exact.row || time[row] === timeUs);
    const isTold = (each: Chapter) => each.row === told && each.timeUs <= timeUs;
    // After the last main decision, the player also stops at details.
    const chapter = decisions.map((each) => each.chapter).findLast(isTold) ?? animation.chapters.findLast(isTold);
    return fits ? { ...exact, row, chapter, ...(isLastStop && { isLastStop }) } : exact;
  }
  if (timeUs === 0 || timeUs % MILLISECOND_US !== 0) return exact;
  const isMeant = (eachUs: number) => Math.abs(eachUs - timeUs) < MILLISECOND_US && instant(eachUs) === instant(timeUs);
  const decision = mainOf(decisions.filter((each) => isMeant(each.timeUs)));
  if (decision !== undefined) return decision;
  let last = exact.row;
  while (last < time.length && isMeant(time[last]!)) last += 1;
  return last === exact.row ? exact : { timeUs: time[last - 1]!, row: last };
}
