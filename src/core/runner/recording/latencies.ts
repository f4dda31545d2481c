import { dividedLatencies, latencyPartsOf } from '../../metrics/availability/latency-parts.ts';
import { rangeOf, timedOperationsOf } from '../../metrics/availability/operation-latency.ts';
import type { MeasuredRun } from '../../metrics/metric.ts';
import type { ObservedRun } from '../observed-run.ts';
import type { RunResult } from '../run-result.ts';

type Latencies = Pick<RunResult, 'latencies' | 'latencyRange' | 'partLatencies' | 'partRanges'>;

/** @param run null if the run was not measured */
export function latenciesOf({ scenario, simulation, episodes }: ObservedRun, run: MeasuredRun | null): Latencies {
  const timed = run === null ? [] : timedOperationsOf(run);
  const latencies = new Float64Array(timed.map(({ latencyUs }) => latencyUs));
  if (run === null || timed.length === 0) return { latencies, latencyRange: null };
  const { clients, network } = scenario;
  const regions = network.sites ?? scenario.regions ?? {};
  const homes = new Map(Object.entries(regions).flatMap(([region, names]) => names.map((name) => [name, region])));
  const entries = new Map(episodes.map(({ id, entry }) => [id, entry.path]));
  const partLatencies = dividedLatencies(timed, run, {
    parts: latencyPartsOf(clients.workload, regions),
    regionOf: (client) => homes.get(simulation.nameOf(client)),
    entryOf: (fault) => entries.get(fault)!,
  });
  const ranges = [...Map.groupBy(partLatencies, ({ metric }) => metric)].map(([metric, parts]) => [
    metric,
    rangeOf(...parts.map(({ values }) => values)),
  ]);
  return { latencies, latencyRange: rangeOf(latencies), partLatencies, partRanges: Object.fromEntries(ranges) };
}
