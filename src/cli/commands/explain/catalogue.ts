import { sentence } from '../../../core/base/text/display.ts';
import { withKind } from '../../../core/base/text/names.ts';
import { progress } from '../../../core/checkers/liveness/progress.ts';
import type { LivenessProperty } from '../../../core/checkers/liveness/property.ts';
import { livenessOf, livenessProperties } from '../../../core/checkers/liveness/registry.ts';
import { oneVotePerTerm } from '../../../core/checkers/one-vote-per-term.ts';
import { genericProperties } from '../../../core/checkers/registry.ts';
import type { Modifiers } from '../../../core/faults/definition.ts';
import { faults } from '../../../core/faults/registry.ts';
import { worldMarks } from '../../../core/faults/world-marks.ts';
import { type Metric, metricsIn } from '../../../core/metrics/metric.ts';
import { commonMetrics } from '../../../core/metrics/registry.ts';
import type { Field } from '../../../core/options/fields.ts';
import type { BugDefinition, ProtocolDefinition } from '../../../core/protocol/definition.ts';
import type { Shapes } from '../../../core/scenario/fields/shape.ts';
import { SCENARIO_FIELDS } from '../../../core/scenario/fields/table.ts';
import { usualNodes } from '../../../core/scenario/sections/nodes.ts';
import { workloads } from '../../../core/workloads/registry.ts';
import { assertions, PROGRAM_FIELDS, ROLE_FIELDS, settingsOf, unstartedPrograms } from '../../../programs/index.ts';
import { bundledFolder, bundledSystems, readSystemFolder } from '../../../programs/node.ts';
import { protocols as ours } from '../../../protocols/registry.ts';
import { reporters } from '../../../report/index.ts';
import { glossary, synonyms } from './glossary.ts';

/** The categories that `list` shows, in order. */
export const kinds = [
  'protocols',
  'systems',
  'faults',
  'properties',
  'metrics',
  'workloads',
  'bugs',
  'reporters',
  'words',
] as const;
export type Kind = (typeof kinds)[number];

/** A named item that `list` and `explain` can describe. */
export interface Entry {
  readonly kind: Kind;
  /** The name of the item. For a property or metric, this is its key. */
  readonly name: string;
  /** A one-sentence description. */
  readonly about: string;
  /** The protocols that the item belongs to, or an empty list if it applies to all of them. */
  readonly protocols: readonly string[];
  /** The publication that defines the item, or null if splitbrain defines it. */
  readonly source: string | null;
  /** Synonyms, used to suggest this name. */
  readonly words?: readonly string[] | undefined;
  /** Additional sections that `explain` prints. */
  readonly details: readonly { readonly title: string; readonly lines: readonly string[] }[];
}

/** An entry with a display name for its category. */
export interface Named extends Omit<Entry, 'kind'> {
  readonly kind: string;
}

type Protocols = readonly ProtocolDefinition[];

/** Returns the built-in protocols, plus the user's protocol if there is one. */
export function protocolsWith(own: ProtocolDefinition | null): Protocols {
  return own === null || ours.includes(own) ? ours : [...ours, own];
}

/**
 * Returns all named items, ordered by category. The items are read from the registries, so the catalogue is always up
 * to date.
 */
