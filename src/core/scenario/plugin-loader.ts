// What the loader asks of the plugin of real programs. `core/runner/plugin.ts` adds what a run needs.

import type { Capabilities } from '../plugin/capabilities.ts';
import { capabilitiesOf, hasPlugin, withPlugin } from '../plugin/capabilities-of.ts';
import type { ProtocolDefinition } from '../protocol/definition.ts';
import type { ServerPlan } from './cluster-plan.ts';
import type { Programs, Registry } from './registry.ts';
import type { Scenario } from './scenario.ts';
import type { ProtocolChoice, Reading, Topology } from './sections/topology.ts';
import type { Problems } from './text/problem.ts';
import type { MapTree, Tree } from './text/tree.ts';

/** Reads the scenarios of one kind of program. If a plugin lacks a method that reads a field, the loader refuses that field. */
export interface PluginLoader extends Capabilities {
  // Choosing the plugin. The loader asks each plugin of its registry in turn.

  /** Whether a definition that has no plugin yet, such as a user's, asks for this one. */
  isSelectedBy?(definition: ProtocolDefinition): boolean;
  /** Rewrites this plugin's shorthands, if the file has any, before it is read. Returns null if a problem was reported. */
  expand?(root: MapTree, reading: Reading): Expanded | null | undefined;
  /** Whether the section `protocol` names programs of this kind instead of a definition. */
  isNamedIn?(protocol: MapTree): boolean;
  /** Reads such a section. Returns null if a problem was reported. */
  readProtocol?(protocol: MapTree, root: MapTree, reading: Reading): ProtocolChoice | null;

  // Reading the rest of a scenario.

  /** Reads the options that `options` or a deployment gives to some of the servers. */
  readOptions?(
    options: MapTree,
    topology: Topology,
    servers: readonly ServerPlan[],
    reading: Reading,
  ): Scenario['options'];
  /** Reads `run.tests`, and returns the roles that must finish. */
  readTests?(tests: Tree, choice: ProtocolChoice, problems: Problems): readonly string[];
  /** Reads `clients.from`, and returns the names of the nodes that report their own operations. */
  readReportingNodes?(
    clients: MapTree,
    choice: ProtocolChoice,
    servers: readonly ServerPlan[],
    problems: Problems,
  ): readonly string[];
  /** Whether a fault can kill one process of a node, or run a command beside it. */
  runsNativePrograms?(topology: Topology, reading: Reading): boolean;
  /** Lets a scenario that is derived from a loaded one name the same programs, without access to files. */
  programsOf?(scenario: Scenario): Programs;
  /** What to write instead of a fault that needs the cooperation of a node class. */
  readonly insteadOfCooperation?: string;
}

export interface Expanded {
  readonly root: MapTree;
  /** Adds what the shorthands say about the protocol that they have become. */
  refine(choice: ProtocolChoice): ProtocolChoice;
}

/** Returns the plugin of a protocol's nodes, with the methods that read a scenario. Node classes have none of these methods. */
export function loaderOf(protocol: ProtocolDefinition): PluginLoader {
  return capabilitiesOf(protocol);
}

/** Returns the plugins of a registry, with the methods that read a scenario. */
export function loadersIn(registry: Registry): readonly PluginLoader[] {
  return registry.plugins ?? [];
}

/** Gives a definition the plugin that it asks for. Returns the same object if it has a plugin already, or asks for none. */
export function withSelectedPlugin(
  definition: ProtocolDefinition,
  plugins: readonly PluginLoader[] = [],
): ProtocolDefinition {
  if (hasPlugin(definition)) return definition;
  const plugin = plugins.find((plugin) => plugin.isSelectedBy?.(definition));
  return plugin === undefined ? definition : withPlugin(definition, plugin);
}
