import { redundantAmong } from '../../faults/redundant.ts';
import { Service } from '../../metrics/availability/service.ts';
import type { MeasuredRun } from '../../metrics/metric.ts';
import type { LiveRun } from '../live-run.ts';
import type { ObservedRun } from '../observed-run.ts';
import { figuresOf } from '../recording/figures.ts';
import { latenciesOf } from '../recording/latencies.ts';
import { measuredRunOf } from '../recording/measured-run.ts';
import { outageRuleOf } from '../recording/outage-rule.ts';
import type { FaultEpisode, RunResult } from '../run-result.ts';
import type { SealedResult } from '../sealed-result.ts';

/** The number of time slices in which completed operations are counted. */
const SLICES = 60;

/** Fixes the trace hash and the metrics, so that time can pass without changing them. A second call does nothing. */
export function sealFigures(run: LiveRun): void {
  run.sealed ??= sealedResultOf(run);
}

/** Converts what the observers of a run have measured so far to plain data. */
export function sealedResultOf(run: LiveRun): SealedResult {
  const { scenario, simulation, seed, observers } = run;
  const { operations } = observers.history;
  const rule = outageRuleOf(scenario, observers.refusals);
  const service = new Service(operations, Math.max(1, simulation.now()), rule, observers.recorder?.timeline().faults);
  const measured = observers.recorder === null ? null : measuredRunOf(scenario, observers, service);
  const ok = service.answered.filter(({ outcome }) => outcome === 'ok').length;
  const fail = service.answered.length - ok;
  return {
    seed,
    hash: simulation.hash.toString(),
    payloadHash: run.options.hashPayloads ? simulation.payloads.toString() : null,
    events: simulation.events,
    virtualTimeUs: simulation.now(),
    operations: { ok, fail, info: operations.length - ok - fail },
    faults: faultsOf(run),
    ...(measured === null ? { metrics: {} } : figuresOf(run, measured)),
    ...latenciesOf(run, measured),
    answers: service.slices(SLICES),
    outages: measured === null ? [] : outagesOf(run, measured),
  };
}

function faultsOf({ simulation, observers, episodes }: ObservedRun): readonly FaultEpisode[] {
  const redundant = redundantAmong(episodes);
  return episodes.map((episode) => {
    const { id, entry, startUs, endUs, waitedUs, match, retries = 0 } = episode;
    const nodes = episode.nodes.map((node) => simulation.nameOf(node));
    const isIdle = observers.effects.hadNoEffect(episode) || simulation.deployments.wasSkipped(id);
    const result = { id, entry: entry.path, verb: entry.verb, nodes, startUs, endUs, waitedUs };
    if (isIdle || redundant.has(episode)) Object.assign(result, { noEffect: true });
    if (retries > 0) Object.assign(result, { retries });
    if (match !== null && entry.timing.kind === 'drawn') Object.assign(result, { match });
    return result;
  });
}

function outagesOf({ simulation }: ObservedRun, { outages }: MeasuredRun): RunResult['outages'] {
  return outages.listed.map(({ client, ...outage }) => {
    return { client: client === null ? null : simulation.nameOf(client), ...outage };
  });
}
