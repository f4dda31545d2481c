import { availability } from './availability/availability.js';
import { catchUp } from './availability/catch-up.js';
import { goodputRecovery } from './availability/goodput-recovery.js';
import { lostWrites } from './availability/lost-writes.js';
import { operationLatency } from './availability/operation-latency.js';
import { outages, recovery } from './availability/outage-metrics.js';
import { startUp } from './availability/start-up.js';
import { totalOutage } from './availability/total-outage.js';
import { DETECTION_TIME, detection } from './leadership/detection.js';
import { elections } from './leadership/elections.js';
import { failoverSteps } from './leadership/failover-steps.js';
import { leaderRole } from './leadership/leadership.js';
import { splitBrain } from './leadership/split-brain.js';
import { type MeasuredProtocol, type Metric, type MetricsDefinition, metricsIn } from './metric.js';
import { ballots, deciding } from './protocol/ballots.js';
import { cost } from './protocol/cost.js';
import { detectors } from './protocol/detectors.js';
import { inDoubt } from './protocol/in-doubt.js';
import { maelstromMetrics } from './protocol/maelstrom.js';
import { messageRate } from './protocol/message-rate.js';
import { refusalRate } from './protocol/refusal-rate.js';
import { timeToDead } from './protocol/time-to-dead.js';
import { transactions } from './protocol/transactions.js';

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
