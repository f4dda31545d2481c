/** Reads what `options` and `deploy` change for servers: their command, their variables and the settings of a system. */

import type { ServerPlan } from '../../core/scenario/cluster-plan.ts';
import type { Reading, Topology } from '../../core/scenario/sections/topology.ts';
import { flattened } from '../../core/scenario/text/config-files.ts';
import { unknownField } from '../../core/scenario/text/section.ts';
import { described, type MapTree, type Tree, textOf, valueAt } from '../../core/scenario/text/tree.ts';
import type { Command, ServerOptions } from '../servers/options.ts';
import { SETTING_PREFIX, VARIABLE_PREFIX } from '../servers/overrides.ts';
import { NodeSettings } from '../systems/node-settings.ts';
import { isDeclaredBy } from '../systems/own-names.ts';
import { readVariables } from './commands.ts';
import { ROLE_FIELDS, SERVER_FIELDS, SYSTEM_FIELDS } from './fields.ts';
import { optionsOfRole } from './roles.ts';
import { loaderFor, readProgram } from './servers.ts';

const FIELDS = { ...SERVER_FIELDS, ...ROLE_FIELDS, ...SYSTEM_FIELDS };

/** @param servers the nodes that may receive the options */
export function readServerOptions(
  map: MapTree,
  topology: Topology,
  servers: readonly ServerPlan[],
  reading: Reading,
): Readonly<Record<string, unknown>> {
  const { problems, registry } = reading;
  const roles = servers.map(({ role }) => optionsOfRole(topology, role));
  const systems = [...new Set(roles.map(({ system }) => system))].filter((each) => each instanceof NodeSettings);
  const declared = map.entries
    .filter((entry) => systems.some(({ system }) => isDeclaredBy(system.definition, entry)))
    .map(({ key }) => key);
  const changeable = systems.length === 0 || declared.includes('bin') ? ['run', 'env'] : ['run', 'env', 'bin'];
  const options: Record<string, unknown> = {};

  const variables = readVariables(valueAt(map, 'env'), problems);
  for (const [name, value] of Object.entries(variables)) options[VARIABLE_PREFIX + name] = value;
  const run = valueAt(map, 'run');
  if (run !== null) {
    const env = Object.assign({}, ...roles.map((role) => role.env), variables);
    options['run'] = readProgram(run, map, loaderFor(registry.programs!.servers!, { ...roles[0], env }), problems);
  }
  const bin = valueAt(map, 'bin');
  if (bin !== null && changeable.includes('bin')) {
    loadVersion(bin, systems, reading);
    options['bin'] = textOf(bin);
  }

  const others = map.entries.filter(({ key }) => !changeable.includes(key));
  const settings = others.filter(
    ({ key }) => declared.includes(key) || (systems.length > 0 && !Object.hasOwn(FIELDS, key)),
  );
  for (const { key, keySpan } of others.filter((entry) => !settings.includes(entry)))
    unknownField(key, keySpan, changeable, 'the options of single nodes', problems);
  for (const entry of flattened({ ...map, entries: settings })) {
    const system = systems.find((each) => each.declares(entry.key)) ?? systems[0]!;
    options[SETTING_PREFIX + entry.key] = system.read(entry, problems);
  }
  return options;
}

function loadVersion(bin: Tree, systems: readonly NodeSettings[], { problems, registry }: Reading): void {
  const directory = textOf(bin) ?? described(bin);
  const found = systems.map(({ system }) => system.fromDirectory(directory));
  const versions = found.filter((each) => 'programs' in each);
  const refusal = found.find((each) => 'message' in each);
  if (versions.length === 0) problems.error(bin.span, refusal!.message, refusal);
  for (const { path } of versions.flatMap(({ programs }) => Object.values(programs))) {
    const problem = registry.programs!.servers!.problemWithProgram(path);
    if (problem !== null) problems.error(bin.span, problem);
  }
}

export function runsNativePrograms({ options }: Topology, { registry }: Reading): boolean {
  const { run, target } = options as unknown as ServerOptions;
  const isNative = ([program]: Command) => registry.programs?.servers?.isNative?.(program!, target) ?? true;
  return (Array.isArray(run) ? [run] : Object.values(run)).some(isNative);
}
