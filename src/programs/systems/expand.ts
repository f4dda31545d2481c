/** Rewrites each `system` of a scenario as the roles of a protocol with `speaks: sockets`. */

import { nothingLost } from '../../core/checkers/nothing-lost.ts';
import { appliesByDefault } from '../../core/checkers/property.ts';
import { withPlugin } from '../../core/plugin/capabilities-of.ts';
import type { ProtocolDefinition } from '../../core/protocol/definition.ts';
import type { SystemInUse } from '../../core/scenario/cluster-plan.ts';
import { withDefaults } from '../../core/scenario/layers/merge.ts';
import type { Expanded } from '../../core/scenario/plugin-loader.ts';
import { findWorkload, isProtocolFile } from '../../core/scenario/registry.ts';
import { readNodes } from '../../core/scenario/sections/nodes.ts';
import type { ProtocolChoice, Reading } from '../../core/scenario/sections/topology.ts';
import { flattened } from '../../core/scenario/text/config-files.ts';
import { Problems } from '../../core/scenario/text/problem.ts';
import { listed, unknownName } from '../../core/scenario/text/section.ts';
import {
  described,
  entryOf,
  type MapEntry,
  type MapTree,
  type Span,
  type Tree,
  textOf,
  valueAt,
  withEntry,
} from '../../core/scenario/text/tree.ts';
import { nameOf } from '../scenario/commands.ts';
import { ROLE_FIELDS, SERVER_FIELDS, SYSTEM_FIELDS } from '../scenario/fields.ts';
import { awaitedBy, optionsOfRole } from '../scenario/roles.ts';
import { INPUT_KEY } from '../scenario/server-fields.ts';
import { assertions } from '../servers/events/assertions.ts';
import type { LogPattern } from '../servers/log-patterns.ts';
import { commandFor } from '../servers/options.ts';
import { SERVERS } from '../shared/capabilities.ts';
import { type Configured, configure } from './configure.ts';
import type { Data, DataMap, Guarantee } from './definition.ts';
import { NodeSettings } from './node-settings.ts';
import { isDeclaredBy } from './own-names.ts';
import { type InstalledSystem, type SystemSupport, softwareOf } from './support.ts';
import { Templates } from './templates.ts';

/** One `system` in a scenario. */
interface Use {
  readonly map: MapTree;
  readonly span: Span;
  readonly given: string;
  readonly bin: string | undefined;
  readonly system: InstalledSystem;
  /** The scenario's name for each role of the system. */
  readonly roles: Readonly<Record<string, string>>;
}

const SERVER_KEYS = Object.keys(SERVER_FIELDS);
const ROLE_KEYS = Object.keys(ROLE_FIELDS);
/** The fields that a system supplies, and that a scenario therefore cannot set beside it. */
const SUPPLIED = ['run', 'prepare', 'ready', 'driver'];

