import type { HistoryEvent } from '../../../src/core/workloads/history.ts';

// A second implementation of the outage and recovery rules in docs/reference/metrics.md. It reads only the client
// history, shares no code with src/core/metrics, and uses brute force. It also follows these rules, which the manual omits:
//
// - Three operations can extend the wait of a failed write: the next operation of any client, this client's next
//   operation, and this client's next write. The longest extension counts, but the wait ends at the latest when this
//   client gets a timely answer to a write. The same holds for every other type of operation.
// - Two failed writes are separate waits if they are more than the outage threshold apart, and the client gets a timely
//   answer in between. If both fail during faults, only the time without a fault counts, so a crash loop is one outage.
// - They are also separate if the first is an abort, and another client's write gets a timely answer in between,
//   because contention aborts some transactions of a healthy system.
// - If clients were already waiting when a fault began, but not yet unusually long, the outage starts at the fault.
// - If writes are slower than other operations, their median decides what is unusually long. If faults are always
//   active, the median covers all answers, and any wait beyond the clients' timeout is unusually long.

interface Op {
  readonly client: number;
  readonly f: string;
  readonly start: number;
  end: number;
  type: HistoryEvent['type'];
}

interface Span {
  readonly from: number;
  readonly to: number;
}

export interface Setting {
  readonly clients: number;
  readonly deadline: number;
  readonly timeout: number;
  readonly settle: number;
  readonly end: number;
  /** The operations that the data model can reject, and those that only read. */
  readonly rejectable: readonly string[];
  readonly reads: readonly string[];
  readonly faults: readonly Span[];
}

const size = ({ from, to }: Span) => to - from;

function operationsOf(history: readonly HistoryEvent[], { clients, end }: Setting): readonly Op[] {
  const ops: Op[] = [];
  const open = new Map<number, Op>();
  for (const { process, type, f, timeUs, rejected } of history) {
    if (type === 'invoke') {
      ops.push({ client: process % clients, f, start: timeUs!, end, type });
      open.set(process, ops.at(-1)!);
    } else Object.assign(open.get(process)!, { end: timeUs, type: rejected ? 'info' : type });
  }
  return ops;
}

function union(spans: readonly Span[]): readonly Span[] {
  let all: Span[] = [];
  for (const span of spans) {
    const joined = [span, ...all.filter(({ from, to }) => from < span.to && span.from < to)];
    const whole = { from: Math.min(...joined.map(({ from }) => from)), to: Math.max(...joined.map(({ to }) => to)) };
    all = [...all.filter((each) => !joined.includes(each)), whole];
  }
  return all.sort((a, b) => a.from - b.from);
}

function after(spans: readonly Span[], time: number): readonly Span[] {
  return spans.filter(({ to }) => to > time).map(({ from, to }) => ({ from: Math.max(from, time), to }));
}

function medianLatency(ops: readonly Op[]): number {
  return ops.map(({ start, end }) => end - start).sort((a, b) => a - b)[Math.ceil(ops.length / 2) - 1] ?? Infinity;
}

