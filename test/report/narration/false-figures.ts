import type { TraceRow } from '../../../src/core/runner/scenario-result.ts';
import { type Facts, isDuration } from './facts.ts';

/** Reports round their figures to three digits. */
const ROUNDING_US = 11_000;
const DEADLINE_US = 1_000_000;

interface Operation {
  readonly client: string;
  readonly f: unknown;
  readonly fromUs: number;
  readonly untilUs: number;
  readonly end: TraceRow | undefined;
  readonly isOverdraft: boolean;
}

/** A run of one seed, as its trace shows it. */
interface Seen {
  readonly facts: Facts;
  readonly endUs: number;
  readonly operations: readonly Operation[];
  rows(kinds: string, fields?: object): TraceRow[];
}

type Claim = readonly [sentence: RegExp, isTrue: (seen: Seen, ...parts: string[]) => unknown];

const microseconds = (text: string) =>
  Number.parseFloat(text.replaceAll(',', '')) * (text.endsWith('ms') ? 1e3 : text.endsWith('µs') ? 1 : 1e6);
const hasResponse = ({ end }: Operation) => end?.kind === 'ok' || end?.refused === true;
/** In these workloads, only a compare-and-set or an overdraft is refused by the data model. Any other refusal is an abort. */
const isAnswered = (each: Operation) =>
  each.end?.kind === 'ok' || (hasResponse(each) && (each.f === 'cas' || each.isOverdraft));
const isServed = (each: Operation) => isAnswered(each) && each.untilUs - each.fromUs <= DEADLINE_US;
const isShare = (percent: string, some: number, all: number) => Math.abs(Number(percent) - (100 * some) / all) <= 0.11;

function periodOf(length: string, start: string) {
  return {
    fromUs: microseconds(start) + ROUNDING_US,
    untilUs: microseconds(start) + microseconds(length) - ROUNDING_US,
  };
}

/** The start-up ends with the first answer or the first fault. */
function startUpOf({ operations, rows }: Seen): number {
  const answers = operations.filter(isAnswered).map(({ untilUs }) => untilUs);
  return answers.length === 0 ? 0 : Math.min(...answers, ...rows('fault').map(({ timeUs }) => timeUs));
}

/** The operations that are invoked between the start-up and the settle phase, or all if there are none. */
function measuredIn(seen: Seen): readonly Operation[] {
  const startUs = startUpOf(seen);
  const inside = seen.operations.filter(({ fromUs }) => startUs <= fromUs && fromUs < seen.facts.scenario.run.forUs);
  return inside.length > 0 ? inside : seen.operations;
}

const isDegrading = ({ verb }: TraceRow) => ['link', 'disk', 'slow', 'flood', 'deploy'].includes(String(verb));

/** Whether a time is the distance from the start of a fault to one of these rows. */
function followsFault({ rows }: Seen, time: string, ends: readonly TraceRow[]): boolean {
  return rows('fault', { phase: 'start' }).some((fault) =>
    ends.some(({ timeUs }) => isDuration(time, timeUs - fault.timeUs)),
  );
}

/** If a leader's messages are only slow or lost, its loss counts from its last sign of life. */
function followsLoss(seen: Seen, time: string, ends: readonly TraceRow[]): boolean {
  const degraded = seen.rows('fault', { phase: 'start' }).find(isDegrading);
  const signs = seen.rows('deliver').filter(({ timeUs }) => degraded !== undefined && timeUs >= degraded.timeUs);
  const lastSigns = seen
    .rows('suspect')
    .flatMap(({ node, suspect, timeUs }) =>
      signs.filter((row) => row.node === node && row.from === suspect && row.timeUs <= timeUs).slice(-1),
    );
  return (
    followsFault(seen, time, ends) ||
    lastSigns.some((sign) => ends.some(({ timeUs }) => isDuration(time, timeUs - sign.timeUs)))
  );
}

/** A fault on a node that is already suspected is detected at once. */
function faultsOnSuspects({ rows }: Seen): readonly TraceRow[] {
  return rows('fault', { phase: 'start' }).filter(({ nodes, timeUs }) =>
    rows('suspect').some((row) => row.timeUs <= timeUs && (nodes as readonly unknown[]).includes(row.suspect)),
  );
}

/** A leader that has lost its majority can notice the failure before any follower does. */
function stepDowns({ facts, rows }: Seen): readonly TraceRow[] {
  return rows('role').filter(
    (row) =>
      facts.last(facts.trace.indexOf(row) - 1, 'role', { node: row.node })?.role === facts.scenario.protocol.leaderRole,
  );
}

/** The replicated log with which a node ends the run, if it has never lost a write. */
function finalLog({ rows }: Seen, node: string): string {
  const log: unknown[] = [];
  for (const row of rows('append truncate', { node, name: 'log' })) {
    log.length = row.kind === 'append' ? Number(row.index) - 1 : Number(row.length);
    if (row.kind === 'append') log.push(row.entry);
  }
  return JSON.stringify(log);
}

