import type { FaultSubject } from '../faults/fault.ts';
import { capabilitiesOf } from '../plugin/capabilities-of.ts';
import type { ClientsPlan } from '../workloads/workload.ts';
import { DefinitionError } from './answers.ts';
import { withFittedTimeout } from './client-timeout.ts';
import type { ServerPlan } from './cluster-plan.ts';
import { checkDefinition, reportError } from './definition.ts';
import type { ValuesOfShapes } from './fields/shape.ts';
import { CLOCK_FIELDS, DISK_FIELDS, SCENARIO_FIELDS } from './fields/table.ts';
import { replacing } from './fixes/fix.ts';
import { checkClocks, checkModel } from './model-boundary.ts';
import { type Expanded, loadersIn } from './plugin-loader.ts';
import { slowestAllowanceUs, slowestRecoveryOf, withOwnAllowance } from './recovery-allowance.ts';
import { checkDelays } from './recovery-delays.ts';
import type { Axis, Scenario } from './scenario.ts';
import { checkAskedServers, readClients } from './sections/clients.ts';
import { readExample } from './sections/examples/example.ts';
import { readExpectations } from './sections/expectations.ts';
import { readExplore } from './sections/explore.ts';
import { changedNodes } from './sections/faults/changed-nodes.ts';
import { readNodeOptions } from './sections/faults/deployed-version.ts';
import { readFaults } from './sections/faults/faults.ts';
import { readNemesis } from './sections/faults/nemesis.ts';
import { readLabels } from './sections/labels.ts';
import { type Ends, readNetwork } from './sections/network.ts';
import { checkNodeNames, readNodes } from './sections/nodes.ts';
import { adviseOn, atStart, readBug, readProtocol } from './sections/protocol.ts';
import { type RegionCandidates, readRegions, withEverybody } from './sections/regions.ts';
import { readRun } from './sections/run.ts';
import { type ProtocolChoice, type Reading, rolesOf, type Topology } from './sections/topology.ts';
import { checkNemesisSize, checkSize } from './size.ts';
import { asMap, readSection } from './text/section.ts';
import { described, type MapTree, type Tree, valueAt } from './text/tree.ts';
import { warnAboutClients } from './warnings/clients.ts';
import { warnAboutFaults } from './warnings/faults.ts';
import { warnAboutNodeOptions } from './warnings/options.ts';

type Sections = ValuesOfShapes<typeof SCENARIO_FIELDS>;

/** Identifies a scenario: its file, its variant and the overrides applied to it. */
export interface Identity {
  readonly file: string;
  readonly variant: string | null;
  readonly axes: readonly Axis[];
  readonly overrides: Readonly<Record<string, string>>;
  readonly flags: Readonly<Record<string, string>>;
}

/**
 * Builds a scenario from a normalised file. Parsing continues after an error, so that all problems are reported
 * together. Returns null if no scenario can be built. The scenario is safe to run only if no error was reported.
 */
export function assemble(root: MapTree, identity: Identity, reading: Reading): Scenario | null {
  const expanded = expandShorthands(root, reading);
  const sections = readSection(expanded?.root ?? root, SCENARIO_FIELDS, '', reading.problems);
  try {
    return expanded && assembleFrom(sections, expanded, identity, reading);
  } catch (error) {
    if (!(error instanceof DefinitionError)) throw error;
    reportError({ text: error.message, isError: true }, sections.protocol, reading);
    return null;
  }
}

/** Lets each plugin rewrite its shorthands. Returns null if a problem was reported. */
function expandShorthands(root: MapTree, reading: Reading): Expanded | null {
  for (const plugin of loadersIn(reading.registry)) {
    const expanded = plugin.expand?.(root, reading);
    if (expanded !== undefined) return expanded;
  }
  return { root, refine: (choice) => choice };
}

