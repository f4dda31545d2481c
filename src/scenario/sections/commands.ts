/** The fields that all scenarios with external programs share. */
import type { ProcessOptions } from '../../hosts/shared/process-options.js';
import type { ProtocolDefinition } from '../../protocols/kit/definition.js';
import { readLeaf } from '../fields/leaf.js';
import type { Problems } from '../text/problem.js';
import { asList, unknownName } from '../text/section.js';
import { described, type MapTree, type Tree, textOf, valueAt } from '../text/tree.js';
import type { Reading } from './cast.js';

const COMMAND = 'a program and its arguments, such as [./my-raft] or [python3, raft.py]';

/** Reads the fault types that a program is designed to tolerate. Returns nothing if the scenario does not list them. */
export function readFaultModel(tree: Tree | null, { problems, registry }: Reading): Partial<ProtocolDefinition> {
  if (tree === null) return {};
  const verbs = registry.faults.map(({ verb }) => verb);
  const listedVerbs = asList(tree, 'survives', problems).flatMap((item) => {
    const verb = textOf(item) ?? described(item);
    if (verbs.includes(verb)) return [verb];
    unknownName('fault', verb, item.span, verbs, problems);
    return [];
  });
  const survives = [...new Set(listedVerbs)];
  return { survives, nemesisFaults: survives };
}

const FILE_SYSTEM = { kind: 'choice', about: '', of: ['posix', 'ext4'], default: 'posix' } as const;

/** Reads `fileSystem`. Returns nothing if the scenario does not set it. */
export function readFileSystem(protocol: MapTree, problems: Problems): Pick<ProcessOptions, 'fileSystem'> {
  const tree = valueAt(protocol, 'fileSystem');
  return tree === null ? {} : { fileSystem: readLeaf(tree, FILE_SYSTEM, problems) === 'ext4' ? 'ext4' : 'posix' };
}

/** Reads a command, which is either a list of arguments or a space-separated string. */
export function readCommand(tree: Tree | null, protocol: MapTree, problems: Problems): readonly string[] {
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
export function nameOf([file = 'program', ...args]: readonly string[]): string {
  const script = file.includes('/') ? file : (args.find((arg) => !arg.startsWith('-') && /[./]/.test(arg)) ?? file);
  const name = script.replace(/\/+$/, '').replace(/^.*\//, '');
  return /^\.*$/.test(name) ? 'program' : name;
}
