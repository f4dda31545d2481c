// @ts-check
// Chooses the `long` and `programs` files for `.ci/run changed`. CONTRIBUTING.md states the rule.
import { posix } from 'node:path';
import { groupOf } from './files.js';

/** A change to one of these files can affect any test. */
const AFFECTS_ALL = /^(package(-lock)?\.json|vitest\.config\.ts|bin\/.*|scripts\/(build.*|precompile)\.js)$/;

/** This file reruns the seeds of every release, so it notices a change of behaviour anywhere in the simulator. */
const RELEASED_HASHES = 'test/released/released.long.test.ts';

/** The laws check these folders from outside, in addition to the folders' own tests. */
const HAS_LAWS = /^src\/(sim|faults|workloads)\//;

/** Maps a folder to the start of its tests' paths, where the names differ. Otherwise `src/X` is tested in `test/X`. */
export const TESTED_IN = Object.entries({
  'README.md': ['test/cli/readme.', 'test/docs/docs.'],
  'docs/': ['test/docs/docs.'],
  'labs/': ['test/platform/labs/'],
  'lessons/': ['test/lessons/'],
  'scenarios/': ['test/scenario/', RELEASED_HASHES],
  'systems/': ['test/programs/native/systems.'],
  'web/': ['test/page/'],
  'src/cli-kit/': ['test/cli/'],
  'src/environment/': ['test/platform/'],
  'src/features/check/': ['test/cli/check', 'test/platform/check.'],
  'src/features/compare/': ['test/cli/gate/', 'test/platform/compare.'],
  'src/features/explore/': ['test/explorer/', 'test/cli/explore.'],
  'src/features/hunt/': ['test/platform/hunt.', 'test/platform/crash-points/', 'test/cli/hunt.'],
  'src/features/labs/': ['test/platform/labs/'],
  'src/features/lessons/': ['test/lessons/', 'test/cli/learn.'],
  'src/jobs/': ['test/runner/', 'test/cli/shrink.'],
  'src/jobs/programs/': ['test/programs/'],
  'src/platform/maelstrom/': ['test/programs/maelstrom/'],
  'src/protocols/': ['test/conformance/'],
});

/** @typedef {ReadonlyMap<string, string>} Sources the text of each test file and test helper, by path */

/**
 * Returns the selected files, each with the first reason for selecting it.
 * @param {readonly string[]} changed
 * @param {Sources} sources
 * @returns {Map<string, string>}
 */
export function selectTests(changed, sources) {
  const candidates = [...sources.keys()].filter((file) => ['long', 'programs'].includes(groupOf(file) ?? ''));
  const selected = new Map();
  for (const file of changed) {
    const users = usersOf(file, sources);
    const prefixes = testPrefixesOf(file, [...sources.keys()]);
    /** @param {string} test */
    const reasonFor = (test) => {
      if (test === file) return 'it has changed';
      if (AFFECTS_ALL.test(file)) return `${file} can affect any test`;
      if (users.has(test)) return `it uses ${file}`;
      if (prefixes.some((prefix) => test.startsWith(prefix))) return `it tests the folder of ${file}`;
      if (test.startsWith('test/laws/') && HAS_LAWS.test(file)) return `${file} may break a law`;
      if (test === RELEASED_HASHES && file.startsWith('src/')) return `${file} may change a trace hash`;
      return null;
    };
    for (const test of candidates) {
      const reason = reasonFor(test);
      if (reason !== null && !selected.has(test)) selected.set(test, reason);
    }
  }
  return selected;
}

/**
 * Returns the files of `test` that name or import a file, directly or through a helper.
 * @param {string} file
 * @param {Sources} sources
 */
function usersOf(file, sources) {
  // Tests copy an example as a whole.
  const name = /^examples\/[^/]+/.exec(file)?.[0] ?? file;
  const users = new Set([file]);
  for (const [path, text] of sources) if (text.includes(name)) users.add(path);
  // The loop also visits the files that it adds.
  for (const used of users) {
    const imported = `${posix.basename(used, '.ts')}.js'`;
    for (const [path, text] of sources) {
      if (text.includes(imported) && importsOf(path, text).includes(used)) users.add(path);
    }
  }
  return users;
}

/**
 * @param {string} path
 * @param {string} text
 */
function importsOf(path, text) {
  const matches = [...text.matchAll(/'(\.\.?\/[^']+)\.js'/g)];
  return matches.map(([, stem]) => posix.join(posix.dirname(path), `${stem}.ts`));
}

/**
 * @param {string} file
 * @param {readonly string[]} testFiles
 */
function testPrefixesOf(file, testFiles) {
  const listed = TESTED_IN.find(([folder]) => file.startsWith(folder));
  if (listed !== undefined) return listed[1];
  const isFixture = file.startsWith('test/') && !testFiles.includes(file) && groupOf(file) === null;
  if (!file.startsWith('src/') && !isFixture) return [];
  const tests = testFiles.filter((each) => groupOf(each) !== null);
  for (let folder = posix.dirname(file.replace(/^src/, 'test')); folder !== 'test'; folder = posix.dirname(folder)) {
    if (tests.some((test) => test.startsWith(`${folder}/`))) return [`${folder}/`];
  }
  return [];
}