/** Reads each section after those that it depends on. If the protocol is invalid, `choice` and `topology` are null. */
function assembleFrom(
  sectionsInFile: Sections,
  { root, refine }: Expanded,
  identity: Identity,
  reading: Reading,
): Scenario | null {
  const { problems } = reading;
  const unrefined = readProtocol(sectionsInFile.protocol, root, reading);
  // The protocol's recovery time, and then any shorthand of a plugin, complete the protocol that the file names.
  const choice = unrefined && refine(withOwnAllowance(unrefined));
  // A worked example implies sections that its file leaves out. Any other scenario has only those in the file.
  const example = readExample(sectionsInFile, choice, reading);
  const { sections } = example;
  checkDirectory(sections, root, choice, reading);

  const servers = choice === null ? [] : readNodes(sections.nodes, choice, problems);
  if (choice !== null) checkNodeNames(sections.protocol!, choice, servers, problems);
  const run = readRun(sections, choice, servers, reading);
  const clients = readClients(sections.clients, choice, { servers, ...run }, reading);
  const changed = changedNodes(sections.faults, sections.nemesis, reading.registry);
  const withoutRegions = topologyOf(choice, servers, clients);
  const candidates = withoutRegions && candidatesOf(withoutRegions, changed.joining);
  const regions = readRegions(sections.regions, candidates, reading);
  const topology = withoutRegions && { ...withoutRegions, regions };

  const context = { ...reading, ...changed, topology, forUs: run.forUs };
  const faults = readFaults(sections.faults, context);
  const nemesis = readNemesis(sections.nemesis, context);
  const isInModel = checkModel([...faults.verbs, ...nemesis.verbs], sections.expect, topology, reading);
  const clocks = readSection(asMap(sections.clocks, 'clocks', problems), CLOCK_FIELDS, 'clocks', problems);
  checkClocks(sections.clocks, clocks, topology, reading);

  const nodeOptions =
    topology === null ? {} : readNodeOptions(sections.options, topology, endsOf(topology).roles, reading);
  // A fault on a region hits only those that the region names, so `assigned` decides nothing but latencies.
  const assigned = topology === null ? regions : withEverybody(regions, candidates!, topology.clients);
  const protocol = choice?.protocol ?? null;
  const network = readNetwork(sections.network, topology && endsOf(topology), { regions, assigned, protocol }, reading);
  const setting = { nodeOptions, faults: faults.entries, nemesis: nemesis.plan };
  const slowestRecovery = choice && slowestRecoveryOf(choice, { ...setting, nodes: servers, network });
  const slowestUs = choice === null ? 0 : slowestAllowanceUs({ ...choice, ...slowestRecovery }, setting);
  const entries = [...faults.entries, ...(nemesis.plan?.entries ?? [])];
  const nodes = [...servers, ...joiningServers(servers, protocol?.countedRole ?? null, entries)];
  const fittedClients =
    topology === null
      ? clients
      : withFittedTimeout(clients, sections.clients, { ...topology, nodes, network }, topology.clients);
  const scenario = {
    ...identity,
    ...slowestRecovery,
    slowestAllowanceUs: slowestUs,
    outageCauses: reading.registry.outageCauses ?? [],
    name: readName(sections.scenario, root, reading),
    about: sections.about,
    ...(sections.savedBy !== null && { savedBy: sections.savedBy }),
    ...readLabels(sections, problems),
    bug: readBug(sections.bug, choice, reading),
    nodes,
    clients: fittedClients,
    nodeOptions,
    regions,
    network,
    disk: readSection(asMap(sections.disk, 'disk', problems), DISK_FIELDS, 'disk', problems),
    clocks,
    run,
    faults: faults.entries,
    nemesis: nemesis.plan,
    explore: readExplore(sections.explore, choice?.protocol ?? null, clients.workload, servers, reading),
    expect: readExpectations(
      sections.expect,
      topology && { ...topology, slowestAllowanceUs: slowestUs, clientTimeoutUs: fittedClients.timeoutUs },
      { ...setting, run, isInModel },
      reading,
    ),
  };
  if (choice === null) return null;
  const { derivedFrom: _, optionsOfSettings: _settings, listedNodes: _nodes, ...ofProtocol } = choice;
  const whole = example.addTo({ ...scenario, ...ofProtocol });
  checkWhole(whole, sections, root, faults.verbs, reading);
  return whole;
}

function checkDirectory(sections: Sections, root: MapTree, choice: ProtocolChoice | null, { problems }: Reading): void {
  if (sections.directory !== null && choice !== null && !capabilitiesOf(choice.protocol).runsExecutables)
    problems.error(valueAt(root, 'directory')!.span, "'directory' applies only to a protocol with 'run' or 'system'", {
      suggestion: "Remove it, and write the paths in 'protocol' relative to this file.",
    });
}

