// @ts-check
// Turns the arguments of `.ci/run` into the parts and test files to run.
import { changedFiles, groupOf, testSources } from './files.js';
import { selectTests } from './select.js';

const PARTS = ['quick', 'unit', 'long', 'programs', 'platforms'];

/**
 * @typedef {object} Plan
 * @property {readonly string[]} parts
 * @property {readonly string[]} files the test files
 * @property {readonly string[]} notes the lines that explain a selection
 * @property {string | null} caveat the line that says what a selection has left out
 */

/**
 * @param {string} root
 * @param {readonly string[]} args
 * @returns {Plan}
 * @throws if the arguments are invalid
 */
export function planOf(root, args) {
  if (args[0] === 'changed') {
    if (args.length > 2) throw new Error('Usage: .ci/run changed [BASE]');
    return planOfChanges(root, args[1] ?? 'main');
  }
  const unknown = args.find((part) => !PARTS.includes(part));
  if (unknown !== undefined)
    throw new Error(`There is no part '${unknown}'. Expected 'changed', or any of: ${PARTS.join(' ')}`);
  const parts = args.length === 0 ? PARTS : args;
  return { parts, files: inGroups(testSources(root).keys(), parts), notes: [], caveat: null };
}

/**
 * @param {string} root
 * @param {string} base
 * @returns {Plan}
 */
function planOfChanges(root, base) {
  const sources = testSources(root);
  const changed = changedFiles(root, base);
  const selected = selectTests(changed, sources);
  const always = ['quick', 'unit'];
  const parts = [...new Set([...always, ...[...selected.keys()].flatMap((file) => groupOf(file) ?? [])])];
  const files = [...inGroups(sources.keys(), always), ...selected.keys()];
  const leftOut = inGroups(sources.keys(), PARTS).length - files.length;
  const notes = [
    `Changed files since ${base}: ${changed.length}. Selected besides the parts quick and unit: ${selected.size}.`,
    ...[...selected].map(([file, reason]) => `  ${file}: ${reason}`),
  ];
  return {
    parts,
    files,
    notes,
    caveat: `This is not the whole run: it leaves out ${leftOut} test files and the part platforms.`,
  };
}

/**
 * @param {Iterable<string>} files
 * @param {readonly string[]} groups
 */
export function inGroups(files, groups) {
  return [...files].filter((file) => groups.includes(groupOf(file) ?? ''));
}
