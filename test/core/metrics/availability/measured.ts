import { Service } from '../../../../src/core/metrics/availability/service.ts';
import type { MeasuredEpisode } from '../../../../src/core/metrics/measured-episode.ts';
import type { MeasuredRun, MetricsContext, MetricsDefinition } from '../../../../src/core/metrics/metric.ts';
import type { NodeId } from '../../../../src/core/sim/message.ts';
import type { ClientOperation } from '../../../../src/core/workloads/history-recorder.ts';
import { episode, measuredRun, operation } from '../runs.ts';

/** Parses operations such as `10-20, 30-40 fail read c2, 50-`. The default is a successful write by c1. */
export function operationsOf(text: string): ClientOperation[] {
  return [...text.matchAll(/(\d+)-(\d*)(?: (fail|info))?(?: (read))?(?: c(\d))?/g)].map(
    ([, from, until, outcome = 'ok', f = 'write', client = 1]) =>
      operation(until ? (outcome as 'ok') : null, {
        invokedUs: Number(from),
        endedUs: until ? Number(until) : null,
        f,
        client: Number(client) as NodeId,
      }),
  );
}

export function fault(startUs: number, endUs: number | null, fields: Partial<MeasuredEpisode> = {}): MeasuredEpisode {
  return episode({ startUs, endUs, ...fields });
}

/** A run that settles at 800 and ends at 1000. Its deadline is 100, and `fail` is an abort. */
export function runOf(
  operations: string | readonly ClientOperation[],
  faults: readonly MeasuredEpisode[] = [],
  { endUs = 1000, ...fields }: Partial<MeasuredRun> = {},
): MeasuredRun {
  const service = new Service(typeof operations === 'string' ? operationsOf(operations) : operations, endUs, {
    outageThresholdUs: 100,
    isAnswer: ({ outcome }) => outcome === 'ok',
    isWrite: ({ f }) => f !== 'read',
  });
  const episodes = faults.map((each, id) => ({ ...each, id }));
  return measuredRun(service, episodes, { settleStartUs: 800, boundUs: 300, attemptUs: 50, ...fields });
}

export function samplesOf(definition: MetricsDefinition, run: MeasuredRun, protocol = {}) {
  return definition.create({ protocol } as MetricsContext).samples(run);
}
