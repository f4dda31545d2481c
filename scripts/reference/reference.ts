import { sentence } from '../../src/core/base/text/display.ts';
import type { FaultDefinition } from '../../src/core/faults/definition.ts';
import { groupShapes } from '../../src/core/faults/groups.ts';
import { worldMarks } from '../../src/core/faults/world-marks.ts';
import { DISTRIBUTION_MAPS } from '../../src/core/scenario/fields/distribution-map.ts';
import { expectation } from '../../src/core/scenario/fields/leaf.ts';
import type { ProgramValue, Shape, Shapes, SpecialName } from '../../src/core/scenario/fields/shape.ts';
import { SCENARIO_FIELDS } from '../../src/core/scenario/fields/table.ts';
import type { Registry } from '../../src/core/scenario/registry.ts';
import {
  NEMESIS_FIELDS,
  NEMESIS_NETWORK_FIELDS,
  TIMING_FIELDS,
  TRIGGER_EVENTS,
  TRIGGER_FIELDS,
} from '../../src/core/scenario/sections/faults/fault-table.ts';
import { worst } from '../../src/core/scenario/sections/faults/mixes.ts';
import { OBSERVATION_KINDS } from '../../src/core/scenario/sections/faults/trigger.ts';
import { isLeaf } from '../../src/core/scenario/text/section.ts';
import { PROGRAM_VALUES } from './program-schema.ts';
import {
  EXPECTATION_NOTES,
  NAMED_NEMESIS_NOTES,
  NEMESIS_NOTES,
  OPENING_NOTES,
  SECTION_NOTES,
  TARGET_NOTES,
  TRIGGER_NOTES,
  VALUE_NOTES,
  VARIANT_NOTES,
} from './reference-notes.ts';

/** Generates the scenario reference page, in Markdown, from the validator's field tables. */
export function scenarioReference(registry: Registry): string {
  const { clients, ...otherFields } = SCENARIO_FIELDS;
  return [
    ...OPENING_NOTES,
    ...VALUE_NOTES,
    table(
      ['Distribution', 'Meaning'],
      Object.entries(DISTRIBUTION_MAPS).map(([name, { about, parameters }]) => [
        `\`{ ${name}: ${example(name, parameters)} }\``,
        about,
      ]),
    ),
    '## Top-level fields',
    fieldTable(SCENARIO_FIELDS),
    '[Program fields](programs.md) lists the fields of `protocol` for programs, systems and presets.',
    ...sections(otherFields),
    '## Faults',
    'Each entry of `faults` has one timing (`at` or `when`) and one fault verb. Modifiers go at the same level as the verb. An instantaneous fault does not accept `for`.',
    fieldTable(TIMING_FIELDS),
    ...TARGET_NOTES,
    ...registry.faults.flatMap(faultSection),
    '### Partition shapes',
    `\`partition\` also takes the name of a random shape, which \`explain\` describes: ${code(Object.keys(groupShapes))}.`,
    'These partitions divide only the replicas or, in a commit protocol, the participants. A coordinator or view service joins one of the two sides, but stays fully connected in ' +
      '`bridge` and in `majorities-ring`. Learners and other nodes that are not members stay connected to both sides.',
    '## Triggers (`when`)',
    table(
      ['Event', 'Fires'],
      Object.entries(TRIGGER_EVENTS).map(([name, { about }]) => [`\`${name}\``, about]),
    ),
    fieldTable(TRIGGER_FIELDS),
    ...TRIGGER_NOTES.map((note) => note.replace('OBSERVED', code(OBSERVATION_KINDS))),
    '## Nemesis',
    'A nemesis injects random faults. Its entries are like those of `faults`, but use these timing fields:',
    fieldTable(NEMESIS_FIELDS),
    '`nemesis.network` degrades all links until the settle phase begins, and can be used with or without `faults`. Each seed picks a level between ' +
      'zero and these limits:',
    fieldTable(NEMESIS_NETWORK_FIELDS),
    ...NEMESIS_NOTES,
    `\`\`\`yaml\nnemesis:\n${registry.faults
      .map(({ usually }) => (usually === undefined ? '' : `  - ${usually}\n`))
      .join('')}\`\`\``,
    '`hostile` adds faults that target the leader, special nodes such as a view service, and every disk write. It also sets `swarm: true`, ' +
      `and makes nodes lie if the protocol defines how. These are its added faults for ${registry.protocols[0]!.name}, ` +
      'whose other persistent state gets the same two entries as `log`:',
    `\`\`\`yaml\nnemesis:\n${worst({ ...registry.protocols[0]!, disk: ['log'] }, registry.faults)
      .map((entry) => `  - ${entry}\n`)
      .join('')}\`\`\``,
    ...NAMED_NEMESIS_NOTES,
    '## Expectations',
    ...EXPECTATION_NOTES,
    "`sometimes` and `never` accept the marks listed on the protocol's page, and these marks, which any run can reach: " +
      `${code(Object.keys(worldMarks))}.`,
    '## Client fields',
    ...sections({ clients }),
    '## Workloads',
    '`splitbrain explain WORKLOAD` describes the operations and the properties of a workload, and names the protocols that support it.',
    table(
      ['Workload', 'Operations'],
      registry.workloads.map(({ name, model }) => [code([name]), Object.keys(model.operations).join(', ')]),
    ),
    ...VARIANT_NOTES,
  ]
    .filter((block) => block !== '')
    .join('\n\n')
    .concat('\n');
}