/** Matches a row of a recovery table, and captures its maximum. A lower limit ends with no event of the run. */
const tableRow = (name: string) => new RegExp(`^  ${name} [^≥\\n]* ([\\d.,]+ [mµ]?s)$`, 'gm');

const claims: Readonly<Record<string, Claim>> = {
  header: [
    / on (\d+) nodes(?: · (\d+) clients?)? · seed 1 · (\S+ s) virtual/g,
    ({ facts, operations, endUs }, nodes, clients = '0', time) =>
      facts.scenario.nodes.length === Number(nodes) &&
      new Set(operations.map(({ client }) => client)).size === Number(clients) &&
      isDuration(time, endUs),
  ],
  clientOutage: [
    /for (\S+ \S+) starting at (\S+ \S+), no (\S+) of (\S+) succeeded within 1 s(; the run ended)?/g,
    ({ operations }, length, start, f, client, isFinal) => {
      const { fromUs, untilUs } = periodOf(length, start);
      const own = operations.filter((each) => each.client === client && each.f === f);
      const isRefuted = own.some(
        (each) => isServed(each) && each.untilUs > fromUs && (isFinal || each.untilUs < untilUs),
      );
      return !isRefuted && own.some((each) => each.fromUs <= fromUs && !isServed(each));
    },
  ],
  outage: [
    /for (\S+ \S+) starting at (\S+ \S+), some or all operations were unavailable to (?:c1|most of the active clients)(; the run ended)?/g,
    ({ operations }, length, start, isFinal) => {
      const { fromUs, untilUs } = periodOf(length, start);
      const during = operations.filter((each) => each.untilUs > fromUs && each.fromUs < untilUs);
      const clientsOf = (some: readonly Operation[]) => new Set(some.map(({ client }) => client)).size;
      const isLater = (each: Operation) => isAnswered(each) && each.untilUs > untilUs + 2 * ROUNDING_US;
      return (
        2 * clientsOf(during.filter((each) => !isServed(each))) > clientsOf(during) &&
        !(isFinal && operations.some(isLater))
      );
    },
  ],
  availableTime: [
    /available-time (\S+) %/g,
    (seen, percent) => {
      const { operations, endUs, rows } = seen;
      const startUs = startUpOf(seen);
      const missed = operations.filter((each) => !isServed(each));
      const downUs = (1 - Number(percent) / 100) * (endUs - startUs);
      // A late answer during which nobody else was served is certainly downtime, and time before the first miss is not.
      const certain = missed.filter(
        (late) =>
          isAnswered(late) &&
          !operations.some((each) => isServed(each) && each.untilUs > late.fromUs && each.untilUs < late.untilUs),
      );
      const leastUs = Math.max(
        0,
        ...certain.map(({ fromUs, untilUs }) => untilUs - Math.max(fromUs, rows('fault')[0]?.timeUs ?? startUs)),
      );
      const mostUs = operations.some(isAnswered) ? endUs - (missed[0]?.fromUs ?? endUs) : endUs;
      return downUs >= leastUs - ROUNDING_US && downUs <= mostUs + ROUNDING_US;
    },
  ],
  abortRate: [
    /^ {2}abort-rate per transaction +(?:1 +)?(\S+) %/gm,
    (seen, percent) => {
      const operations = measuredIn(seen);
      const aborted = operations.filter((each) => hasResponse(each) && !isAnswered(each));
      return isShare(percent, aborted.length, operations.filter(({ end }) => end).length);
    },
  ],
  latency: [
    /operation-latency(?:\.p50)? ([\d.]+ [µm]?s)(?! during)/g,
    (seen, median) => {
      // An unanswered operation counts for longer than its own wait, so it only bounds the median from below.
      const counted = measuredIn(seen).filter(({ end }) => end?.kind === 'ok' || end?.kind === 'info');
      const times = counted.map(({ fromUs, untilUs }) => untilUs - fromUs).sort((a, b) => a - b);
      const medianUs = times[Math.ceil(times.length / 2) - 1] ?? 0;
      const isExact = measuredIn(seen).every(hasResponse);
      return isDuration(median, medianUs) || (!isExact && microseconds(median) > medianUs);
    },
  ],
  leaderChanges: [
    /leader-changes (\d+)/g,
    ({ facts, rows }, count) => {
      const leaders = rows('role', { role: facts.scenario.protocol.leaderRole }).map(({ node }) => node);
      return leaders.filter((node, index) => index > 0 && node !== leaders[index - 1]).length === Number(count);
    },
  ],
  detection: [
    tableRow('detection-time'),
    (seen, time) => followsLoss(seen, time, [...seen.rows('suspect'), ...stepDowns(seen), ...faultsOnSuspects(seen)]),
  ],
  failover: [
    tableRow('failover-time'),
    (seen, time) => followsLoss(seen, time, seen.rows('role', { role: seen.facts.scenario.protocol.leaderRole })),
  ],
  recovery: [
    tableRow('recovery-time'),
    (seen, time) => {
      // A recovery starts with a fault, a stall or a vacancy, and ends with an answer, a stall or a vacancy.
      // Only an operation bounds a stall. A vacancy ends when a leader is elected, or when a fault releases the old one.
      const edges = seen.operations.flatMap(({ fromUs, untilUs }) => [fromUs, untilUs]);
      const faults = seen.rows('fault', { phase: 'start' });
      const timesOf = (rows: readonly TraceRow[]) => rows.map(({ timeUs }) => timeUs);
      const elections = seen.rows('role', { role: seen.facts.scenario.protocol.leaderRole });
      const starts = [...timesOf([...faults, ...stepDowns(seen)]), ...(faults.some(isDegrading) ? edges : [])];
      const ends = [...edges, ...timesOf([...elections, ...seen.rows('fault', { phase: 'end' })])];
      // The idle time from an election to the next request does not count.
      const idleTimes = elections.flatMap(({ timeUs }) => {
        const next = seen.operations.find(({ fromUs }) => fromUs > timeUs);
        return next === undefined ? [] : [next.fromUs - timeUs];
      });
      const lasts = (lengthUs: number) => [0, ...idleTimes].some((idleUs) => isDuration(time, lengthUs - idleUs));
      return microseconds(time) === 0 || starts.some((fromUs) => ends.some((untilUs) => lasts(untilUs - fromUs)));
    },
  ],
  catchUp: [
    tableRow('catch-up-time'),
    ({ rows }, time) => {
      const ends = rows('fault', { phase: 'end' });
      // Another fault may suspend the measurement, from its start to the end of some fault.
      const suspensions = rows('fault', { phase: 'start' }).flatMap((start) =>
        ends.map((end) => [start.timeUs, end.timeUs] as const),
      );
      return ends.some(({ timeUs: fromUs }) =>
        [...rows('durable'), ...ends].some(({ timeUs: untilUs }) => {
          const within = suspensions.filter(([start, end]) => fromUs <= start && start < end && end <= untilUs);
          return [0, ...within.map(([start, end]) => end - start)].some((gapUs) =>
            isDuration(time, untilUs - fromUs - gapUs),
          );
        }),
      );
    },
  ],
  neverCaughtUp: [
    /Unfinished at the end of the run:[\w\s,.-]*?catch-up-time\s+\d+\s+of/g,
    (seen) => {
      const replicas = seen.facts.scenario.nodes.filter(({ role }) => role !== 'view-service');
      const isAnyDown = replicas.some(({ name }) => !seen.facts.isRunning(seen.facts.trace.length, name));
      return (
        isAnyDown ||
        seen.rows('fault', { verb: 'restore' }).length > 0 ||
        new Set(replicas.map(({ name }) => finalLog(seen, name))).size > 1
      );
    },
  ],
  faultTime: [
    /▲ [^·\n]* at ([\d.]+ m?s)/g,
    ({ rows }, time) => rows('fault', { phase: 'start' }).some(({ timeUs }) => isDuration(time, timeUs)),
  ],
  chart: [
    /^responses +(\S+)/gm,
    ({ operations, endUs }, bars) => {
      const busy = new Set(
        operations.filter(isAnswered).map(({ untilUs }) => Math.floor((untilUs * bars.length) / endUs)),
      );
      return [...bars].every((bar, index) => (bar !== '_') === busy.has(index));
    },
  ],
};

export const CLAIMS: readonly string[] = Object.keys(claims);

/** Checks the statements in the report of one seed. The report must be wide enough that no sentence is wrapped. */
export function checkReport(report: string, facts: Facts): readonly { claim: string; text: string; isTrue: boolean }[] {
  const rows = (kinds: string, fields?: object) => facts.upTo(facts.trace.length, kinds, fields);
  const endUs = facts.scenario.run.forUs + facts.scenario.run.settleUs;
  const operations = rows('invoke').map(({ node, f, timeUs, process, sequence }): Operation => {
    const [end] = rows('ok fail info', { process, sequence });
    const attempts = end?.kind === 'fail' ? rows('transaction:begun', { session: process, sequence }) : [];
    const isOverdraft = attempts.some(({ transaction }) => rows('transaction:decided', { transaction })[0]?.refused);
    return { client: node!, f, fromUs: timeUs, untilUs: end?.timeUs ?? endUs, end, isOverdraft };
  });
  return Object.entries(claims).flatMap(([claim, [sentence, isTrue]]) =>
    [...report.matchAll(sentence)].map(([text, ...parts]) => ({
      claim,
      text,
      isTrue: Boolean(isTrue({ facts, endUs, operations, rows }, ...parts)),
    })),
  );
}
