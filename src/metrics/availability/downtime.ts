import type { Microseconds, NodeId } from '../../sim/message.js';
import { type ClientOperation, groupBy, isAnswered } from '../../workloads/history-recorder.js';
import type { MeasuredEpisode } from '../measured-episode.js';
import { medianLatency, type Service } from './service.js';
import { type Period, Waits } from './waits.js';

const SECOND: Microseconds = 1_000_000;
/**
 * The number of consecutive operations in the sliding window. Service is degraded if more than half of the operations
 * in the window fail.
 */
const WINDOW = 20;

/** The time thresholds that distinguish normal waiting from an outage. The thresholds scale with the client timeout. */
export interface Thresholds {
  /** If clients wait longer than this threshold without any response, the wait counts as an outage. */
  readonly stallUs: Microseconds;
  /** The time needed for one or two retries. An operation that takes longer counts as failed. */
  readonly retryUs: Microseconds;
}

export interface ClientRun {
  readonly operations: readonly ClientOperation[];
  readonly service: Service;
  readonly episodes: readonly MeasuredEpisode[];
  /** The clients' timeout per attempt. */
  readonly attemptUs: Microseconds;
  readonly endUs: Microseconds;
}

/** The periods in which clients sent requests and service was down. docs/reference/metrics.md has the definition. */
export interface Downtime extends Thresholds {
  /** The periods, which are disjoint and in chronological order. */
  readonly periods: readonly Period[];
}

/** One client's operations in invocation order, and its response times in ascending order. */
export interface ClientActivity {
  readonly operations: readonly ClientOperation[];
  readonly answers: readonly Microseconds[];
}

export function activityByClient({ operations, service }: ClientRun): ReadonlyMap<NodeId, ClientActivity> {
  const clients = new Map<NodeId, ClientActivity & { readonly answers: Microseconds[] }>();
  for (const [client, own] of groupBy(operations, ({ client }) => client))
    clients.set(client, { operations: own, answers: [] });
  // Response order differs from invocation order if a client has several operations in flight.
  for (const { client, endedUs } of service.answered) clients.get(client)!.answers.push(endedUs!);
  return clients;
}

export function downtimeOf(run: ClientRun, clients: ReadonlyMap<NodeId, ClientActivity>): Downtime {
  const { operations, service, endUs } = run;
  const thresholds = thresholdsOf(run);
  const { stallUs, retryUs } = thresholds;
  const isPrompt = (operation: ClientOperation) =>
    isAnswered(operation) && operation.endedUs! - operation.invokedUs <= stallUs;
  const isFresh = ({ outcome, invokedUs }: ClientOperation) => outcome === null && endUs - invokedUs <= stallUs;
  if (operations.every((operation) => isPrompt(operation) || isFresh(operation))) return { ...thresholds, periods: [] };
  const byKind = groupBy(operations, ({ f }) => f);
  const total = new Waits(operations, service.answers, 0, endUs, stallUs).stalls;
  const periods = merged([
    ...total,
    ...[operations, ...(byKind.size > 1 ? byKind.values() : [])].flatMap((group) => degraded(group, retryUs, endUs)),
    ...majorityStalls(run, clients, thresholds, total),
  ]);
  return { ...thresholds, periods };
}

function thresholdsOf({ service, episodes, attemptUs }: ClientRun): Thresholds {
  // Exclude operations that were delayed by startup or by a fault, because they do not reflect normal latency.
  const started = service.answered.filter(({ invokedUs }) => invokedUs >= service.answers[0]!);
  const faultUs = episodes[0]?.startUs ?? Number.POSITIVE_INFINITY;
  const calm = started.filter(({ endedUs }) => endedUs! <= faultUs);
  const stallUs = Math.max(Math.min(attemptUs, SECOND), 3 * medianLatency(calm.length > 0 ? calm : started));
  return { stallUs, retryUs: Math.max(stallUs, Math.min(3 * stallUs, 2 * SECOND)) };
}

