import { boundedStorage } from '../../checkers/bounded-storage.js';
import type { Programs } from '../registry.js';
import { asList, listed, readSection, unknownName } from '../text/section.js';
import { described, type MapTree, type Tree, textOf, valueAt } from '../text/tree.js';
import type { ProtocolChoice, Reading } from './cast.js';

/** The wire protocols that external programs can use. */
const LANGUAGES = ['maelstrom'];
/** The fields of `protocol` that are read here and are not options of the nodes. */
const OWN_FIELDS = ['run', 'speaks', 'survives'];
const LIMITS = {
  maxStoredBytes: {
    kind: 'count',
    about: 'the most JSON that a node may hold in its store at the end of a run, checked as bounded-storage',
    default: null,
    atLeast: 1,
  },
} as const;
const COMMAND = 'a program and its arguments, such as [./my-raft] or [python3, raft.py]';

/** Returns true if the nodes are external programs: `{ run: [./my-raft], speaks: maelstrom }`. */
export function namesProgram(protocol: MapTree): boolean {
  return valueAt(protocol, 'use') === null && ['run', 'speaks'].some((field) => valueAt(protocol, field) !== null);
}

/** Reads the field `protocol` of a scenario whose nodes are programs. */
export function readPrograms(tree: MapTree, reading: Reading): ProtocolChoice | null {
  const { problems } = reading;
  const { programs } = reading.registry;
  const [run, speaks] = ['run', 'speaks'].map((field) => valueAt(tree, field));
  if (speaks === null || !LANGUAGES.includes(textOf(speaks!) ?? '')) {
    const message = speaks == null ? "'speaks' is missing" : `${described(speaks)} is not a supported wire protocol`;
    problems.error((speaks ?? tree).span, message, { expected: listed(LANGUAGES) });
  }
  if (programs === undefined) {
    if (speaks !== null) problems.error(tree.span, 'only the splitbrain command can start external programs');
    return null;
  }
  return choiceOf(tree, readProgram(run ?? null, tree, reading), programs, reading);
}

/** Reads the field `run` of `parent`, and checks that the program can be started. */
export function readProgram(run: Tree | null, parent: MapTree, { problems, registry }: Reading): readonly string[] {
  const command = readCommand(run, parent, { problems });
  const problem = command.length === 0 ? null : (registry.programs?.problemWith(command) ?? null);
  if (problem !== null) problems.error(run!.span, problem);
  return command;
}

function choiceOf(tree: MapTree, command: readonly string[], programs: Programs, reading: Reading): ProtocolChoice {
  const protocol = programs.protocolFor?.(command) ?? programs.protocol;
  const given = { ...tree, entries: tree.entries.filter(({ key }) => !OWN_FIELDS.includes(key)) };
  const { maxStoredBytes, ...options } = readSection(
    given,
    { ...protocol.options, ...LIMITS },
    'protocol',
    reading.problems,
  );
  const properties = [...protocol.properties, ...(maxStoredBytes === null ? [] : [boundedStorage(maxStoredBytes)])];
  const survives = readSurvives(valueAt(tree, 'survives'), reading);
  const faultModel = survives === null ? {} : { survives, nemesisFaults: survives };
  return {
    protocol: { ...protocol, ...faultModel, properties, name: nameOf(command) },
    options: { ...options, run: command },
  };
}

/** Reads the fault types that a program is designed to tolerate. Returns null if the scenario does not list them. */
function readSurvives(tree: Tree | null, { problems, registry }: Reading): readonly string[] | null {
  if (tree === null) return null;
  const verbs = registry.faults.map(({ verb }) => verb);
  const listedVerbs = asList(tree, 'survives', problems).flatMap((item) => {
    const verb = textOf(item) ?? described(item);
    if (verbs.includes(verb)) return [verb];
    unknownName('fault', verb, item.span, verbs, problems);
    return [];
  });
  return [...new Set(listedVerbs)];
}

/** Reads a command, which is either a list of arguments or a space-separated string. */
function readCommand(tree: Tree | null, protocol: MapTree, { problems }: Pick<Reading, 'problems'>): readonly string[] {
  const items = tree === null ? [] : tree.kind === 'list' ? tree.items : [tree];
  const isCommand = items.every((item) => item.kind === 'scalar' && item.value !== null);
  const words = isCommand ? items.map((item) => (item.kind === 'scalar' ? item.text : '')) : [];
  const command = tree?.kind === 'list' ? words : words.flatMap((text) => text.trim().split(/\s+/));
  if (command[0] !== undefined && command[0] !== '') return command;
  const message = tree === null ? "'run' is missing" : `${described(tree)} is not a command`;
  problems.error((tree ?? protocol).span, message, { expected: COMMAND });
  return [];
}

/** Returns a program's display name, which is the name of its script or executable rather than the interpreter. */
function nameOf([file = 'program', ...args]: readonly string[]): string {
  const script = file.includes('/') ? file : (args.find((arg) => !arg.startsWith('-') && /[./]/.test(arg)) ?? file);
  const name = script.replace(/\/+$/, '').replace(/^.*\//, '');
  return /^\.*$/.test(name) ? 'program' : name;
}