export function catalogue(protocols: Protocols = ours): readonly Entry[] {
  return [
    ...protocols.map(describeProtocol),
    ...bundledSystems().map((name) => describeSystem(name, bundledFolder(name))),
    ...faults.map(
      (fault): Entry => ({
        ...{ kind: 'faults', name: fault.verb, about: fault.about, protocols: [], source: null },
        details: sections({
          Example: [fault.example],
          Modifiers: Object.entries(fault.modifiers).map(([name, field]) => fieldLine(name, field)),
          Lasts: [fault.momentary ? 'instantaneous; it does not accept `for`' : 'until `for` expires, or until settle'],
        }),
      }),
    ),
    ...propertyEntries(protocols),
    ...livenessEntries(protocols),
    ...metricsIn(commonMetrics).map((metric) => describeMetric(metric, ownersOf(metric, protocols))),
    ...protocols.flatMap((protocol) =>
      metricsIn(protocol.metrics ?? []).map((metric) => describeMetric(metric, [protocol.name])),
    ),
    ...[...workloads, ...protocols.flatMap(({ ownWorkloads = [] }) => ownWorkloads)].map(
      (workload): Entry => ({
        ...{ kind: 'workloads', name: workload.name, about: workload.about, source: null },
        protocols: [...protocols, unstartedPrograms()]
          .filter((protocol) => protocol.workloads.includes(workload.name))
          .map(({ name }) => name),
        details: sections({
          Operations: Object.entries(workload.model.operations).map(([name, { about }]) => `${name}: ${about}`),
          Properties: workload.properties,
        }),
      }),
    ),
    ...protocols.flatMap((protocol) =>
      protocol.bugs.map(
        (bug): Entry => ({
          ...{ kind: 'bugs', name: bug.name, about: bug.about, protocols: [protocol.name], source: bug.source },
          details: sections({ 'Caught by': [bug.caughtBy], 'Shown by': shownBy(protocol.name, bug) }),
        }),
      ),
    ),
    ...reporters.map(
      ({ name, about, extension }): Entry => ({
        ...{ kind: 'reporters', name, about, protocols: [], source: null },
        details: sections({ Example: [`splitbrain run scenarios --reporter ${name}=report.${extension}`] }),
      }),
    ),
    ...Object.entries(glossary).map(
      ([name, about]): Entry => ({
        ...{ kind: 'words', name, about, protocols: [], source: null },
        details: sections({ 'Also called': [synonyms[name]?.join(', ') ?? ''] }),
      }),
    ),
  ];
}

/** Describes the nodes of a scenario without the field `nodes`, and what that field counts. */
function nodesInWords(protocol: ProtocolDefinition): string {
  const { roles, countedRole } = protocol;
  const total = `${usualNodes(protocol).length} by default`;
  if (roles === undefined) return total;
  const counts = Object.entries(roles).map(([role, count]) => `${role}: ${count}`);
  const byRole = `{ ${counts.join(', ')} }`;
  if (countedRole === undefined) return `${total}, without separate roles. To assign roles, write nodes: ${byRole}`;
  return `${total}: ${byRole}. A number in \`nodes\` counts only the role ${countedRole}.`;
}

/** Describes the liveness properties that a protocol guarantees or defines. */
function livenessInWords(protocol: ProtocolDefinition): readonly string[] {
  const names = [...protocol.liveness, ...Object.keys(protocol.monitors ?? {})];
  return livenessOf(protocol)
    .filter(({ name }) => names.includes(name))
    .map(({ name, about }) => `${name}: ${sentence(about)}`);
}

function shownBy(protocol: string, { shownBy }: BugDefinition): readonly string[] {
  return shownBy === undefined ? [] : [`scenarios/${protocol}/${shownBy}.yaml`];
}