function example(name: string, parameters: readonly string[]): string {
  if (name === 'constant') return '5ms';
  if (name === 'uniform') return '[2ms, 10ms]';
  return `{ ${parameters.map((parameter, index) => `${parameter}: ${index === 0 ? '5ms' : '20ms'}`).join(', ')} }`;
}

/** The sections whose fields the page only names. `explain` describes them. */
const NAMED_SECTIONS = ['find', 'clients.phases', 'clients.retry', 'clients.maelstrom'];

function sections(fields: Shapes, parent = ''): readonly string[] {
  return Object.entries(fields).flatMap(([name, shape]) => {
    if (shape.kind !== 'section' && shape.kind !== 'list') return [];
    const path = `${parent}${name}`;
    if (NAMED_SECTIONS.includes(path)) {
      const names = code(Object.keys(shape.fields));
      return [`### \`${path}\``, `\`splitbrain explain ${path}\` describes ${names}.`];
    }
    const short = shape.kind === 'section' && shape.shorthand ? `A scalar value sets \`${shape.shorthand}\`.` : '';
    return [
      `### \`${path}\``,
      short,
      fieldTable(shape.fields, fields),
      SECTION_NOTES[path] ?? '',
      ...sections(shape.fields, `${path}.`),
    ];
  });
}

/** Formats a table of fields. It only names the fields that it shares with an earlier table, `above`. */
export function fieldTable(fields: Shapes, above: Shapes = {}): string {
  const entries = Object.entries(fields);
  const shared = entries.filter(([name, shape]) => shape === above[name]).map(([name]) => name);
  const rows = entries
    .filter(([name]) => !shared.includes(name))
    .map(([name, shape]) => [`\`${name}\``, shape.about, takes(shape), preset(shape)]);
  if (shared.length > 0) rows.push([code(shared), 'as above', '', '']);
  return table(['Field', 'Meaning', 'Takes', 'Default'], rows);
}

function isProgramValue(name: SpecialName): name is ProgramValue {
  return name in PROGRAM_VALUES;
}

function takes(shape: Shape): string {
  if (shape.kind === 'special')
    return isProgramValue(shape.special) ? PROGRAM_VALUES[shape.special].takes : SPECIAL_EXAMPLES[shape.special];
  if (!isLeaf(shape)) return shape.kind === 'list' ? 'list of maps' : 'map';
  if (shape.kind === 'flag') return 'boolean';
  // The section "Values" has the examples.
  const type = expectation(shape).replace(/^a | such as .*/g, '');
  return shape.kind === 'durations' || shape.kind === 'drifts' ? `${type} or distribution` : type;
}

