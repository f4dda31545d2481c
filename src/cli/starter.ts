import { progress } from '../checkers/liveness/progress.js';
import { faults } from '../faults/registry.js';
import { verbOfSection } from '../faults/traits.js';
import { metricsOf } from '../metrics/registry.js';
import type { Field } from '../options/fields.js';
import { hostOf } from '../plugin/host-of.js';
import { type SystemDefinition, settingsOf } from '../programs/systems/definition.js';
import type { ProtocolDefinition } from '../protocols/kit/definition.js';
import { loadScenarios } from '../scenario/load.js';
import { faultRecipes, faultTiming, type Recipe, settingRecipes } from '../scenario/recipes.js';
import { registryWith } from '../scenario/registry-with.js';
import { displayName } from '../text/names.js';

/**
 * Returns a runnable starter scenario with explanatory comments.
 * @param use the protocol's name, the path of a protocol file, or the command that starts an external program
 * @param schema the location of the JSON Schema, as a relative path or a URL
 */
export function starterScenario(name: string, protocol: ProtocolDefinition, use: string, schema: string): string {
  // With message loss, a failure detector promises no accuracy.
  const hasLoss = protocol.survives.includes(verbOfSection('network')) && !protocol.isDetector;
  const sections = [
    [
      `# yaml-language-server: $schema=${schema}`,
      '# See docs/reference/scenario.md, or run splitbrain explain NAME for any name in this file.',
      `scenario: ${name}`,
      'about: Describe the faults and the expected behaviour in one sentence.',
    ],
    protocolLines(protocol, use),
    clientLines(protocol),
    [
      '# Links between all nodes and clients. The latency is sampled per message.',
      `network: { latency: 1..5ms${hasLoss ? ', loss: 0.1%' : ''} }`,
    ],
    [
      '# Faults are injected during `for`. Then they are healed, and the system must recover during `settle`.',
      // External programs are much slower to simulate.
      `run: { for: ${hostOf(protocol).runsExecutables ? '5s, settle: 2s, seeds: 1..10' : '10s, settle: 3s, seeds: 1..20'} }`,
    ],
    faultLines(protocol),
    expectLines(protocol),
    recipeLines(protocol, use),
    nameLines(protocol),
  ];
  return `${sections
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n')}\n`;
}

/** Returns a starter scenario that kills the leader of a real product. */
export function starterForSystem(name: string, system: string, definition: SystemDefinition, schema: string): string {
  const { about, config, roles } = definition;
  const settings = settingsOf(definition);
  const counts = Object.entries(roles).map(([role, { nodes }]) => [role, nodes] as const);
  return [
    `# yaml-language-server: $schema=${schema}`,
    `# See docs/real-software/systems.md, or run splitbrain explain ${system}.`,
    `scenario: ${name}`,
    '',
    `# ${about}`,
    'protocol:',
    `  system: ${system}`,
    ...config.slice(0, 1).map(({ path }) => `  # config: ./${path.replace(/^.*\//, '')}`),
    ...settings.map(([key, setting]) => `  # ${key}: ${JSON.stringify(setting.default)}   # ${setting.about}`),
    `nodes: ${flowMap(counts)}`,
    '',
    '# Times count from the moment when the system is ready.',
    'faults:',
    `  - { at: 5s..15s, kill: leader, for: ${counts[0]![1] === 1 ? '2s' : 'forever'} }`,
    '',
  ].join('\n');
}

function protocolLines(protocol: ProtocolDefinition, use: string): readonly string[] {
  const { options, about, nodes, roles, countedRole } = protocol;
  const written = Object.entries(options).filter(([, field]) => field.default !== null);
  const counts = countedRole === undefined ? String(nodes) : flowMap(Object.entries(roles ?? {}));
  return [
    `# ${about}`,
    ...written.flatMap(([option, field]) => optionLines(option, field)),
    `protocol: { ${protocol.runsPrograms ? `run: ${use}, speaks: maelstrom` : `use: ${use}`} }`,
    `nodes: ${counts}`,
  ];
}

function optionLines(option: string, field: Field): readonly string[] {
  const choices = field.kind === 'choice' ? `(${field.of.join(' | ')}) ` : '';
  const lines = `${option}: ${field.default}   ${choices}${field.about}`.match(OPTION_LINE)!;
  return lines.map((line, index) => `${index === 0 ? '#   ' : '#       '}${line.trim()}`);
}

function flowMap(entries: readonly (readonly [string, unknown])[]): string {
  return `{ ${entries.map(([key, value]) => `${key}: ${String(value)}`).join(', ')} }`;
}

