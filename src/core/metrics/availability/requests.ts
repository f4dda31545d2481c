// Counts what became of the clients' requests during each fault, and without faults.
import type { Microseconds } from '../../sim/message.ts';
import type { MeasuredRun } from '../metric.ts';
import { clipped, lastOverlapping, lengthOf, merged, type Period, totalOf } from '../timeline/periods.ts';
import type { Fault } from '../timeline/timeline.ts';

/** The finished operations that overlap a fault or its recovery. */
export interface RequestCount {
  /** The ID of the fault, or null for the time without faults. */
  readonly fault: number | null;
  answered: number;
  /** The operations that were aborted or given up. */
  failed: number;
  timeUs: Microseconds;
}

interface FaultPeriod extends Period {
  readonly fault: Fault;
}

/** @param kindOf faults of one kind may share a table, so an operation counts for only one of them */
export function requestCountsOf(run: MeasuredRun, kindOf: (fault: Fault) => string): readonly RequestCount[] {
  const { service, disturbances } = run;
  if (!service.hasOperations) return [];
  const counts = new Map<number | null, RequestCount>();
  const countOf = (fault: number | null) =>
    counts.getOrInsertComputed(fault, () => ({ fault, answered: 0, failed: 0, timeUs: 0 }));
  // The clients of some workloads stop before the run ends.
  const untilUs = service.operations.reduce((last, { endedUs }) => Math.max(last, endedUs ?? run.endUs), 0);
  const periods = withRecoveries(run);
  const kinds = [...Map.groupBy(periods, ({ fault }) => kindOf(fault)).values()].map((own) => disjoint(own, untilUs));
  for (const part of kinds.flat()) countOf(part.fault.id).timeUs += lengthOf(part);
  // The start-up would distort the comparison with a fault.
  const fromUs = periods.length === 0 ? 0 : Math.min(disturbances.measuredFromUs, untilUs);
  const calm = countOf(null);
  calm.timeUs = untilUs - fromUs - totalOf(clipped(merged(periods), fromUs, untilUs));

  service.operations.forEach((operation) => {
    if (operation.outcome === null) return;
    const isAnswer = service.rule.isAnswer(operation);
    let isCalm = operation.invokedUs >= fromUs;
    for (let kind = 0; kind < kinds.length; kind += 1) {
      const part = lastOverlapping(kinds[kind]!, operation.invokedUs, operation.endedUs!);
      if (part === undefined) continue;
      addRequest(counts.get(part.fault.id)!, isAnswer);
      isCalm = false;
    }
    if (isCalm) addRequest(calm, isAnswer);
  });
  return [...counts.values()];
}

function addRequest(count: RequestCount, isAnswer: boolean): void {
  if (isAnswer) count.answered += 1;
  else count.failed += 1;
}

function withRecoveries({ timeline, incidents }: MeasuredRun): readonly FaultPeriod[] {
  const recoveredUs = new Map(incidents.map(({ mainFault, recovery }) => [mainFault, recovery.untilUs]));
  return timeline.faults.map((fault) => ({
    fault,
    fromUs: fault.fromUs,
    untilUs: Math.max(fault.untilUs, recoveredUs.get(fault) ?? 0),
  }));
}

/** Gives each moment before `endUs` to the period that has begun last among those that cover it. */
function disjoint(periods: readonly FaultPeriod[], endUs: Microseconds): readonly FaultPeriod[] {
  const parts: FaultPeriod[] = [];
  const open: FaultPeriod[] = [];
  for (const [index, period] of periods.entries()) {
    open.push(period);
    const nextUs = Math.min(periods[index + 1]?.fromUs ?? endUs, endUs);
    let { fromUs } = period;
    while (open.length > 0 && fromUs < nextUs) {
      const latest = open.at(-1)!;
      const untilUs = Math.min(latest.untilUs, nextUs);
      if (untilUs > fromUs) parts.push({ fault: latest.fault, fromUs, untilUs });
      if (latest.untilUs <= nextUs) open.pop();
      fromUs = Math.max(fromUs, untilUs);
    }
  }
  return parts;
}