/** Describes the accepted values of fields that have a dedicated parser. */
const SPECIAL_EXAMPLES: Readonly<Record<Exclude<SpecialName, ProgramValue>, string>> = {
  name: 'a name such as `raft-leader-crash`',
  extends: 'a path relative to this file, or a bundled scenario',
  tags: '`[smoke, slow]`',
  skip: '`true`, or the reason',
  protocol: '`raft`, or `{ use: raft, heartbeat: 50ms }`',
  nodes: '`5`, or `{ coordinator: 1, participant: 3 }`',
  regions: '`{ east: [n1, n2], west: [n3, c1] }`',
  'region-latencies': '`40..60ms`, or `{ east: { west: 40ms, asia: 150ms }, west: { asia: 90ms } }`',
  options: '`{ heartbeat: 20ms }`',
  'node-options': '`{ n2: { heartbeat: 20ms } }`',
  node: '`n2`',
  process: 'a name such as `postgres`',
  addresses: '`{ n2: n4 }`',
  servers: '`sticky`, `any`, `nearest`, `[n1, n2]`, or `{ any: [n1, n2] }`',
  seeds: '`1..200`',
  role: 'a role',
  roles: 'a role, or a list of roles',
  'number-or-any': '`2`, or `any`',
  changes: '`[{ remove: n3 }, { add: n4 }]`',
  states: '`{ n1: { term: 2, log: [1, 2] } }`',
  steps: '`[fire n1 Election, flush]`',
  goal: 'a mark, or `{ n1: { log: [1, 3] } }`',
  firings: '`2`, or `{ Election: 2, Heartbeat: 0 }`',
  commands: '`[[{ write: 1 }], [{ read: x1 }]]`',
  workload: 'a workload name (see below)',
  mix: '`{ read: 3, write: 1 }`',
  'link-ends': '`n1`, `[n2, c1]`, a role, or `any`',
  faults: 'a list of entries (see below)',
  nemesis: 'a list of entries, `{ swarm: true, network: { … }, faults: [ … ] }`, `hostile` or `default`',
  bug: 'the name of a planted bug',
  properties: 'a list of properties',
  'properties-or-all': 'a list of properties, or `all`',
  marks: 'a list of coverage marks',
  'forbidden-marks': 'a list of coverage marks, or of entries such as `{ mark: NAME, in: every-scenario }`',
  findings: 'a list of property names, or parts of the causes of exceptions and exits',
  'may-stop': '`[updates, cas, { keys: [x1] }, { clients: [c2] }, { servers: [n3] }]`',
  eventually: '`[{ progress: true, within: 1s, after: settle }]`',
  metrics: '`{ recovery-time.p99: { atMost: 900ms } }`',
  variants: '`{ lossy: { network.loss: 5% } }`',
  matrix: '`{ nodes: [3, 5] }`',
  drills: '`all`, or a list of [kinds](../scenarios/sizing.md#the-drills), such as `[crash, region]`',
  target: 'a target',
  trigger: '`{ send: RequestVote }`',
  'message-fields': 'a map such as `{ outcome: commit }`',
  'for-or-forever': 'duration, distribution, `settle` or `forever`',
  between: '`[1s, 9s]`',
};

function preset(shape: Shape): string {
  if (shape.kind === 'special' && shape.required) return 'required';
  if (shape.default === null) return '';
  return isLeaf(shape) ? `\`${shape.default}\`` : shape.default;
}

function faultSection(fault: FaultDefinition): readonly string[] {
  const { verb, about, modifiers, momentary, momentaryWith = [] } = fault;
  const moment = momentary ? 'The fault is instantaneous.' : '';
  const sometimes =
    momentaryWith.length === 0 ? '' : `The fault is instantaneous if it uses \`${momentaryWith.join('`, `')}\`.`;
  return [
    `### \`${verb}\``,
    [sentence(about), moment, sometimes].filter((text) => text !== '').join(' '),
    `\`\`\`yaml\n- ${fault.example}\n\`\`\``,
    Object.keys(modifiers).length === 0 ? '' : fieldTable(modifiers),
  ];
}

function code(names: readonly string[]): string {
  return names.map((one) => `\`${one}\``).join(', ') || 'none';
}

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]): string => `|${cells.map((cell) => cell.replaceAll('|', '\\|')).join('|')}|`;
  return [line(head), `|${head.map(() => '---|').join('')}`, ...rows.map(line)].join('\n');
}