/** Returns the periods in which most operations failed, even if some operations received a response. */
function degraded(
  operations: readonly ClientOperation[],
  retryUs: Microseconds,
  endUs: Microseconds,
): readonly Period[] {
  const periods: Period[] = [];
  /** Indexes of the failed operations in the window. */
  const failed: number[] = [];
  let last = -1;
  for (let index = 0; index < operations.length; index += 1) {
    const { outcome, invokedUs, endedUs } = operations[index]!;
    if (outcome !== 'info' && (endedUs ?? endUs) - invokedUs <= retryUs) continue;
    failed.push(index);
    while (failed[0]! <= index - WINDOW) failed.shift();
    if (failed.length <= WINDOW / 2) continue;
    const fromUs = failed[0]! <= last ? periods.pop()!.fromUs : operations[failed[0]!]!.invokedUs;
    periods.push({ fromUs, untilUs: invokedUs, resumedUs: invokedUs });
    last = index;
  }
  if (last < 0) return periods;
  const rest = operations.slice(last);
  const hasResumed = rest.filter(isAnswered).length > rest.length / 2;
  return hasResumed ? periods : periods.with(-1, { ...periods.at(-1)!, resumedUs: null });
}

/** The periods in which most clients were stalled while the others continued to be served. */
function majorityStalls(
  { service, endUs }: ClientRun,
  clients: ReadonlyMap<NodeId, ClientActivity>,
  { stallUs, retryUs }: Thresholds,
  totalOutages: readonly Period[],
): readonly Period[] {
  const stalls = [...clients.values()].flatMap(
    ({ operations, answers }) => new Waits(operations, answers, 0, endUs, stallUs).stalls,
  );
  const changes = stalls
    .flatMap(({ fromUs, untilUs }) => [[fromUs, 1] as const, [untilUs, -1] as const])
    .sort(([aUs, a], [bUs, b]) => aUs - bUs || a - b);
  const majority = Math.floor(clients.size / 2) + 1;
  const periods: Period[] = [];
  let stalled = 0;
  let fromUs = 0;
  for (const [timeUs, change] of changes) {
    stalled += change;
    if (change === 1 && stalled === majority) fromUs = timeUs;
    if (change === 1 || stalled !== majority - 1 || timeUs - fromUs <= retryUs) continue;
    // After a total outage, clients recover one by one. That recovery period does not count as a separate outage.
    const served = service.answers.filter((answerUs) => answerUs > fromUs && answerUs < timeUs);
    if (served.length === 0 || timeOutside(totalOutages, served[0]!, served.at(-1)!) <= retryUs) continue;
    const unresolved = stalls.filter((stall) => stall.resumedUs === null && stall.fromUs < timeUs);
    periods.push({ fromUs, untilUs: timeUs, resumedUs: unresolved.length >= majority ? null : timeUs });
  }
  return periods;
}

/** The time between `fromUs` and `untilUs` that none of the disjoint `periods` covers. */
function timeOutside(periods: readonly Period[], fromUs: Microseconds, untilUs: Microseconds): Microseconds {
  const overlap = (period: Period) => Math.max(0, Math.min(period.untilUs, untilUs) - Math.max(period.fromUs, fromUs));
  return periods.reduce((rest, period) => rest - overlap(period), untilUs - fromUs);
}

/** Merges overlapping periods. Adjacent periods are not merged, because a response arrived between them. */
function merged(periods: readonly Period[]): readonly Period[] {
  const all: Period[] = [];
  for (const period of periods.toSorted((a, b) => a.fromUs - b.fromUs || b.untilUs - a.untilUs)) {
    const last = all.at(-1);
    if (last === undefined || period.fromUs >= last.untilUs) {
      if (period.untilUs > period.fromUs) all.push(period);
      continue;
    }
    const resumedUs =
      last.resumedUs === null || period.resumedUs === null ? null : Math.max(last.resumedUs, period.resumedUs);
    all[all.length - 1] = { fromUs: last.fromUs, untilUs: Math.max(last.untilUs, period.untilUs), resumedUs };
  }
  return all;
}
