import { redundantAmong } from '../../faults/redundant.js';
import { Service } from '../../metrics/availability/service.js';
import type { MeasuredRun } from '../../metrics/metric.js';
import type { LiveRun } from '../live-run.js';
import type { ObservedRun } from '../observed-run.js';
import { figuresOf } from '../recording/figures.js';
import { latenciesOf } from '../recording/latencies.js';
import { measuredRunOf } from '../recording/measured-run.js';
import { outageRuleOf } from '../recording/outage-rule.js';
import type { FaultEpisode, RunResult } from '../run-result.js';
import type { SealedResult } from '../sealed-result.js';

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