/** Returns nothing if the scenario names no system, and null if a problem was reported. */
export function expandSystems(root: MapTree, { problems, registry }: Reading): Expanded | null | undefined {
  const protocol = valueAt(root, 'protocol');
  if (protocol?.kind !== 'map' || ['use', 'preset', 'main'].some((key) => valueAt(protocol, key) !== null))
    return undefined;
  const isAlone: boolean = namesSystem(protocol);
  const run = valueAt(protocol, 'run');
  const entries = isAlone
    ? [{ ...entryOf(protocol, 'system')!, key: '', value: protocol }]
    : run?.kind === 'map'
      ? run.entries
      : [];
  if (!entries.some(({ value }) => namesSystem(value))) return undefined;
  const support = registry.programs?.servers?.systems;
  if (support === undefined) {
    problems.error(protocol.span, 'only the splitbrain command or splitbrain/node can run a system');
    return null;
  }

  const before = problems.errors.length;
  const uses = entries.map(({ key, value }) => (namesSystem(value) ? useOf(key, value, support, problems) : null));
  if (problems.errors.length > before) return null;
  const counts = Object.fromEntries(entries.flatMap(({ key }, index) => countsOf(uses[index]!) ?? [[key, 1]]));
  const standIn = withPlugin({ roles: counts, countedRole: Object.keys(counts)[0] } as ProtocolDefinition, SERVERS);
  // The errors in `nodes` are reported when the scenario itself is read.
  const servers = readNodes(valueAt(root, 'nodes'), { protocol: standIn, options: {} }, new Problems());
  const used = uses.filter((use) => use !== null);
  const built = new Map(
    used.map((use) => [
      use,
      build(use, new Templates(use.roles, servers), {
        isAlone,
        support,
        problems,
        protocol,
        isOnly: used.length === 1,
      }),
    ]),
  );
  if (problems.errors.length > before) return null;

  const { span, system } = used[0]!;
  const roles = entries.flatMap((entry, index) => built.get(uses[index]!)?.roles ?? entry);
  for (const { key, keySpan } of roles.filter(
    ({ key }, index) => roles.findIndex((other) => other.key === key) < index,
  ))
    problems.error(keySpan, `two roles are called '${key}'`, { suggestion: 'Rename one.' });
  const kept = isAlone ? undeclaredIn(used[0]!).filter(({ key }) => SERVER_KEYS.includes(key)) : protocol.entries;
  let fields = withEntry({ ...protocol, entries: kept }, { key: 'run', keySpan: span, value: mapOf(roles, span) });
  if (valueAt(fields, 'speaks') === null) fields = withEntry(fields, entryFrom('speaks', 'sockets', span));
  const own = withEntry(root, { ...entryOf(root, 'protocol')!, value: fields });
  const systems = [...built].map(([use, { inUse }]): SystemInUse => ({ ...inUse, hasClients: use === uses[0] }));
  const { guarantee } = systems[0]!;
  const whole = isAlone ? withDefaults(treeOf(defaultsFor(system, root, problems), span) as MapTree, own) : own;
  if (isAlone && !choosesChecks(root)) noteUnchecked(guarantee, whole, span, { problems, registry });
  const application = entries.find((_, index) => uses[index] === null)?.key;
  return {
    root: whole,
    refine: (choice) => ({
      ...choice,
      ...waitingForSystems(choice, used),
      roleOptions: withEditors(choice, [...built.values()]),
      systems,
      software: softwareOf(systems),
      recoveryUs: Math.max(...built.values().map(({ recoveryUs }) => recoveryUs)),
      protocol: {
        ...choice.protocol,
        roles: counts,
        nodes: Object.values(counts)[0]!,
        name:
          application === undefined
            ? system.name
            : nameOf(commandFor(optionsOfRole(choice, application).run, application)!.slice(0, 1)),
        ...(isAlone && {
          about: system.definition.about,
          promises: () => [...(guarantee?.checks ?? []), assertions.name, ...checkedByLogs(choice)],
        }),
      },
    }),
  };
}

/** Whoever adds a log pattern for an observation wants its properties, besides the guarantees of the product. */
function checkedByLogs({ protocol, options }: ProtocolChoice): readonly string[] {
  const kinds = (options.logs as readonly LogPattern[]).flatMap(({ observe }) => observe ?? []);
  return protocol.properties.filter((each) => each.needs && appliesByDefault(each, kinds)).map(({ name }) => name);
}

/** Tells the nodes of each system how to change their settings, and tells their drivers whether a final check waits. */
function withEditors(choice: ProtocolChoice, systems: readonly ReturnType<typeof build>[]) {
  const all = { ...choice.roleOptions };
  const hasFinalCheck = Object.keys(all).some((role) => optionsOfRole(choice, role).isFinalCheck);
  for (const { roles, editor } of systems) {
    for (const { key } of roles) {
      const own = optionsOfRole(choice, key);
      all[key] = { ...own, system: editor, options: { ...own.options, ...(hasFinalCheck && { hasFinalCheck }) } };
    }
  }
  return all;
}

/** A role with `ready` starts before time 0. Unless `after` gives another order, it still waits for the systems. */
function waitingForSystems(
  { startsFirst = {}, startsAfter = {} }: ProtocolChoice,
  uses: readonly Use[],
): Pick<ProtocolChoice, 'startsAfter'> {
  const systems = uses.flatMap(({ roles }) => Object.values(roles));
  const isAwaited = (role: string) => systems.some((system) => awaitedBy(system, startsAfter).has(role));
  const early = Object.keys(startsFirst).flatMap((role) => [role, ...awaitedBy(role, startsAfter)]);
  const waiting = early.filter((role) => !systems.includes(role) && !isAwaited(role));
  if (waiting.length === 0) return {};
  return { startsAfter: { ...Object.fromEntries(waiting.map((role) => [role, systems])), ...startsAfter } };
}

/** Says so if the product promises nothing that the scenario's workload can check. */
function noteUnchecked(guarantee: Guarantee | null, root: MapTree, span: Span, { problems, registry }: Reading): void {
  const clients = valueAt(root, 'clients');
  const workload = findWorkload(registry, (clients?.kind === 'map' && textOf(valueAt(clients, 'workload'))) || '');
  if (workload === null || workload.properties.some((name) => guarantee?.checks.includes(name))) return;
  const remedy = workload.properties.includes(nothingLost.name)
    ? 'lost-writes counts any loss'
    : "lost writes are not counted either, which needs the workload 'g-set'";
  const why = guarantee === null || guarantee.checks.length > 0 ? '' : `. ${guarantee.about} (${guarantee.source})`;
  problems.warning(span, `the clients' results are not checked; ${remedy}${why}`, { isNote: true });
}

