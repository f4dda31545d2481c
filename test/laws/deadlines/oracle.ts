// Recomputes deadlines from a trace, by the rules in docs/reference/liveness.md. It shares no code with the simulator.
// The manual omits these corner cases:
//
// - A fault that starts at the instant of a deadline interrupts it, and faults that start together count as one.
// - A fault that ends exactly at a deadline does so before the check. One that starts then also comes first, unless it
//   interrupts that deadline.
import {
  type Cluster,
  clusterBefore,
  type Event,
  type Operation,
  type RecordedRun,
  type Server,
} from './recorded-run.ts';

/** A deadline is `unclear` if two fair readings of the manual disagree. The laws then demand nothing of it. */
export type Status = 'met' | 'missed' | 'idle' | 'unclear';

export interface Entry {
  readonly property: string;
  readonly after: string;
  readonly withinMs: number;
}

export interface Deadline {
  readonly fromUs: number;
  readonly dueUs: number;
  readonly status: Status;
  /** Whether it counts from a fault, and a later fault starts by its last instant. */
  readonly isInterrupted: boolean;
  /** Whether the property was still waiting for something at an earlier time. */
  wasOutstandingAt(timeUs: number): boolean;
}

type Judgement = Pick<Deadline, 'status' | 'dueUs' | 'wasOutstandingAt'>;

const WORST_FIRST = ['missed', 'unclear', 'met'] as const;

const statusOf = (holds: boolean): Status => (holds ? 'met' : 'missed');
const worstOf = (statuses: readonly Status[]): Status => WORST_FIRST.find((each) => statuses.includes(each)) ?? 'idle';
const agreed = (readings: readonly Status[]): Status => (new Set(readings).size === 1 ? readings[0]! : 'unclear');
const startsFault = ({ kind, phase, verb }: Event) => kind === 'fault' && phase === 'start' && verb !== 'heal';
const named = (servers: readonly Server[], name: string) => servers.find((server) => server.name === name);

/** The properties that are judged at one instant, given the running servers and the states at both ends of the window. */
const AT_AN_INSTANT: Readonly<Record<string, (running: readonly Server[], now: Cluster, opening: Cluster) => Status>> =
  {
    leader: (running) => statusOf(running.filter(({ role }) => role === 'leader' || role === 'primary').length === 1),
    'all-decided': (running) =>
      running.length === 0 ? 'idle' : statusOf(running.every(({ hasDecided }) => hasDecided)),
    'strong-completeness'(running, now, opening) {
      const crashed = now.servers.filter(({ name, isUp }) => !isUp && !named(opening.servers, name)!.isUp);
      if (crashed.length === 0 || running.length === 0) return 'idle';
      return statusOf(running.every(({ suspects }) => crashed.every(({ name }) => suspects.has(name))));
    },
    'ac5-termination'(running, now, opening) {
      const coordinator = named(running, 'coordinator1');
      const inTouch = running.filter((server) => coordinator !== undefined && now.areLinked(server, coordinator));
      const earlier = named(opening.servers, 'coordinator1')!;
      // The manual does not say from when the limit counts if the coordinator was away for a part of it.
      const wasAway = !earlier.isUp || earlier.isPaused || earlier.stops !== coordinator?.stops;
      const inDoubt: Status = wasAway ? 'unclear' : 'missed';
      const statuses = inTouch.flatMap(({ name, outcomes }) => {
        const before = named(opening.servers, name)!;
        const doubts = [...before.votes].filter((transaction) => !before.outcomes.has(transaction));
        return doubts.map((transaction) => (outcomes.has(transaction) ? 'met' : inDoubt));
      });
      return worstOf(statuses);
    },
  };

/** The readings differ in whether a paused server counts, and whether events at the ends of the window do. */
function statusAt(run: RecordedRun, property: string, start: Event, atUs: number): Status {
  const isAfterStart = (event: Event) => event.timeUs > start.timeUs;
  const isNextFault = (event: Event) => startsFault(event) && run.events.indexOf(event) > run.events.indexOf(start);
  const openings = [isAfterStart, (event: Event) => isAfterStart(event) || isNextFault(event)].map((matches) =>
    clusterBefore(run, matches),
  );
  const readingsBefore = (matches: (event: Event) => boolean) => {
    const now = clusterBefore(run, matches);
    const up = now.servers.filter(({ isUp }) => isUp);
    const awake = up.filter(({ isPaused }) => !isPaused);
    return [up, awake].flatMap((running) => openings.map((opening) => AT_AN_INSTANT[property]!(running, now, opening)));
  };
  const status = agreed([
    ...readingsBefore(({ timeUs }) => timeUs >= atUs),
    ...readingsBefore((event) => event.timeUs > atUs || (event.timeUs === atUs && startsFault(event))),
  ]);
  // Only a deadline that counts from a fault is examined before a fault at that same instant.
  return start.kind === 'fault' ? status : agreed([status, ...readingsBefore(({ timeUs }) => timeUs > atUs)]);
}