/** The checks that relate several sections. The last ones assume a valid scenario. */
function checkWhole(
  whole: Scenario,
  sections: Sections,
  root: MapTree,
  verbs: ReturnType<typeof readFaults>['verbs'],
  reading: Reading,
): void {
  const { problems } = reading;
  checkDefinition(whole, sections, reading);
  adviseOn(sections.protocol, whole, reading);
  warnAboutNodeOptions(sections.options, whole, problems);
  checkDelays(sections.protocol, whole, reading);
  checkSize(root, whole, reading);
  checkNemesisSize(root, whole, reading);
  if (problems.errors.length === 0) {
    checkAskedServers(sections.clients, whole, problems);
    warnAboutFaults(whole, verbs, problems);
    warnAboutClients(sections.clients, whole, problems);
  }
}

/** Reads the field `expect` for a scenario whose other fields have been read. */
export function expectationsFor(scenario: Scenario, tree: Tree | null, reading: Reading): Scenario['expect'] {
  const servers = scenario.nodes.filter(({ joins }) => !joins);
  const topology = { ...topologyOf(scenario, servers, scenario.clients)!, regions: scenario.regions ?? {} };
  const limits = { slowestAllowanceUs: scenario.slowestAllowanceUs ?? 0, clientTimeoutUs: scenario.clients.timeoutUs };
  return readExpectations(tree, { ...topology, ...limits }, { ...scenario, isInModel: true }, reading);
}

function topologyOf(choice: ProtocolChoice | null, servers: readonly ServerPlan[], plan: ClientsPlan): Topology | null {
  if (choice === null) return null;
  const clients = Array.from({ length: plan.from === undefined ? plan.count : 0 }, (_, index) => `c${index + 1}`);
  return { ...choice, servers, clients, hasHistory: plan.count > 0, workload: plan.workload, regions: {} };
}

/**
 * Returns the nodes that faults add to the initial cluster. If the protocol has fixed roles, the new nodes get the role
 * named by `countedRole`.
 */
function joiningServers(
  servers: readonly ServerPlan[],
  role: string | null,
  entries: readonly { readonly subject: FaultSubject }[],
): readonly ServerPlan[] {
  const added = entries.flatMap(({ subject }) =>
    subject.kind === 'membership' && subject.change === 'add' ? [subject.node] : [],
  );
  const known = new Set(servers.map(({ name }) => name));
  return [...new Set(added)].filter((name) => !known.has(name)).map((name) => ({ name, role, joins: true }));
}

/**
 * Returns the nodes and clients that can be assigned to regions. Nodes that join later are included, because regions
 * are assigned at the start of the run.
 */
function candidatesOf(topology: Topology, joining: readonly string[]): RegionCandidates {
  const { names, roles } = endsOf(topology);
  return { names: [...new Set([...names, ...joining])], roles, taken: rolesOf(topology) };
}

function endsOf(topology: Topology): Ends {
  const { servers, clients, regions } = topology;
  const fixed = rolesOf(topology).map((role) => [role, servers.filter((server) => server.role === role)] as const);
  const roles = fixed.filter(([, members]) => members.length > 0);
  return {
    names: [...servers.map(({ name }) => name), ...clients],
    roles: {
      ...Object.fromEntries(roles.map(([role, members]) => [role, members.map(({ name }) => name)])),
      ...regions,
    },
  };
}

function readName(tree: Tree | null, root: MapTree, { problems }: Reading): string {
  const expected = 'a name in kebab-case, such as raft-leader-crash';
  if (tree === null) {
    problems.error(atStart(root), "the field 'scenario' is missing", { expected });
    return '';
  }
  const name = tree.kind === 'scalar' && tree.value !== null ? tree.text : '';
  if (/^[a-z0-9]+(-[a-z0-9]+)*$/.test(name) && name.length <= 100) return name;
  const kebab = name
    .slice(0, 100)
    .replace(/([a-z0-9])([A-Z])/g, '$1-$2')
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-|-$/g, '');
  const fixes = kebab === '' ? [] : [{ edits: [replacing(tree.span, kebab)], words: `'${kebab}'`, isGuess: true }];
  problems.error(tree.span, `${described(tree)} is not a valid scenario name`, { expected, fixes });
  return name;
}
