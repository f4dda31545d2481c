import type { HistoryEvent } from '../../src/workloads/history.js';

// A second implementation of "Outages, recovery and failover" in docs/reference/metrics.md, sentence by sentence. It reads
// only the client history, shares no code with src/metrics, and uses brute force.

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
  readonly end: number;
  /** The operations that the data model can reject, and those that only read. */
  readonly rejectable: readonly string[];
  readonly reads: readonly string[];
  readonly faults: readonly (Span & { readonly isDisruptive: boolean })[];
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

/** Times are in microseconds. Infinity stands for a censored sample, undefined for none. */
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
    const next = isAnswered(op) ? [] : [later[0], later.find(({ client }) => client === op.client), ofType[0]];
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
  const outages = union(stalls.filter((stall) => size(stall) > deadline));

  const answers = ops.filter(isAnswered);
  const first = (some: readonly Op[]) => Math.min(...some.map((op) => op.end));
  const resumed = ({ to }: Span) => first(answers.filter((op) => op.end >= to));
  const ofFaults = faults.map((fault) => {
    const own = outages.filter(({ from, to }) => {
      const active = faults.filter((each) => each.from <= from + deadline && each.to >= from - deadline);
      const isLatest = [active, active.filter(({ isDisruptive }) => isDisruptive)].some(
        (some) => some.includes(fault) && !some.some((each) => each.from > fault.from),
      );
      return isLatest || (from <= fault.from && fault.from < to);
    });
    if (!fault.isDisruptive && own.length === 0 && !outages.some(({ from }) => fault.from <= from && from <= fault.to))
      return { 'recovery-time': undefined, unavailability: undefined };
    const later = ops.filter(({ start }) => start >= fault.from);
    const writes = later.filter(({ f }) => !reads.includes(f));
    const answer = first(
      (writes.some(({ start }) => start <= fault.from + deadline) ? writes : later).filter(isAnswered),
    );
    const ends = [...(later.length > 0 ? [answer] : []), ...own.map(resumed)];
    return {
      'recovery-time': ends.length === 0 ? undefined : Math.max(...ends) - fault.from,
      unavailability: Math.max(
        0,
        ...stalls.map(({ from, to }) => Math.min(to, answer) - Math.max(from, fault.from)),
        ...own.map((outage) =>
          resumed(outage) === Infinity ? Infinity : outage.to - Math.max(outage.from, fault.from),
        ),
      ),
    };
  });
  const finished = ops.filter(({ type }) => type !== 'invoke');
  const ofRun = {
    availability:
      finished.length === 0 ? undefined : finished.filter(({ type }) => type !== 'info').length / finished.length,
    'available-time': answers.length === 0 ? 0 : 1 - outages.reduce((sum, span) => sum + size(span), 0) / end,
  };
  return { outages, firstAnswer: first(answers), ofRun, ofFaults };
}
