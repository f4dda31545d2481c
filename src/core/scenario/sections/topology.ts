import type { ProtocolDefinition } from '../../protocol/definition.ts';
import type { Microseconds } from '../../sim/message.ts';
import type { WorkloadDefinition } from '../../workloads/workload.ts';
import { namesFrom } from '../answers.ts';
import type { Regions, ServerPlan } from '../cluster-plan.ts';
import type { Registry } from '../registry.ts';
import type { Scenario } from '../scenario.ts';
import type { Problems } from '../text/problem.ts';
import type { MapTree, Span } from '../text/tree.ts';

/** The context that all section parsers share. */
export interface Reading {
  readonly registry: Registry;
  readonly problems: Problems;
  /** The least default length of the fault phase, which an earlier reading has derived from the periodic timers. */
  readonly leastForUs?: number;
  /** @internal The default times of the protocol, which an earlier reading has fitted to the network. */
  readonly timeScale?: NonNullable<Scenario['timeScale']>;
}

/** The fields of a scenario that its section `protocol` determines. */
export type ProtocolChoice = Pick<
  Scenario,
  | 'protocol'
  | 'options'
  | 'preset'
  | 'roleOptions'
  | 'startsFirst'
  | 'startsAfter'
  | 'systems'
  | 'software'
  | 'recoveryUs'
  | 'slowestRecoveryUs'
> & {
  /** @internal */
  readonly presetInput?: NonNullable<Scenario['presetInput']>;
  /** @internal */
  readonly timeScale?: NonNullable<Scenario['timeScale']>;
  /** @internal */
  readonly isScalable?: true;
  /** @internal The number of voting members that a preset's configuration lists. */
  readonly listedNodes?: number;
  /** @internal Translates the product's settings of a node or a deployment, given the options that are set beside them. */
  readonly optionsOfSettings?: (
    settings: MapTree,
    beside: Readonly<Record<string, unknown>>,
  ) => Readonly<Record<string, unknown>>;
  /** @internal Returns the options that a preset derives anew if a node or a deployment overrides these. */
  readonly derivedFrom?: (
    changes: Readonly<Record<string, unknown>>,
    place?: Span,
  ) => Readonly<Record<string, unknown>>;
};

/** The servers, clients, roles and regions of a scenario, which faults and expectations can refer to. */
export interface Topology extends Pick<ProtocolChoice, 'roleOptions' | 'preset'> {
  /** @internal */
  readonly slowestAllowanceUs?: Microseconds;
  /** @internal */
  readonly clientTimeoutUs?: Microseconds;
  /** @internal */
  readonly optionsOfSettings?: ProtocolChoice['optionsOfSettings'];
  /** @internal */
  readonly derivedFrom?: ProtocolChoice['derivedFrom'];
  readonly protocol: ProtocolDefinition;
  /** The parsed values of the protocol's options. */
  readonly options: Readonly<Record<string, unknown>>;
  readonly servers: readonly ServerPlan[];
  readonly clients: readonly string[];
  /** Whether the run has a client history, from generated clients or from `clients.from`. */
  readonly hasHistory: boolean;
  readonly workload: WorkloadDefinition | null;
  readonly regions: Regions;
}

/** Returns a server's permanent roles: its fixed role, or the roles that the protocol assigns to its index. */
export function rolesPlayed(
  { protocol, options }: Pick<Topology, 'protocol' | 'options'>,
  { role }: ServerPlan,
  index: number,
): readonly string[] {
  return role === null ? (namesFrom('plays', () => protocol.plays?.(options, index)) ?? []) : [role];
}

/** Returns the names of all roles and regions. */
export function kindsOf(topology: Topology): readonly string[] {
  return [...rolesOf(topology), ...Object.keys(topology.regions)];
}

/** Returns the roles that a target can name, both temporary and fixed. */
export function rolesOf({ protocol, servers }: Topology): readonly string[] {
  const fixed = servers.flatMap(({ role }) => (role === null ? [] : [role]));
  return [...new Set([...protocol.heldRoles, ...fixed])];
}

/**
 * Returns the servers that `any`, `all`, `minority` and `majority` choose from. This excludes a single coordinator or
 * view service.
 */
export function drawnFrom({ protocol, servers }: Pick<Topology, 'protocol' | 'servers'>): readonly ServerPlan[] {
  const { countedRole } = protocol;
  return countedRole === undefined ? servers : servers.filter(({ role }) => role === null || role === countedRole);
}