function choosesChecks(root: MapTree): boolean {
  const expect = valueAt(root, 'expect');
  return expect?.kind === 'map' && ['always', 'violated'].some((key) => valueAt(expect, key) !== null);
}

function namesSystem(tree: Tree): tree is MapTree {
  return tree.kind === 'map' && valueAt(tree, 'system') !== null;
}

/** @param role the role that the system plays, or '' if it is the whole protocol */
function useOf(role: string, map: MapTree, support: SystemSupport, problems: Problems): Use | null {
  const tree = valueAt(map, 'system')!;
  const [given, { span }] = [textOf(tree), tree];
  if (given === null) {
    problems.error(span, `${described(tree)} is not the name of a system`, {
      expected: 'a name such as etcd, or a folder such as ./kafka',
    });
    return null;
  }
  const bin = directoryOfPrograms(given, map, support);
  const system = support.load(given, bin);
  if ('message' in system) {
    if (isProtocolFile(given) || support.names().includes(given)) problems.error(span, system.message, system);
    else unknownName('system', given, span, [...support.names(), './a-folder'], problems);
    return null;
  }
  const roleName = (own: string, index: number) => (role === '' ? own : index === 0 ? role : `${role}-${own}`);
  const roles = Object.fromEntries(
    Object.keys(system.definition.roles).map((own, index) => [own, roleName(own, index)]),
  );
  return { map, span, given, bin, system, roles };
}

function directoryOfPrograms(name: string, map: MapTree, support: SystemSupport): string | undefined {
  const entry = entryOf(map, 'bin');
  if (entry === null) return undefined;
  const own = isProtocolFile(name) ? support.load(name) : null;
  const isSetting = own !== null && 'definition' in own && isDeclaredBy(own.definition, entry);
  return isSetting ? undefined : (textOf(entry.value) ?? described(entry.value));
}

/** Returns the entries beside `system` that may be fields of splitbrain. */
function undeclaredIn({ map, system }: Use): readonly MapEntry[] {
  return map.entries.filter((entry) => !isDeclaredBy(system.definition, entry));
}

function countsOf(use: Use | null): readonly (readonly [string, number])[] | null {
  return (
    use && Object.entries(use.roles).map(([own, role]) => [role, use.system.definition.roles[own]!['nodes'] as number])
  );
}

/** The default `mix` belongs to the default workload. */
function defaultsFor({ name, definition }: InstalledSystem, root: MapTree, problems: Problems): DataMap {
  const { defaults, workloads } = definition;
  const given = valueAt(root, 'clients');
  const named = given?.kind === 'map' ? valueAt(given, 'workload') : null;
  const workload = textOf(named);
  if (workload !== null && !workloads.includes(workload))
    problems.error(named!.span, `the driver of ${name} does not support the workload '${workload}'`, {
      expected: listed(workloads),
    });
  const { mix: _, ...clients } = (defaults['clients'] ?? {}) as DataMap;
  return workload === null || workload === clients['workload'] ? defaults : { ...defaults, clients };
}

interface Surroundings {
  /** Whether the system is the whole protocol. */
  readonly isAlone: boolean;
  /** Whether no other role is a system. */
  readonly isOnly: boolean;
  readonly protocol: MapTree;
  readonly support: SystemSupport;
  readonly problems: Problems;
}

