import { availability } from './availability/availability.ts';
import { catchUp } from './availability/catch-up.ts';
import { goodputRecovery } from './availability/goodput-recovery.ts';
import { lostWrites } from './availability/lost-writes.ts';
import { operationLatency } from './availability/operation-latency.ts';
import { outages, recovery } from './availability/outage-metrics.ts';
import { startUp } from './availability/start-up.ts';
import { totalOutage } from './availability/total-outage.ts';
import { DETECTION_TIME, detection } from './leadership/detection.ts';
import { elections } from './leadership/elections.ts';
import { failoverSteps } from './leadership/failover-steps.ts';
import { leaderRole } from './leadership/leadership.ts';
import { splitBrain } from './leadership/split-brain.ts';
import { type MeasuredProtocol, type Metric, type MetricsDefinition, metricsIn } from './metric.ts';
import { ballots, deciding } from './protocol/ballots.ts';
import { cost } from './protocol/cost.ts';
import { detectors } from './protocol/detectors.ts';
import { inDoubt } from './protocol/in-doubt.ts';
import { maelstromMetrics } from './protocol/maelstrom.ts';
import { messageRate } from './protocol/message-rate.ts';
import { refusalRate } from './protocol/refusal-rate.ts';
import { timeToDead } from './protocol/time-to-dead.ts';
import { transactions } from './protocol/transactions.ts';

/** The metrics that are not specific to one protocol, in report order. */
export const commonMetrics: readonly MetricsDefinition[] = [
  detection,
  timeToDead,
  leaderRole,
  splitBrain,
  failoverSteps,
  elections,
  recovery,
  catchUp,
  startUp,
  availability,
  refusalRate,
  goodputRecovery,
  outages,
  totalOutage,
  lostWrites,
  operationLatency,
  cost,
  maelstromMetrics,
  ballots,
  deciding,
  transactions,
  inDoubt,
  detectors,
  messageRate,
];

/** The times that a system takes to react to a fault, which do not depend on how long the fault lasts. */
export const REACTION_TIMES: readonly string[] = ['detection-time', 'failover-time', 'recovery-time'];

type WithMetrics = Pick<MeasuredProtocol, 'metrics'>;

/** The common definitions, followed by the protocol's own. */
export function definitionsOf(protocol: WithMetrics): readonly MetricsDefinition[] {
  return [...commonMetrics, ...(protocol.metrics ?? [])];
}

/** In a commit protocol, only a participant that is in doubt detects a failure, so that time says little. */
function forTransactions(metric: Metric): Metric {
  return metric.name === DETECTION_TIME ? { ...metric, isDetail: true } : metric;
}

/** The common metrics, followed by the protocol's own. */
export function metricsOf(protocol: Pick<MeasuredProtocol, 'metrics' | 'transactions'>): readonly Metric[] {
  const metrics = metricsIn(definitionsOf(protocol));
  return protocol.transactions === undefined ? metrics : metrics.map(forTransactions);
}
