// The public API without the built-in protocols. Those protocols take longer to load than the rest of the API.

export type { LivenessMonitor, Window, WindowOutcome } from '../checkers/liveness/monitor.js';
export type { LivenessContext, LivenessProperty, LivenessSubject } from '../checkers/liveness/property.js';
export type { View } from '../checkers/liveness/view.js';
export type { Moment, PropertyContext, PropertyDefinition, Violation, ViolationTopics } from '../checkers/property.js';
export { TransactionLog } from '../checkers/transactions/index.js';
export type { Outages } from '../metrics/availability/outages.js';
export type { Service } from '../metrics/availability/service.js';
export type { MeasuredWindow } from '../metrics/availability/window.js';
export type { MeasuredEpisode } from '../metrics/measured-episode.js';
export type {
  BallotsDefinition,
  ElectionsDefinition,
  Losses,
  TransactionsDefinition,
} from '../metrics/measured-protocol.js';
export type {
  MeasuredProtocol,
  MeasuredRun,
  Meter,
  MetricDefinition,
  MetricsContext,
  MetricsDefinition,
  Sample,
  Samples,
} from '../metrics/metric.js';
export type { Statistics, Unit } from '../metrics/statistics/statistics.js';
export type { MeasuredPeriod } from '../metrics/timeline/periods.js';
export type { Reply, Request, Result } from '../models/client.js';
export type { Effect, FirstInFirstOut, Growth, Json, Model, Operation, OperationDefinition } from '../models/model.js';
export { models } from '../models/registry.js';
export type { Field, Fields, ValuesOf } from '../options/fields.js';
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
export { ProtocolSourceError } from '../protocols/kit/check-source.js';
export { defineProtocol } from '../protocols/kit/define.js';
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
} from '../protocols/kit/definition.js';
export type * from '../protocols/kit/picture.js';
export type { PictureDefinition } from '../protocols/kit/picture-definition.js';
export { ReplicatedMachine } from '../protocols/kit/replicated-machine.js';
export { type Numbered, Retransmitter } from '../protocols/kit/retransmitter.js';
export { emptyState, type ReplicatedOptions, type ReplicatedState } from '../protocols/kit/state-machine.js';
export { type Painter, plainPainter, type ReportOptions } from '../report/index.js';
export type * from '../runner/result.js';
export { Sweep } from '../runner/sweep/sweep.js';
export type * from '../scenario/scenario.js';
export type { Problem } from '../scenario/text/problem.js';
export type { DiskDamage } from '../sim/disk/disk-health.js';
export type { Cell, Disk, DiskMap, Log } from '../sim/disk/disk-types.js';
export type { UndoneChange } from '../sim/disk/file-store.js';
export type { Liar, Lie } from '../sim/lie.js';
export type {
  CustomFeed,
  DropReason,
  FaultEffect,
  Feeds,
  Hears,
  LateResponse,
  Listener,
} from '../sim/listening/listener.js';
export type {
  CustomObservation,
  Observation,
  Observations,
  StandardObservation,
} from '../sim/listening/observation.js';
export type { MembershipChange, Reconfigure } from '../sim/membership.js';
export type { Handlers, Message, Microseconds, NodeId, Timeouts } from '../sim/message.js';
export { type Host, Node, type Process } from '../sim/node.js';
export type { Capacity } from '../sim/node-plan.js';
export type { Distribution } from '../sim/random/distribution.js';
export type { ReplicatedLogs } from '../sim/replicated-logs.js';
export type { Signed } from '../sim/signatures.js';
export { Tally } from '../sim/tally.js';
export type { Status, World } from '../sim/world.js';
export { version } from '../version.js';
export type { History, HistoryEvent } from '../workloads/history.js';
export type { DrawSource, WorkloadDefinition } from '../workloads/workload.js';
export { exactMath } from './exact-math.js';
export * from './functions.js';
