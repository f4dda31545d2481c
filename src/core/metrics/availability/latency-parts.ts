// Divides the latencies of a run by operation, by the client's region, and by whether a fault was active.
import type { Microseconds, NodeId } from '../../sim/message.ts';
import type { WorkloadDefinition } from '../../workloads/workload.ts';
import { type MeasuredRun, type Metric, NO_FAULT } from '../metric.ts';
import { PERCENTILE_PATTERN } from '../statistics/statistics.ts';
import { firstStartingFrom, lengthOf } from '../timeline/periods.ts';
import { calmPeriodOf } from './fault-rates.ts';
import {
  LATENCY,
  LATENCY_DURING_FAULT,
  LATENCY_PART,
  LATENCY_WITHOUT_FAULTS,
  type TimedOperation,
} from './operation-latency.ts';

/** A part by operation or by region. */
export interface LatencyPart extends Metric {
  readonly by: 'operation' | 'region';
  /** The name of the operation or the region. */
  readonly group: string;
}

/** After `operation-latency.`, these words already have a meaning. */
const RESERVED = new RegExp(`^(min|mean|max|${PERCENTILE_PATTERN}|during-fault|without-faults)$`);

/** The parts that a scenario has besides the common metrics. A region that is named like an operation has none. */
export function latencyPartsOf(
  workload: WorkloadDefinition | null | undefined,
  regions: Readonly<Record<string, unknown>> = {},
): readonly LatencyPart[] {
  if (workload == null) return [];
  const operations = Object.keys(workload.model.operations);
  const partOf = (by: LatencyPart['by'], group: string, which: string): LatencyPart => {
    return { ...LATENCY_PART, name: `${LATENCY}.${group}`, about: `The ${LATENCY} of ${which}.`, by, group };
  };
  const parts = [
    ...operations.map((f) => partOf('operation', f, `the operation ${f}`)),
    ...Object.keys(regions)
      .filter((region) => !operations.includes(region))
      .map((region) => partOf('region', region, `the clients in ${region}`)),
  ];
  return parts.filter(({ group }) => !RESERVED.test(group));
}

export function isLatencyPart(metric: Metric): metric is LatencyPart {
  return 'by' in metric;
}

/** The latencies of one part, in microseconds. Those during faults are kept apart by fault entry. */
export interface PartLatencies {
  readonly metric: string;
  readonly entry: string;
  readonly values: Float64Array;
}

/** How the runner's names relate to what a run has recorded. */
export interface PartNames {
  readonly parts: readonly LatencyPart[];
  regionOf(client: NodeId): string | undefined;
  entryOf(fault: number): string;
}

export function dividedLatencies(
  timed: readonly TimedOperation[],
  run: MeasuredRun,
  names: PartNames,
): readonly PartLatencies[] {
  const listsBy = (by: LatencyPart['by']) =>
    new Map<string | undefined, number[]>(names.parts.filter((part) => part.by === by).map(({ group }) => [group, []]));
  const lists = { operation: listsBy('operation'), region: listsBy('region') };
  const byEntry = new Map<string, number[]>();
  const calm: number[] = [];
  const faultDuring = faultFinder(run);
  const isCalm = calmTest(run);
  timed.forEach(({ operation, latencyUs }) => {
    const { f, client, invokedUs } = operation;
    lists.operation.get(f)?.push(latencyUs);
    if (lists.region.size > 0) lists.region.get(names.regionOf(client))?.push(latencyUs);
    const fault = faultDuring(invokedUs, invokedUs + latencyUs);
    if (fault !== null) byEntry.getOrInsert(names.entryOf(fault), []).push(latencyUs);
    else if (isCalm(invokedUs)) calm.push(latencyUs);
  });
  const all = [
    ...names.parts.map(({ name, by, group }) => ({ metric: name, entry: NO_FAULT, list: lists[by].get(group)! })),
    ...[...byEntry].map(([entry, list]) => ({ metric: LATENCY_DURING_FAULT, entry, list })),
    { metric: LATENCY_WITHOUT_FAULTS, entry: NO_FAULT, list: calm },
  ];
  return all
    .filter(({ list }) => list.length > 0)
    .map(({ list, ...part }) => ({ ...part, values: new Float64Array(list) }));
}

/**
 * Returns a function that finds a fault which is active during an operation. It prefers the last that has started, and
 * otherwise takes the one that ends last. An instantaneous fault is never active.
 */
function faultFinder({ episodes, endUs }: MeasuredRun): (fromUs: Microseconds, untilUs: Microseconds) => number | null {
  const faults = episodes
    .map((episode) => ({ id: episode.id, fromUs: episode.startUs, untilUs: episode.endUs ?? endUs }))
    .filter((fault) => lengthOf(fault) > 0);
  const longestSoFar = [...faults];
  for (let index = 1; index < faults.length; index += 1)
    if (longestSoFar[index - 1]!.untilUs > faults[index]!.untilUs) longestSoFar[index] = longestSoFar[index - 1]!;
  return (fromUs, untilUs) => {
    const last = firstStartingFrom(faults, untilUs) - 1;
    if (last < 0) return null;
    const fault = faults[last]!.untilUs > fromUs ? faults[last]! : longestSoFar[last]!;
    return fault.untilUs > fromUs ? fault.id : null;
  };
}

/** Returns a function that says whether an operation which overlaps no fault is also free of their effects. */
function calmTest(run: MeasuredRun): (invokedUs: Microseconds) => boolean {
  const calm = run.episodes.length === 0 ? run.window : calmPeriodOf(run, run.window.fromUs);
  return (invokedUs) => calm !== undefined && calm.fromUs <= invokedUs && invokedUs < calm.untilUs;
}