function clientLines({ workloads }: ProtocolDefinition): readonly string[] {
  if (workloads.length === 0) return [];
  const others = workloads.length > 1 ? ` Workloads: ${workloads.join(', ')}.` : '';
  return [
    `# Clients c1, c2, …, each with one operation in flight at a time.${others}`,
    `clients: { count: 3, workload: ${workloads[0]}, rate: 20/s }`,
  ];
}

function faultLines(protocol: ProtocolDefinition): readonly string[] {
  const { survives, leaderRole, name, isDetector } = protocol;
  const built = hostOf(protocol).runsExecutables ? '' : ` ${name} tolerates: ${survives.join(', ') || 'nothing'}.`;
  const heading = `# The faults to inject.${built}`;
  const first = faults.find(({ verb, disables, momentary }) => disables && !momentary && survives.includes(verb));
  if (first === undefined) return [heading, '# faults: [{ at: 2s, crash: any, for: 1s }]'];
  return [
    heading,
    'faults:',
    // The properties of a failure detector concern permanent failures, so its fault lasts forever. The fault's time is
    // a range, because the detection time depends on when the fault occurs between two heartbeats.
    `  - { ${faultTiming(protocol, '2..3s')}, ${first.verb}: ${leaderRole ?? 'any'}, for: ${isDetector ? 'forever' : '1s'} }`,
  ];
}

function expectLines({ properties, liveness, marks, workloads }: ProtocolDefinition): readonly string[] {
  const mark = Object.keys(marks)[0];
  return [
    '# The default is to check every property of the protocol and workload, and progress within 2s after settle.',
    `#   always: [${properties.map((property) => displayName(property.name)).join(', ')}]`,
    ...(mark === undefined ? [] : [`#   sometimes: [${mark}]   in at least one seed`]),
    ...(workloads.length === 0 ? ['expect: { always: all }'] : ['expect:', '  always: all']),
    ...(workloads.length === 0 || !liveness.includes(progress.name)
      ? []
      : [`  eventually: [{ ${progress.name}: true, within: 2s, after: settle }]`]),
    ...(workloads.length === 0 ? [] : ['  metrics: { available-time: { atLeast: 50% } }']),
  ];
}

function recipeLines(protocol: ProtocolDefinition, use: string): readonly string[] {
  const ofFaults = faultRecipes(protocol);
  const ofSettings = settingRecipes(protocol, protocol.runsPrograms ? null : use, serversOf(protocol));
  const width = Math.max(...[...ofFaults, ...ofSettings].map(([goal]) => goal.length));
  const row = ([goal, line]: Recipe): string => `# ${goal.padEnd(width)}  ${line}`;
  return [
    row(['TO DO THIS', 'ADD THIS ENTRY TO faults']),
    ...ofFaults.map(row),
    '#',
    row(['TO DO THIS', 'SET THIS FIELD']),
    ...ofSettings.map(row),
  ];
}

/** Returns the names of the servers in a cluster of the default size. */
function serversOf(protocol: ProtocolDefinition): readonly string[] {
  const text = `{ scenario: a, protocol: ${protocol.name} }`;
  const [scenario] = loadScenarios({ file: '', text, registry: registryWith([protocol]) }).scenarios;
  return scenario?.nodes.map(({ name }) => name) ?? ['n1', 'n2', 'n3'];
}

/** Lists the names that a trigger, a target or a bound can use. */
function nameLines(protocol: ProtocolDefinition): readonly string[] {
  const { heldRoles, receives, workloads } = protocol;
  const metrics = metricsOf(protocol).filter(
    ({ name, appliesTo, supersededBy }) =>
      supersededBy === undefined && !name.includes('.') && (appliesTo?.(protocol) ?? workloads.length > 0),
  );
  const lists = {
    Roles: heldRoles,
    Messages: Object.keys(receives),
    Metrics: metrics.map(({ name }) => displayName(name)),
  };
  return Object.entries(lists)
    .filter(([, names]) => names.length > 0)
    .flatMap(([title, names]) => `${title}: ${[...new Set(names)].join(', ')}`.match(COMMENT_LINE)!)
    .map((line) => `# ${line.trim()}`);
}

/** Matches as many whole words as fit in a line. */
const COMMENT_LINE = /.{1,116}(?: |$)/g;
/** Leaves room for the indentation, and keeps a word that is longer than a line. */
const OPTION_LINE = /.{1,112}(?:\s|$)|\S+/g;