function build(use: Use, templates: Templates, { isAlone, isOnly, protocol, support, problems }: Surroundings) {
  const { map, span, system } = use;
  const { inputs } = system.definition;
  const undeclared = undeclaredIn(use);
  const fields = isAlone ? SERVER_KEYS : ROLE_KEYS;
  for (const { key, keySpan } of map.entries.filter(({ key }) => SUPPLIED.includes(key)))
    problems.error(keySpan, `the system ${system.name} supplies '${key}'`, {
      suggestion: 'Remove it, or copy the folder of the system and change its system.yaml.',
    });
  for (const { key, keySpan } of undeclared.filter(
    ({ key }) => !fields.includes(key) && ['nodes', ...SERVER_KEYS].includes(key),
  ))
    problems.error(keySpan, `'${key}' is not a setting of ${system.name}`, {
      suggestion:
        key === 'nodes'
          ? `Write 'nodes: { ${Object.values(use.roles)[0]}: 3 }' at the top level.`
          : "Move it to 'protocol'.",
    });
  const ours = undeclared.filter(({ key }) =>
    [...Object.keys(SYSTEM_FIELDS), 'nodes', ...SERVER_KEYS, ...ROLE_KEYS].includes(key),
  );
  const isSetting = (entry: MapEntry) => !ours.includes(entry) && !Object.hasOwn(inputs, entry.key);
  const settings = flattened({ ...map, entries: map.entries.filter(isSetting) });
  const configured = configure({ system, config: valueAt(map, 'config'), settings, templates, support, problems });
  const roles = Object.entries(use.roles).map(([own, role]): MapEntry => {
    let tree = treeOf(
      roleOf(use, templates.fill(system.definition.roles[own]!) as DataMap, configured, isOnly),
      span,
    ) as MapTree;
    const supplied = Object.entries(inputs).map(([field, { path }]): MapEntry => {
      const from = entryOf(map, field);
      return from === null
        ? entryFrom(path, '', span)
        : { ...from, key: path, value: mapOf([{ ...from, key: INPUT_KEY }], from.value.span) };
    });
    tree = withAdded(tree, { key: 'files', keySpan: span, value: mapOf(supplied, span) });
    // The user's fields win. Beside a system that is alone, they are the common fields, which a role would override.
    const overriding = undeclared.filter(
      ({ key }) => ROLE_KEYS.includes(key) && !(isAlone && ['logs', 'exitCodes'].includes(key)),
    );
    const fileSystem = entryOf(protocol, 'fileSystem');
    return {
      key: role,
      keySpan: span,
      value: [...(fileSystem === null ? [] : [fileSystem]), ...overriding].reduce(withAdded, tree),
    };
  });
  const { texts, guarantee, recoveryUs } = configured;
  const editor = new NodeSettings(system, templates, configured);
  return { roles, recoveryUs, editor, inUse: { given: use.given, bin: use.bin, installed: system, texts, guarantee } };
}

/** @param keepsRoles false to omit the log patterns that report roles, because several systems would have several leaders */
function roleOf({ system }: Use, { nodes: _, ...role }: DataMap, { files }: Configured, keepsRoles: boolean): DataMap {
  const command = (given: Data): Data => {
    const [program = '', ...args] = (Array.isArray(given) ? given : `${given}`.trim().split(/\s+/)) as string[];
    return [system.programs[program]?.path ?? (program.startsWith('.') ? system.pathOf(program) : program), ...args];
  };
  const own = Object.entries((role['files'] ?? {}) as DataMap).map(([path, content]) => {
    const from = (content as DataMap | null)?.['from'];
    return [path, typeof from === 'string' ? { from: system.pathOf(from) } : content];
  });
  const logs = Array.isArray(role['logs']) ? (role['logs'] as readonly DataMap[]) : [];
  return {
    fileSystem: 'ext4',
    ...role,
    run: command(role['run']!),
    ...(role['prepare'] !== undefined && { prepare: command(role['prepare']) }),
    ...(role['driver'] !== undefined && { driver: system.pathOf(`${role['driver']}`) }),
    ...(!keepsRoles && {
      logs: logs.flatMap(({ match, mark }) => (mark === undefined ? [] : { match: match!, mark })),
    }),
    env: { PATH: system.searchPath, ...(role['env'] as DataMap) },
    files: { ...files, ...Object.fromEntries(own) },
  };
}

/** Adds the entries of a map or the items of a list to those that the field already has, and replaces any other value. */
function withAdded(map: MapTree, entry: MapEntry): MapTree {
  const [old, { value }] = [valueAt(map, entry.key), entry];
  if (old?.kind === 'map' && value.kind === 'map')
    return withEntry(map, { ...entry, value: value.entries.reduce(withEntry, old) });
  if (old?.kind === 'list' && value.kind === 'list')
    return withEntry(map, { ...entry, value: { ...value, items: [...old.items, ...value.items] } });
  return withEntry(map, entry);
}

/** Errors in what a system supplies are reported at its name. */
function treeOf(data: Data, span: Span): Tree {
  if (Array.isArray(data)) return { kind: 'list', items: data.map((item) => treeOf(item, span)), span, size: 1 };
  if (data === null || typeof data !== 'object') return { kind: 'scalar', value: data, text: `${data}`, span, size: 1 };
  return mapOf(
    Object.entries(data).map(([key, value]) => entryFrom(key, value, span)),
    span,
  );
}

function entryFrom(key: string, data: Data, span: Span): MapEntry {
  return { key, keySpan: span, value: treeOf(data, span) };
}

function mapOf(entries: readonly MapEntry[], span: Span): MapTree {
  return { kind: 'map', entries, span, size: 1 };
}
