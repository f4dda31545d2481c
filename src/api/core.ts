// The public API without the built-in protocols. Those protocols take longer to load than the rest of the API.

export { version } from '../core/base/version.ts';
export type { LivenessMonitor, Window, WindowOutcome } from '../core/checkers/liveness/monitor.ts';
export type { LivenessContext, LivenessProperty, LivenessSubject } from '../core/checkers/liveness/property.ts';
export type { View } from '../core/checkers/liveness/view.ts';
export type {
  Moment,
  PropertyContext,
  PropertyDefinition,
  Violation,
  ViolationTopics,
} from '../core/checkers/property.ts';
export { TransactionLog } from '../core/checkers/transactions/index.ts';
export type { Outages } from '../core/metrics/availability/outages.ts';
export type { Service } from '../core/metrics/availability/service.ts';
export type { MeasuredWindow } from '../core/metrics/availability/window.ts';
export type { MeasuredEpisode } from '../core/metrics/measured-episode.ts';
export type {
  BallotsDefinition,
  ElectionsDefinition,
  Losses,
  TransactionsDefinition,
} from '../core/metrics/measured-protocol.ts';
export type {
  MeasuredProtocol,
  MeasuredRun,
  Meter,
  MetricDefinition,
  MetricsContext,
  MetricsDefinition,
  Sample,
  Samples,
} from '../core/metrics/metric.ts';
export type { Statistics, Unit } from '../core/metrics/statistics/statistics.ts';
export type { MeasuredPeriod } from '../core/metrics/timeline/periods.ts';
export type { Reply, Request, Result } from '../core/models/client.ts';
export type {
  Effect,
  FirstInFirstOut,
  Growth,
  Json,
  Model,
  Operation,
  OperationDefinition,
} from '../core/models/model.ts';
export { models } from '../core/models/registry.ts';
export type { Field, Fields, ValuesOf } from '../core/options/fields.ts';
export { ProtocolSourceError } from '../core/protocol/check-source.ts';
export { defineProtocol } from '../core/protocol/define.ts';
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
} from '../core/protocol/definition.ts';
export type * from '../core/protocol/picture.ts';
export type { PictureDefinition } from '../core/protocol/picture-definition.ts';
export { ReplicatedMachine } from '../core/protocol/replicated-machine.ts';
export { type Numbered, Retransmitter } from '../core/protocol/retransmitter.ts';
export { emptyState, type ReplicatedOptions, type ReplicatedState } from '../core/protocol/state-machine.ts';
export type * from '../core/runner/scenario-result.ts';
export { Sweep } from '../core/runner/sweep/sweep.ts';
export type * from '../core/scenario/scenario.ts';
export type { Problem } from '../core/scenario/text/problem.ts';
export type { DiskDamage } from '../core/sim/disk/disk-health.ts';
export type { Cell, Disk, DiskMap, Log } from '../core/sim/disk/disk-types.ts';
export type { UndoneChange } from '../core/sim/disk/file-store.ts';
export type { Liar, Lie } from '../core/sim/lie.ts';
export type {
  CustomFeed,
  DropReason,
  FaultEffect,
  Feeds,
  Hears,
  LateResponse,
  Listener,
} from '../core/sim/listening/listener.ts';
export type {
  CustomObservation,
  Observation,
  Observations,
  StandardObservation,
} from '../core/sim/listening/observation.ts';
export type { MembershipChange, Reconfigure } from '../core/sim/membership.ts';
export type { Handlers, Message, Microseconds, NodeId, Timeouts } from '../core/sim/message.ts';
export { type Host, Node, type Process } from '../core/sim/node.ts';
export type { Capacity } from '../core/sim/node-plan.ts';
export type { Distribution } from '../core/sim/random/distribution.ts';
export type { ReplicatedLogs } from '../core/sim/replicated-logs.ts';
export type { Signed } from '../core/sim/signatures.ts';
export { Tally } from '../core/sim/tally.ts';
export type { Status, World } from '../core/sim/world.ts';
export type { History, HistoryEvent } from '../core/workloads/history.ts';
export type { DrawSource, WorkloadDefinition } from '../core/workloads/workload.ts';
// This module also adds fields to the public types.
export {
  type AsyncNode,
  type AsyncResult,
  type AsyncSource,
  type CallOptions,
  defineAsync,
} from '../programs/index.ts';
export { AccrualDetector, type AccrualOptions } from '../protocols/detection/shared/accrual-detector.ts';
export { Suspicions } from '../protocols/detection/shared/suspicions.ts';
export { type Painter, plainPainter, type ReportOptions } from '../report/index.ts';
export { exactMath } from './exact-math.ts';
export * from './functions.ts';
