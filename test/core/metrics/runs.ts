import { Outages } from '../../../src/core/metrics/availability/outages.ts';
import { Service } from '../../../src/core/metrics/availability/service.ts';
import { MeasuredWindow } from '../../../src/core/metrics/availability/window.ts';
import type { MeasuredEpisode } from '../../../src/core/metrics/measured-episode.ts';
import type { MeasuredRun } from '../../../src/core/metrics/metric.ts';
import { disturbancesOf } from '../../../src/core/metrics/timeline/disturbances.ts';
import { incidentsOf } from '../../../src/core/metrics/timeline/incidents.ts';
import type { NodeId } from '../../../src/core/sim/message.ts';
import { type ClientOperation, isAnswered } from '../../../src/core/workloads/history-recorder.ts';

/** An operation of a hand-made run. */
export function operation(outcome: ClientOperation['outcome'], given: Partial<ClientOperation> = {}): ClientOperation {
  const endedUs = outcome === null ? null : 200;
  return {
    client: 3 as NodeId,
    process: 0,
    sequence: 1,
    f: 'write',
    key: 'x1',
    value: 1,
    invokedUs: 100,
    endedUs,
    ...given,
    outcome,
  };
}

/** The service of a hand-made run, in which every definite failure is an answer. */
export function serviceOf(
  operations: readonly ClientOperation[],
  endUs: number,
  outageThresholdUs = 1_000_000,
): Service {
  return new Service(operations, endUs, {
    outageThresholdUs,
    isAnswer: isAnswered,
    isWrite: ({ f }) => f !== 'read',
  });
}

/** An operation answered at a time, and invoked just before. */
export function answeredAt(endedUs: number): ClientOperation {
  return operation('ok', { invokedUs: Math.max(0, endedUs - 10), endedUs });
}

/** A crash of n1 that, by default, does not disable the leader. */
export function episode(given: Partial<MeasuredEpisode>): MeasuredEpisode {
  return {
    id: 0,
    nodes: [0 as NodeId],
    disabled: [],
    startUs: 1000,
    endUs: 2000,
    wasSuspected: false,
    disrupts: true,
    members: [],
    holder: null,
    holderEpoch: 0,
    disablesLeader: false,
    hitUs: given.startUs ?? 1000,
    hitAgainUs: null,
    ...given,
  };
}

/** A hand-made run of a cluster without a leader. A fault that does not disrupt degrades. */
export function measuredRun(
  service: Service,
  episodes: readonly MeasuredEpisode[] = [],
  fields: Partial<MeasuredRun> = {},
): MeasuredRun {
  const { attemptUs = 100_000 } = fields;
  const faults = episodes.map((each) => {
    return {
      ...each,
      fromUs: each.startUs,
      untilUs: each.endUs ?? Infinity,
      degrades: !each.disrupts,
      mayDisrupt: false,
      isRandom: false,
    };
  });
  const state = {
    fromUs: 0,
    members: [],
    stopped: new Set<NodeId>(),
    unheard: new Map(),
    terms: [],
    faults: [],
    endedFault: null,
  };
  const disturbances = disturbancesOf(service, faults, attemptUs);
  return {
    timeline: {
      faults,
      states: [state],
      terms: [],
      suspicions: new Map(),
      appointers: null,
      isContested: true,
      retractsSuspicions: false,
      showsDetection: true,
    },
    vacancies: [],
    failures: [],
    disturbances,
    incidents: incidentsOf(faults, [], service, disturbances),
    outages: new Outages({ service, disturbances, vacancies: [] }),
    service,
    window: new MeasuredWindow(
      service,
      { fromUs: disturbances.measuredFromUs, untilUs: fields.settleStartUs ?? service.endUs },
      attemptUs,
    ),
    episodes,
    endUs: service.endUs,
    settleStartUs: service.endUs,
    boundUs: 2_000_000,
    attemptUs,
    unsafe: false,
    ...fields,
  };
}
