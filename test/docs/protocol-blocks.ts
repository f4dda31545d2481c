import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { withKind } from '../../src/core/base/text/names.ts';
import { genericProperties } from '../../src/core/checkers/registry.ts';
import type { Field } from '../../src/core/options/fields.ts';
import type { BugDefinition, ProtocolDefinition } from '../../src/core/protocol/definition.ts';
import { protocols } from '../../src/protocols/registry.ts';
import { type Blocks, code, list, sentence, table } from './generated-blocks.ts';

/** The main protocols have a page each, with generated tables. */
export const mainProtocols = protocols.filter(({ name }) =>
  ['raft', 'paxos', 'two-phase-commit', 'primary-backup', 'heartbeat'].includes(name),
);

/** The further protocols share a page per family, and leave their tables to `explain`. */
export const families: Readonly<Record<string, readonly string[]>> = {
  consensus: ['multi-paxos', 'zab'],
  'atomic-commit': ['three-phase-commit'],
  replication: ['chain-replication', 'quorum-replication', 'multi-primary'],
  'failure-detection': ['phi-accrual', 'swim', 'diagnosis'],
  byzantine: ['pbft', 'byzantine-generals'],
  scaling: ['hash-ring', 'load-balancer', 'checkpointing'],
};

/** Each protocol page that has generated parts, by its path from the root, with those parts. */
export function protocolPages(): (readonly [path: string, blocks: Blocks])[] {
  return mainProtocols.map((protocol) => [`docs/protocols/${protocol.name}.md`, protocolBlocks(protocol)]);
}

/** The generated parts of `docs/protocols/NAME.md`. */
export function protocolBlocks(protocol: ProtocolDefinition): Blocks {
  return {
    faults: `Tolerated faults: ${list(protocol.survives)}.`,
    options: optionsOf(protocol),
    properties: propertiesOf(protocol),
    bugs: bugsOf(protocol),
    names: namesOf(protocol),
  };
}

function describeOption(field: Field): string {
  const values =
    field.kind === 'choice' && !field.of.every((value) => field.about.includes(code(value)))
      ? [`Values: ${list(field.of)}.`]
      : [];
  const conditions = Object.entries(field.onlyWith ?? {}).map(
    ([option, allowed]) => `Requires ${allowed.map((value) => code(`${option}: ${value}`)).join(' or ')}.`,
  );
  return [sentence(field.about), ...values, ...conditions].join(' ');
}

function optionsOf({ options }: ProtocolDefinition): string {
  const rows = Object.entries(options).map(([name, field]) => [
    code(name),
    field.default === null ? 'unset' : code(String(field.default)),
    describeOption(field),
  ]);
  return rows.length === 0 ? '' : table(['Option', 'Default', 'Description'], rows);
}

/** Generic properties are only named here, because another page defines them. */
function propertiesOf({ properties, monitors = {}, liveness }: ProtocolDefinition): string {
  const specific = properties.filter((property) => !genericProperties.includes(property));
  const own = [
    ...specific.map(({ name, about }) => [code(name), withKind(name, about)]),
    ...Object.values(monitors).map(({ name, about }) => [`${code(name)} (liveness)`, about]),
  ];
  const generic = [
    ...properties.filter((property) => genericProperties.includes(property)).map(({ name }) => name),
    ...liveness.filter((name) => !Object.hasOwn(monitors, name)),
  ];
  const ownTable = table(
    ['Property', 'Statement'],
    own.map(([name, about]) => [name!, sentence(about!)]),
  );
  return [
    ...(own.length === 0 ? [] : [ownTable]),
    ...(generic.length === 0 ? [] : [`[Generic properties](../reference/properties.md): ${list(generic)}.`]),
  ].join('\n\n');
}

function bugsOf(protocol: ProtocolDefinition): string {
  const rows = protocol.bugs.map((bug) => [linkTo(bug, protocol), sentence(bug.about), code(bug.caughtBy)]);
  return table(['`--bug`', 'Description', 'Caught by'], rows);
}

/** Links a bug to a bundled scenario that exposes it, if there is one. */
function linkTo({ name, shownBy }: BugDefinition, protocol: ProtocolDefinition): string {
  const directory = fileURLToPath(new URL(`../../scenarios/${protocol.name}/`, import.meta.url));
  const plants = (file: string) => new RegExp(`bug: ${name}(?![\\w-])`).test(readFileSync(directory + file, 'utf8'));
  const file = shownBy === undefined ? readdirSync(directory).sort().find(plants) : `${shownBy}.yaml`;
  return file === undefined ? code(name) : `[${code(name)}](../../scenarios/${protocol.name}/${file})`;
}

/** The names that a scenario can use in targets, triggers and expectations. */
function namesOf(protocol: ProtocolDefinition): string {
  const { nodes, roles = {}, countedRole, heldRoles } = protocol;
  const counts = Object.entries(roles).map(([role, count]) => `${role}: ${count}`);
  const names: Readonly<Record<string, readonly string[]>> = {
    'Default size': [countedRole === undefined ? `nodes: ${nodes}` : `nodes: { ${counts.join(', ')} }`],
    Workloads: protocol.workloads,
    Roles: Object.keys(roles),
    States: heldRoles,
    Messages: Object.keys(protocol.receives),
    Timers: Object.keys(protocol.timers),
    'Persistent state': protocol.disk,
    Marks: Object.keys(protocol.marks),
  };
  return Object.entries(names)
    .filter(([, each]) => each.length > 0)
    .map(([kind, each]) => `- ${kind}: ${list(each)}`)
    .join('\n');
}