/** Times are in microseconds. */
export function referenceMetrics(history: readonly HistoryEvent[], setting: Setting) {
  const { deadline, end, faults, rejectable, reads } = setting;
  const ops = operationsOf(history, setting);
  const isAnswered = ({ type, f }: Op) => type === 'ok' || (type === 'fail' && rejectable.includes(f));
  const isServed = (op: Op) => isAnswered(op) && op.end - op.start <= deadline;
  const isStillInTime = (op: Op) => op.type === 'invoke' && end - op.start <= deadline;

  const waitEnd = new Map<Op, number>();
  for (const op of ops.toReversed()) {
    const later = ops.slice(ops.indexOf(op) + 1);
    const ofType = later.filter(({ client, f }) => client === op.client && f === op.f);
    const worksBetween = later.some(
      (each) => each.f === op.f && isServed(each) && each.start < (ofType[0]?.start ?? 0),
    );
    const again = ofType[0];
    const isUnrelated =
      again !== undefined &&
      !isServed(again) &&
      !isStillInTime(again) &&
      later.some((each) => each.client === op.client && isServed(each) && each.end < again.start) &&
      calmBetween(op.end, again.start, faults) > deadline;
    const sameType = (op.type === 'fail' && worksBetween) || isUnrelated ? undefined : again;
    const next = isAnswered(op) ? [] : [later[0], later.find(({ client }) => client === op.client), sameType];
    const idleBefore = (each: Op) => (isServed(each) || isStillInTime(each) ? Math.max(0, each.start - op.end) : 0);
    const longest = Math.max(op.end, ...next.map((each) => (each ? waitEnd.get(each)! - idleBefore(each) : 0)));
    waitEnd.set(op, Math.min(longest, ...ofType.filter(isServed).map((each) => each.end)));
  }

  const isStall = ({ from, to }: Span) => {
    const waiting = new Set(ops.filter((op) => op.start <= from && waitEnd.get(op)! >= to).map(({ client }) => client));
    const served = ops.filter((op) => isServed(op) && from < op.end && op.end < to && !waiting.has(op.client));
    return waiting.size > new Set(served.map(({ client }) => client)).size;
  };
  const times = [...new Set(ops.flatMap((op) => [op.start, op.end, waitEnd.get(op)!]))].sort((a, b) => a - b);
  const stalls = times.flatMap((from, index) => {
    let last = index;
    while (last + 1 < times.length && isStall({ from, to: times[last + 1]! })) last += 1;
    return last === index ? [] : [{ from, to: times[last]! }];
  });

  const answers = ops.filter(isAnswered);
  const first = (some: readonly Op[]) => Math.min(...some.map((op) => op.end));
  const measuredFrom = Math.min(answers.length === 0 ? 0 : first(answers), ...faults.map(({ from }) => from));
  const started = answers.filter(({ start }) => start >= first(answers));
  const calm = started.filter((op) => !faults.some(({ from, to }) => from < op.end && op.start < to));
  const usual = calm.length > 0 ? 3 * medianLatency(calm) : Math.min(setting.timeout, 3 * medianLatency(started));
  const limit = Math.min(deadline, usual);
  const outages = union(after(stalls, measuredFrom).filter((stall) => size(stall) > deadline)).map(({ from, to }) => {
    const strike = faults.find((fault) => from <= fault.from && fault.from <= from + limit);
    return { from: strike?.from ?? from, to };
  });

  /**
   * The figures of a run's only fault, if it is clean and the service recovers from it.
   * @param failover how long the failover took, if there was one
   */
  const ofOnlyFault = (losesLeader: boolean, failover = 0) => {
    const fault = faults[0]!;
    const later = ops.filter(({ start }) => start >= fault.from);
    const writes = later.filter(({ f }) => !reads.includes(f));
    const probes = (writes.some(({ start }) => start <= fault.from + deadline) ? writes : later).filter(isAnswered);
    const answer = probes.find((op) => op.end === first(probes));
    const own = after(outages, fault.from).filter((each) => size(each) > limit && each.from <= fault.to + deadline);
    if (answer === undefined || own.some(({ to }) => !answers.some((op) => op.end >= to + limit))) return null;
    const abnormal = union(after(stalls, fault.from).filter((stall) => size(stall) > limit));
    const stall = abnormal.findLast(({ from }) => from < answer.end);
    const resumed = stall === undefined ? fault.from : answer.start > stall.to + limit ? stall.to : answer.end;
    const asked = abnormal[0]?.from ?? fault.from;
    const asksLate = asked > fault.from + deadline && asked < resumed;
    // The history does not show when there is a leader again. That time matters unless a write has waited for it.
    if (
      losesLeader &&
      (asksLate || asked > fault.from + failover || resumed !== answer.end || reads.includes(answer.f))
    )
      return null;
    const periods = union([{ from: fault.from, to: asksLate ? fault.from + resumed - asked : resumed }, ...own]);
    const longest = periods.toSorted((a, b) => size(b) - size(a))[0]!;
    const recovered = longest.to;
    const watched = after(stalls, fault.from).map(
      ({ from, to }) => Math.min(to, Math.max(recovered, answer.end)) - from,
    );
    const inOutages = own.flatMap((outage) =>
      after(stalls, outage.from).map(({ from, to }) => Math.min(to, outage.to) - from),
    );
    return {
      'recovery-time': size(longest),
      unavailability: Math.max(0, ...watched, ...inOutages),
    };
  };
  const inWindow = ops.filter(({ start }) => measuredFrom <= start && start < setting.settle);
  const finished = (inWindow.length > 0 ? inWindow : ops).filter(
    ({ type, start }) => type !== 'invoke' || end - start > setting.timeout,
  );
  const ofRun = {
    availability:
      finished.length === 0
        ? undefined
        : finished.filter(({ type }) => type === 'ok' || type === 'fail').length / finished.length,
    'available-time':
      answers.length === 0 ? 0 : 1 - outages.reduce((sum, span) => sum + size(span), 0) / (end - measuredFrom),
  };
  return { outages, firstAnswer: first(answers), ofRun, ofOnlyFault };
}

/** The length of an interval. If it starts and ends during faults, only the time without a fault counts. */
function calmBetween(start: number, end: number, faults: readonly Span[]): number {
  const startsInFault = faults.some(({ from, to }) => from < start && start <= to);
  if (!startsInFault || !faults.some(({ from, to }) => from <= end && end < to)) return end - start;
  let [calm, reached] = [0, start];
  for (const { from, to } of faults.toSorted((a, b) => a.from - b.from)) {
    calm += Math.max(0, Math.min(from, end) - reached);
    reached = Math.max(reached, to);
  }
  return calm + Math.max(0, end - reached);
}
