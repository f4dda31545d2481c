import type { FaultDefinition } from '../faults/definition.ts';
import type { Metric } from '../metrics/metric.ts';
import type { Capabilities } from '../plugin/capabilities.ts';
import type { GoBuild, ProtocolDefinition } from '../protocol/definition.ts';
import type { OutageCauses } from '../protocol/outage-causes.ts';
import type { Preset } from '../protocol/presets/preset.ts';
import type { WorkloadDefinition } from '../workloads/workload.ts';

/** Information about the file from which a protocol was loaded. */
export interface CustomFile {
  /** @internal The operations in its source whose results depend on the machine, with their places. */
  readonly inexactMath?: readonly string[];
  /**
   * The names of the scenarios located near the protocol file. The `shownBy` field of a planted bug must name one of
   * these scenarios.
   */
  readonly scenarios: readonly string[];
}

/** The protocols, workloads, metrics, faults and properties that a scenario can refer to. */
export interface Registry {
  readonly protocols: readonly ProtocolDefinition[];
  readonly workloads: readonly WorkloadDefinition[];
  /** The metrics that are available for every protocol. */
  readonly metrics: readonly Metric[];
  readonly faults: readonly FaultDefinition[];
  /** The names of the protocol-independent safety properties. */
  readonly properties: readonly string[];
  /** The protocol loaded from the file that the scenario names (`use: ./lock.js`), if any. */
  readonly custom?: ProtocolDefinition | undefined;
  /** Information about the protocol file, if the caller collected it. */
  readonly customFile?: CustomFile | undefined;
  /**
   * Support for external programs (`protocol: { run: [./my-raft], speaks: maelstrom }`). Omitted if programs cannot be
   * started.
   */
  readonly programs?: Programs | undefined;
  /** @internal The plugins of real programs. Without them, only scenarios of node classes can be loaded. */
  readonly plugins?: readonly Capabilities[];
  /** @internal The configurations of protocols that stand for real products. */
  readonly presets?: readonly Preset[];
  /** @internal What can block each family of protocols. */
  readonly outageCauses?: readonly OutageCauses[];
}

/** The information needed to validate a scenario that runs external programs. The plugin of servers adds a field. */
export interface Programs {
  readonly protocol: ProtocolDefinition;
  /** Returns the definition to use instead of `protocol` if the nodes run this command, or null. */
  protocolFor?(command: readonly string[], build: GoBuild): ProtocolDefinition | null;
  /** Returns a short reason why the program cannot be started, or null if no problem is found. */
  problemWith(command: readonly string[], build?: GoBuild): string | null;
}

export function findProtocol(registry: Registry, name: string): ProtocolDefinition | null {
  if (isProtocolFile(name)) return registry.custom ?? null;
  return registry.protocols.find((protocol) => protocol.name === name) ?? null;
}

/** @internal */
export function findPreset(registry: Registry, name: string | null | undefined): Preset | null {
  return registry.presets?.find((preset) => preset.name === name) ?? null;
}

export function findWorkload(registry: Registry, name: string): WorkloadDefinition | null {
  return registry.workloads.find((workload) => workload.name === name) ?? null;
}

export function findFault(registry: Registry, verb: string): FaultDefinition | null {
  return registry.faults.find((fault) => fault.verb === verb) ?? null;
}

/** Returns true if the protocol name is a file path, such as `./lock.js`. */
export function isProtocolFile(name: string): boolean {
  return /^\.{0,2}\/|\.[cm]?[jt]s$/.test(name);
}

/** Returns true if the text might contain the path of a protocol file. False positives are allowed. */
export function mayNameProtocolFile(text: string): boolean {
  return /(?:^|[\s'":{[,])\.{0,2}\/|\.[cm]?[jt]s\b/.test(text);
}