export function describeSystem(name: string, folder: string): Entry {
  const system = readSystemFolder(folder, name);
  const { about, programs, roles, config, inputs, guarantees, workloads } = system;
  const counts = Object.entries(roles).map(([role, { nodes }]) => `${role}: ${nodes}`);
  return {
    ...{ kind: 'systems', name, about, protocols: [], source: guarantees[0]?.source ?? null },
    details: sections({
      Example: [
        `protocol: { system: ${name}${config.length === 0 ? '' : `, config: ./${config[0]!.path.replace(/^.*\//, '')}`} }`,
      ],
      Nodes: [`{ ${counts.join(', ')} } by default`],
      Programs: Object.entries(programs).map(([program, { install }]) => `${program}: ${install}`),
      'Common settings': settingsOf(system).map(
        ([key, setting]) => `${key} (default ${JSON.stringify(setting.default)}): ${setting.about}`,
      ),
      Fields: Object.entries(inputs).map(([field, input]) => `${field}: ${input.about}`),
      'Default checks': guarantees.map(({ when, checks, about }, index) => {
        const conditions = Object.entries(when ?? {}).map(([key, [value]]) => `${key}: ${value}`);
        const lead = when === undefined ? (index === 0 ? '' : 'Otherwise: ') : `With { ${conditions.join(', ')} }: `;
        return `${lead}${[...checks, progress.name].join(', ')}. ${about}`;
      }),
      Workloads: [workloads.join(', ')],
      Overrides: config.map(({ overrides = {} }) => Object.keys(overrides).join(', ')),
      'Leaves out': config.map(({ removes = [], includes = [] }) => [...removes, ...includes].join(', ')),
    }),
  };
}

function permanentFaultsOf({ leastCluster, isDetector }: ProtocolDefinition): readonly string[] {
  if (leastCluster !== undefined) return [leastCluster.about];
  return isDetector
    ? ['A detector tolerates the loss of any nodes. The ends of a cut link may suspect each other.']
    : [];
}

function describeProtocol(protocol: ProtocolDefinition): Entry {
  return {
    ...{ kind: 'protocols', name: protocol.name, about: protocol.about, protocols: [], source: protocol.source },
    details: sections({
      Nodes: [nodesInWords(protocol)],
      Options: Object.entries(protocol.options).map(([name, field]) => optionLine(name, field)),
      Properties: protocol.properties.map(({ name, about }) => `${name}: ${withKind(name, about)}`),
      'Liveness properties': livenessInWords(protocol),
      'Tolerated faults': [protocol.survives.join(', ')],
      'Permanent faults': permanentFaultsOf(protocol),
      Workloads: [protocol.workloads.join(', ')],
      'Runtime roles': [protocol.heldRoles.join(', ')],
      Messages: [Object.keys(protocol.receives).join(', ')],
      Timers: [Object.keys(protocol.timers).join(', ')],
      'Persistent state': [protocol.disk.join(', ')],
      Marks: Object.entries(protocol.marks).map(([name, about]) => `${name}: ${about}`),
      Bugs: protocol.bugs.map(({ name, about, caughtBy }) => `${name}: ${sentence(about)} Caught by ${caughtBy}.`),
    }),
  };
}

/**
 * Returns the generic properties, followed by the protocol-specific ones. A property that several protocols share has
 * one catalogue entry. Different properties with the same name have separate entries.
 */
function propertyEntries(protocols: Protocols): readonly Entry[] {
  const owners = new Map(
    [...genericProperties, assertions, oneVotePerTerm].map((property) => [
      property.about,
      { property, names: new Set<string>() },
    ]),
  );
  for (const protocol of protocols) {
    for (const property of protocol.properties) {
      owners.getOrInsert(property.about, { property, names: new Set() }).names.add(protocol.name);
    }
  }
  return [...owners.values()].map(({ property, names }) => ({
    ...{
      kind: 'properties',
      name: property.name,
      about: withKind(property.name, property.about),
      source: property.source,
    },
    protocols: [...names],
    details: sections({
      'Planted bugs that it catches': protocols.flatMap(({ name: protocol, bugs }) =>
        bugs
          .filter(({ caughtBy }) => caughtBy === property.name && names.has(protocol))
          .map(({ name, about }) => `${name} (${protocol}): ${about}`),
      ),
    }),
  }));
}

/** Returns the liveness properties that `expect.eventually` accepts, both generic and protocol-specific. */
function livenessEntries(protocols: Protocols): readonly Entry[] {
  const entry = ({ name, value = 'true', about, source }: LivenessProperty, owners: readonly string[]): Entry => ({
    ...{ kind: 'properties', name, about: sentence(about), protocols: owners, source },
    details: sections({
      Checked: [
        'This liveness property must hold within a time bound after settle, or after each start or end of a fault.',
      ],
      Example: [`expect: { eventually: [{ ${name}: ${value}, within: 1s, after: settle }] }`],
    }),
  });
  return [
    ...livenessProperties.map((property) => entry(property, [])),
    ...protocols.flatMap(({ name: owner, monitors = {} }) =>
      Object.values(monitors).map((property) => entry(property, [owner])),
    ),
  ];
}

/**
 * Returns the coverage marks for `explain`. `list` omits coverage marks, because they mean little outside their
 * protocol.
 */
export function markEntries(protocols: Protocols): readonly Omit<Entry, 'kind'>[] {
  const entry = (name: string, about: string, owners: readonly string[]) => ({
    ...{ name, about: sentence(about), protocols: owners, source: null },
    details: sections({ Example: [`expect: { sometimes: [${name}] }`] }),
  });
  return [
    ...protocols.flatMap(({ name: owner, marks }) =>
      Object.entries(marks).map(([name, about]) => entry(name, about, [owner])),
    ),
    ...Object.entries(worldMarks).map(([name, about]) => entry(name, about, [])),
  ];
}

/** Returns the scenario fields by dotted path, such as `clients.retry.budget`. */
export function fieldEntries(): readonly Omit<Entry, 'kind'>[] {
  return [
    ...entriesOfFields(SCENARIO_FIELDS, ''),
    ...entriesOfFields(PROGRAM_FIELDS, 'protocol.'),
    ...entriesOfFields({ after: ROLE_FIELDS.after }, 'protocol.run.ROLE.'),
  ];
}

function entriesOfFields(fields: Shapes, parent: string): readonly Omit<Entry, 'kind'>[] {
  return Object.entries(fields).flatMap(([field, shape]) => {
    const name = `${parent}${field}`;
    const within = 'fields' in shape ? shape.fields : {};
    const given = shape.default === null || shape.default === false ? '' : String(shape.default);
    const lines = Object.entries(within).map(([inner, { about }]) => `${inner}: ${about}`);
    const entry = { name, about: sentence(shape.about), protocols: [], source: null };
    const values = shape.kind === 'choice' ? shape.of.join(', ') : '';
    const details = sections({ Default: [given], Values: [values], Fields: lines });
    return [{ ...entry, details }, ...entriesOfFields(within, `${name}.`)];
  });
}

/** Returns an entry for each option of each protocol. */
export function optionEntries(protocols: Protocols): readonly Omit<Entry, 'kind'>[] {
  return protocols.flatMap((protocol) =>
    Object.entries(protocol.options).map(([name, field]) => {
      const details = sections({
        Default: [String(field.default ?? '')],
        Values: [field.kind === 'choice' ? field.of.join(', ') : ''],
      });
      return { name, about: sentence(field.about), protocols: [protocol.name], source: null, details };
    }),
  );
}

function describeMetric(metric: Metric, owners: readonly string[]): Entry {
  const { name, unit, about, words, moreIsBetter = false } = metric;
  return {
    ...{ kind: 'metrics', name, about, protocols: owners, source: null, words },
    details: sections({
      Unit: [`${unit}; ${moreIsBetter ? 'higher' : 'lower'} is better`],
      Example: [`expect: { metrics: { ${exampleBound(metric)} } }`],
    }),
  };
}

/** Returns the protocols that a metric applies to, or an empty list if it applies to all of them. */
function ownersOf({ appliesTo = () => true }: Metric, protocols: Protocols): readonly string[] {
  const owners = protocols.filter(appliesTo);
  return owners.length === protocols.length ? [] : owners.map(({ name }) => name);
}

function fieldLine(name: string, field: Modifiers[string]): string {
  const choices = field.kind === 'choice' ? ` One of ${field.of.join(', ')}.` : '';
  const byDefault = field.default === null || field.default === false ? '' : ` Default ${field.default}.`;
  return `${name}: ${field.about.replace(/\.$/, '')}.${choices}${byDefault}`;
}

/** Unlike a fault's modifier, an option can be on by default, so its line also says when it is off. */
function optionLine(name: string, field: Field): string {
  const conditions = Object.entries(field.onlyWith ?? {}).map(
    ([option, allowed]) => `Requires ${allowed.map((value) => `\`${option}: ${value}\``).join(' or ')}.`,
  );
  return [fieldLine(name, field), ...(field.default === false ? ['Default false.'] : []), ...conditions].join(' ');
}

function exampleBound({ name, unit, moreIsBetter }: Metric): string {
  if (moreIsBetter) return `${name}: { atLeast: ${{ ms: '1s', share: '95%', count: '10', '1/s': '10/s' }[unit]} }`;
  if (unit === 'ms') return `${name}.p99: { atMost: 900ms }`;
  return `${name}: { atMost: ${{ share: '5%', count: '10', '1/s': '10/s' }[unit]} }`;
}

function sections(lists: Readonly<Record<string, readonly string[]>>): Entry['details'] {
  return Object.entries(lists)
    .map(([title, lines]) => ({ title, lines: lines.filter((line) => line !== '') }))
    .filter(({ lines }) => lines.length > 0);
}