function judgeState(run: RecordedRun, property: string, start: Event, withinUs: number): Judgement {
  const dueUs = start.timeUs + withinUs;
  const wasOutstandingAt = (timeUs: number) => statusAt(run, property, start, timeUs) === 'missed';
  return { status: statusAt(run, property, start, dueUs), dueUs, wasOutstandingAt };
}

/** Judges the wait from a client's first operation of a kind until any response of that kind. A later request moves the deadline. */
function judgeWait(operations: readonly Operation[], fromUs: number, withinUs: number): Judgement {
  const closesUs = fromUs + withinUs;
  const askedUs = Math.max(fromUs, operations[0]?.fromUs ?? Infinity);
  if (askedUs > closesUs) return { status: 'idle', dueUs: closesUs, wasOutstandingAt: () => false };
  const dueUs = askedUs + withinUs;
  const responseUs = operations.find(({ isAnswered }) => isAnswered)?.untilUs ?? Infinity;
  // The servers may have recovered while a client that had given up was not asking.
  const unanswered: Status = operations[0]!.untilUs > dueUs ? 'missed' : 'unclear';
  const status = responseUs <= dueUs ? 'met' : unanswered;
  const wasOutstandingAt = (timeUs: number) => askedUs <= timeUs && timeUs < responseUs;
  return { status, dueUs: responseUs <= closesUs ? closesUs : dueUs, wasOutstandingAt };
}

function judgeFirstWaits(all: readonly Operation[], start: Event, withinUs: number): readonly Judgement[] {
  const operations = all.filter(({ untilUs }) => untilUs > start.timeUs);
  const first = judgeWait(operations, start.timeUs, withinUs);
  // The response to an earlier request may have been in flight when the fault started, so the next request counts too.
  const mayProveNothing = startsFault(start) && operations[0]?.isAnswered && operations[0].fromUs <= start.timeUs;
  return mayProveNothing ? [first, judgeWait(operations.slice(1), start.timeUs, withinUs)] : [first];
}

/**
 * Judges the waits that begin in the window, follow a response and last too long.
 *
 * @param cutUs the time at which the next fault starts or the run ends
 */
function judgeLaterWaits(all: readonly Operation[], fromUs: number, withinUs: number, cutUs: number): Judgement[] {
  return all.flatMap((operation, index) => {
    const followsResponse = all[index - 1]?.isAnswered && operation.fromUs > fromUs;
    const wait = judgeWait(all.slice(index), fromUs, withinUs);
    if (!followsResponse || wait.status === 'met' || wait.status === 'idle') return [];
    const isCertain = wait.dueUs < Math.min(cutUs, operation.untilUs);
    return [{ ...wait, status: isCertain ? 'missed' : 'unclear' }];
  });
}

function judgeProgress(run: RecordedRun, start: Event, withinUs: number): Judgement {
  const isFurther = (event: Event) => startsFault(event) && (event.timeUs > start.timeUs || start.phase === 'end');
  const cutUs = run.events.slice(run.events.indexOf(start) + 1).find(isFurther)?.timeUs ?? run.endUs;
  const waits = run.streams.flatMap((operations) => [
    ...judgeFirstWaits(operations, start, withinUs),
    ...judgeLaterWaits(operations, start.timeUs, withinUs, cutUs),
  ]);
  const missed = waits.filter(({ status }) => status === 'missed');
  const dueTimes = (some: readonly Judgement[]) => some.map(({ dueUs }) => dueUs);
  return {
    status: worstOf(waits.map(({ status }) => status)),
    dueUs: missed.length > 0 ? Math.min(...dueTimes(missed)) : Math.max(...dueTimes(waits)),
    wasOutstandingAt: (timeUs) => waits.some((wait) => wait.wasOutstandingAt(timeUs)),
  };
}

function startsOf({ events }: RecordedRun, after: string): readonly Event[] {
  if (after === 'start') return [{ kind: 'start', timeUs: 0 } as Event];
  if (after === 'settle') return events.filter(({ kind }) => kind === 'settle');
  const [verb, phase = 'start'] = after.split('.');
  return events.filter((event) => event.kind === 'fault' && event.verb === verb && event.phase === phase);
}

export function deadlinesOf(run: RecordedRun, { property, after, withinMs }: Entry): readonly Deadline[] {
  const withinUs = 1000 * withinMs;
  return startsOf(run, after).map((start) => {
    const judgement =
      property === 'progress' ? judgeProgress(run, start, withinUs) : judgeState(run, property, start, withinUs);
    const later = run.events.slice(run.events.indexOf(start) + 1);
    const isInterrupted =
      start.kind === 'fault' && later.some((event) => startsFault(event) && event.timeUs <= judgement.dueUs);
    return { ...judgement, fromUs: start.timeUs, isInterrupted };
  });
}
