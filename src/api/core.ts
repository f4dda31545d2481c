// The public API without the built-in protocols. Those protocols take longer to load than the rest of the API.

export { version } from '../core/base/version.js';
export type { LivenessMonitor, Window, WindowOutcome } from '../core/checkers/liveness/monitor.js';
export type { LivenessContext, LivenessProperty, LivenessSubject } from '../core/checkers/liveness/property.js';
export type { View } from '../core/checkers/liveness/view.js';
export type {
  Moment,
  PropertyContext,
  PropertyDefinition,
  Violation,
  ViolationTopics,
} from '../core/checkers/property.js';
export { TransactionLog } from '../core/checkers/transactions/index.js';
export type { Outages } from '../core/metrics/availability/outages.js';
export type { Service } from '../core/metrics/availability/service.js';
export type { MeasuredWindow } from '../core/metrics/availability/window.js';
export type { MeasuredEpisode } from '../core/metrics/measured-episode.js';
export type {
  BallotsDefinition,
  ElectionsDefinition,
  Losses,
  TransactionsDefinition,
} from '../core/metrics/measured-protocol.js';
export type {
  MeasuredProtocol,
  MeasuredRun,
  Meter,
  MetricDefinition,
  MetricsContext,
  MetricsDefinition,
  Sample,
  Samples,
} from '../core/metrics/metric.js';
export type { Statistics, Unit } from '../core/metrics/statistics/statistics.js';
export type { MeasuredPeriod } from '../core/metrics/timeline/periods.js';
export type { Reply, Request, Result } from '../core/models/client.js';
export type {
  Effect,
  FirstInFirstOut,
  Growth,
  Json,
  Model,
  Operation,
  OperationDefinition,
} from '../core/models/model.js';
export { models } from '../core/models/registry.js';
export type { Field, Fields, ValuesOf } from '../core/options/fields.js';
export { ProtocolSourceError } from '../core/protocol/check-source.js';
export { defineProtocol } from '../core/protocol/define.js';
export type {
  AsyncPrograms,
  BugDefinition,
  GoBuild,
  MonitorDefinition,
  NodeClass,
  PersistentFault,
  ProtocolDefinition,
  ProtocolSource,
  Surroundings,
} from '../core/protocol/definition.js';
export type * from '../core/protocol/picture.js';
export type { PictureDefinition } from '../core/protocol/picture-definition.js';
export { ReplicatedMachine } from '../core/protocol/replicated-machine.js';
export { type Numbered, Retransmitter } from '../core/protocol/retransmitter.js';
export { emptyState, type ReplicatedOptions, type ReplicatedState } from '../core/protocol/state-machine.js';
export type * from '../core/runner/result.js';
export { Sweep } from '../core/runner/sweep/sweep.js';
export type * from '../core/scenario/scenario.js';
export type { Problem } from '../core/scenario/text/problem.js';
export type { DiskDamage } from '../core/sim/disk/disk-health.js';
export type { Cell, Disk, DiskMap, Log } from '../core/sim/disk/disk-types.js';
export type { UndoneChange } from '../core/sim/disk/file-store.js';
export type { Liar, Lie } from '../core/sim/lie.js';
export type {
  CustomFeed,
  DropReason,
  FaultEffect,
  Feeds,
  Hears,
  LateResponse,
  Listener,
} from '../core/sim/listening/listener.js';
export type {
  CustomObservation,
  Observation,
  Observations,
  StandardObservation,
} from '../core/sim/listening/observation.js';
export type { MembershipChange, Reconfigure } from '../core/sim/membership.js';
export type { Handlers, Message, Microseconds, NodeId, Timeouts } from '../core/sim/message.js';
export { type Host, Node, type Process } from '../core/sim/node.js';
export type { Capacity } from '../core/sim/node-plan.js';
export type { Distribution } from '../core/sim/random/distribution.js';
export type { ReplicatedLogs } from '../core/sim/replicated-logs.js';
export type { Signed } from '../core/sim/signatures.js';
export { Tally } from '../core/sim/tally.js';
export type { Status, World } from '../core/sim/world.js';
export type { History, HistoryEvent } from '../core/workloads/history.js';
export type { DrawSource, WorkloadDefinition } from '../core/workloads/workload.js';
// This module also adds fields to the public types.
export {
  type AsyncNode,
  type AsyncResult,
  type AsyncSource,
  type CallOptions,
  defineAsync,
} from '../programs/index.js';
export { AccrualDetector, type AccrualOptions } from '../protocols/detection/shared/accrual-detector.js';
export { Suspicions } from '../protocols/detection/shared/suspicions.js';
export { type Painter, plainPainter, type ReportOptions } from '../report/index.js';
export { exactMath } from './exact-math.js';
export * from './functions.js';
