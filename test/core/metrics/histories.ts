// Hand-made histories. Every time is in milliseconds, even in a field whose name ends in `Us`: `fromUs: 1000` means 1 s.
// Nothing converts them, so a constant in microseconds in the code under test would be 1000 times too long here.
// A write usually takes 10, the outage threshold is 1000, and a run ends at 10000.
import { Service } from '../../../src/core/metrics/availability/service.ts';
import type { MeasuredRun } from '../../../src/core/metrics/metric.ts';
import { disturbancesOf } from '../../../src/core/metrics/timeline/disturbances.ts';
import { incidentsOf } from '../../../src/core/metrics/timeline/incidents.ts';
import type { Fault } from '../../../src/core/metrics/timeline/timeline.ts';
import type { Vacancy } from '../../../src/core/metrics/timeline/vacancies.ts';
import { operationsOf } from './availability/measured.ts';
import { measuredRun } from './runs.ts';

export interface History {
  /** The operations after the first few, as `operationsOf` reads them. */
  readonly operations: string;
  /** How each fault differs from a crash from 1000 to 5000. The default is one such crash. */
  readonly faults?: readonly Partial<Fault>[];
  /** A time without a leader, and the position of the fault that caused it, which is 0 by default. */
  readonly vacancy?: readonly [from: number, until: number, fault?: number | null];
}

const USUAL_WRITES = '0-10, 20-30, 40-50, 60-70, 80-90';
const CRASH = {
  fromUs: 1000,
  untilUs: 5000,
  nodes: [],
  members: [],
  disrupts: true,
  degrades: false,
  mayDisrupt: false,
  isRandom: false,
};
const RULE: Service['rule'] = {
  outageThresholdUs: 1000,
  isAnswer: ({ outcome }) => outcome === 'ok',
  isWrite: ({ f }) => f !== 'read',
};

export function runOfHistory({ operations, faults: changes = [{}], vacancy }: History): MeasuredRun {
  const faults = changes.map((change, id): Fault => ({ ...CRASH, id, ...change }));
  const vacancies = vacancy === undefined ? [] : [vacancyOf(vacancy, faults)];
  const inOrder = operationsOf(`${USUAL_WRITES}, ${operations}`).sort((a, b) => a.invokedUs - b.invokedUs);
  const service = new Service(inOrder, 10_000, RULE, faults);
  const run = measuredRun(service);
  const disturbances = disturbancesOf(service, faults, run.attemptUs);
  const incidents = incidentsOf(faults, vacancies, service, disturbances);
  return { ...run, timeline: { ...run.timeline, faults }, vacancies, disturbances, incidents };
}

function vacancyOf([fromUs, untilUs, cause = 0]: NonNullable<History['vacancy']>, faults: readonly Fault[]): Vacancy {
  const fault = cause === null ? null : faults[cause];
  const successor = Number.isFinite(untilUs) ? { fromUs: untilUs } : null;
  return { fromUs, untilUs, fault, successor, isDisabled: true } as Vacancy;
}
