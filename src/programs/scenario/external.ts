import { boundedStorage } from '../../core/checkers/bounded-storage.ts';
import type { GoBuild, ProtocolDefinition } from '../../core/protocol/definition.ts';
import { offering, removing } from '../../core/scenario/fixes/fix.ts';
import type { ProtocolChoice, Reading, Topology } from '../../core/scenario/sections/topology.ts';
import { listed, readGiven, readSection } from '../../core/scenario/text/section.ts';
import { described, entryOf, type MapTree, type Tree, textOf, valueAt } from '../../core/scenario/text/tree.ts';
import { CANNOT_START, nameOf, readCommand, readFaultModel } from './commands.ts';
import { MAELSTROM_PROGRAM_FIELDS, WIRE_PROTOCOLS } from './fields.ts';

/** Returns true if the nodes are external programs: `{ run: [./my-raft], speaks: maelstrom }`. */
export function namesProgram(protocol: MapTree): boolean {
  return valueAt(protocol, 'use') === null && ['run', 'speaks'].some((field) => valueAt(protocol, field) !== null);
}

/** Reads the field `protocol` of a scenario whose nodes speak Maelstrom's protocol. */
export function readPrograms(tree: MapTree, reading: Reading): ProtocolChoice | null {
  const { problems } = reading;
  const { programs } = reading.registry;
  const [run, speaks] = ['run', 'speaks'].map((field) => valueAt(tree, field));
  if (speaks === null || !WIRE_PROTOCOLS.includes(textOf(speaks!) ?? '')) {
    const message = speaks == null ? "'speaks' is missing" : `${described(speaks)} is not a supported wire protocol`;
    problems.error((speaks ?? tree).span, message, { expected: listed(WIRE_PROTOCOLS) });
  }
  if (programs === undefined) {
    if (speaks !== null) problems.error(tree.span, CANNOT_START);
    return null;
  }
  const build = textOf(valueAt(tree, 'goRuntime')) === 'unmodified' ? 'unmodified' : 'maelstrom';
  const command = readProgram(run ?? null, tree, build, reading);
  return choiceOf(tree, command, programs.protocolFor?.(command, build) ?? programs.protocol, reading);
}

/** Reads the options of single nodes, among which `run` selects a different program. */
export function readProgramOptions(
  map: MapTree,
  { protocol }: Topology,
  reading: Reading,
): Readonly<Record<string, unknown>> {
  const run = valueAt(map, 'run');
  const others = { ...map, entries: map.entries.filter(({ key }) => key !== 'run') };
  const options = readGiven(others, protocol.options, protocol.name, reading.problems);
  return run === null ? options : { ...options, run: readProgram(run, map, protocol.goBuild, reading) };
}

/** Reads the field `run` of `parent`, and checks that the program can be started. */
function readProgram(
  run: Tree | null,
  parent: MapTree,
  build: GoBuild | undefined,
  { problems, registry }: Reading,
): readonly string[] {
  const command = readCommand(run, parent, problems);
  const problem = command.length === 0 ? null : (registry.programs?.problemWith(command, build) ?? null);
  if (problem !== null) problems.errorInLines(run!.span, problem);
  return command;
}

function choiceOf(
  tree: MapTree,
  command: readonly string[],
  protocol: ProtocolDefinition,
  reading: Reading,
): ProtocolChoice {
  const fields = { ...protocol.options, ...MAELSTROM_PROGRAM_FIELDS };
  const given = readSection(tree, fields, 'protocol', reading.problems);
  const { maxStoredBytes, survives, fileSystem } = given;
  const options = Object.fromEntries(Object.entries(given).filter(([key]) => !(key in MAELSTROM_PROGRAM_FIELDS)));
  const properties = [...protocol.properties, ...(maxStoredBytes === null ? [] : [boundedStorage(maxStoredBytes)])];
  const faultModel = readFaultModel(survives, reading);
  const files = valueAt(tree, 'fileSystem') === null ? {} : { fileSystem };
  if (files.fileSystem !== undefined && protocol.blocksInSyncs !== true)
    reading.problems.error(valueAt(tree, 'fileSystem')!.span, `the files of ${command[0]} are not simulated`, {
      fixes: [offering("Remove 'fileSystem', or name a Go package in 'run'.", removing(entryOf(tree, 'fileSystem')!))],
    });
  return {
    protocol: { ...protocol, ...faultModel, properties, name: nameOf(command) },
    options: { ...options, ...files, run: command },
  };
}
