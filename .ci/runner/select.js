// @ts-check
// Chooses the `long` and `programs` files for `.ci/run changed`. The comment in `.ci/run` states the rule.
import { posix } from 'node:path';
import { groupOf } from './files.js';

/** A change to one of these files can affect any test. */
const AFFECTS_ALL = /^(package(-lock)?\.json|vitest\.config\.ts|bin\/.*|scripts\/(build.*|precompile)\.js)$/;

/** This file replays the artifacts of every release, so it notices a change of behaviour anywhere in the simulator. */
const RELEASED_HASHES = 'test/released/stored.long.test.ts';

/** A test that imports one of these registries goes through its entries, so it depends on the registry's whole folder. */
export const REGISTRIES = ['src/protocols/registry.ts', 'src/core/metrics/registry.ts'];

/** The tests that check a folder from outside, in addition to its own tests. All paths are prefixes. */
export const DISTANT_EFFECTS = [
  { of: ['src/'], may: 'change a trace hash', tests: [RELEASED_HASHES] },
  { of: ['src/core/sim/', 'src/core/faults/', 'src/core/workloads/'], may: 'break a law', tests: ['test/laws/'] },
  {
    of: [
      'src/core/verdicts/',
      'src/core/runner/',
      'src/core/checkers/',
      'src/programs/checks/',
      // These files set the default checks and their deadlines.
      'src/core/scenario/liveness-checks.',
      'src/core/scenario/phases.',
      'src/core/scenario/recovery-',
      'src/core/scenario/sections/eventually.',
      'src/core/scenario/sections/expectations.',
    ],
    may: 'change a verdict',
    tests: ['test/laws/', 'test/integration/verdict-laws.', 'test/relations/verdicts/strictness.'],
  },
  {
    of: [
      'src/programs/os/fs/',
      'src/programs/os/machine.',
      'src/programs/shared/machine-node.',
      'src/programs/async/guest/modules/fs/',
      'src/programs/async/node-files.',
      'src/programs/native/files/',
    ],
    may: 'change what a program stores',
    tests: ['test/laws/durability.', 'test/laws/syncs.'],
  },
  {
    of: ['src/protocols/', 'src/core/protocol/', 'src/core/metrics/', 'src/report/'],
    may: 'change recorded output',
    tests: ['test/journeys/', 'test/cli/readme.', 'test/docs/docs.', 'test/docs/tutorial.', 'test/docs/your-own-'],
  },
  {
    of: ['scenarios/'],
    may: 'break a test of every bundled scenario',
    tests: [
      'test/protocols/conformance/',
      'test/core/faults/bundled-scenarios.',
      'test/relations/single-request.',
      'test/relations/verdicts/valid-scenarios.',
      'test/report/counterexample/one-screen.',
    ],
  },
];

/** Maps a folder to the start of its tests' paths, where these do not just mirror it. Otherwise `src/X` is tested in `test/X`. */
export const TESTED_IN = Object.entries({
  'README.md': ['test/cli/readme.', 'test/docs/docs.'],
  'docs/': ['test/docs/docs.'],
  'labs/': ['test/tools/labs/'],
  'lessons/': ['test/tools/lessons/'],
  'scenarios/': ['test/core/scenario/', RELEASED_HASHES],
  'systems/': ['test/programs/native/systems.'],
  'web/': ['test/web/'],
  'src/tools/check/': ['test/tools/check/', 'test/cli/check'],
  'src/tools/compare/': ['test/tools/compare/', 'test/cli/gate/'],
  'src/tools/explore/': ['test/tools/explore/', 'test/cli/explore.'],
  'src/tools/hunt/': ['test/tools/hunt/', 'test/cli/hunt.'],
  'src/tools/lessons/': ['test/tools/lessons/', 'test/cli/learn.'],
  'src/operations/jobs/programs/': ['test/programs/'],
  'src/operations/': ['test/operations/', 'test/api/', 'test/cli/shrink.'],
  'src/protocols/': ['test/protocols/'],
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
    const registry = REGISTRIES.find((each) => file.startsWith(`${posix.dirname(each)}/`));
    const registryUsers = registry === undefined ? new Set() : usersOf(registry, sources);
    const effects = DISTANT_EFFECTS.filter(({ of }) => startsWithAny(file, of));
    /** @param {string} test */
    const reasonFor = (test) => {
      if (test === file) return 'it has changed';
      if (AFFECTS_ALL.test(file)) return `${file} can affect any test`;
      if (users.has(test)) return `it uses ${file}`;
      if (startsWithAny(test, prefixes)) return `it tests the folder of ${file}`;
      if (registryUsers.has(test)) return `it uses the registry of ${file}`;
      const effect = effects.find(({ tests }) => startsWithAny(test, tests));
      return effect === undefined ? null : `${file} may ${effect.may}`;
    };
    for (const test of candidates) {
      const reason = reasonFor(test);
      if (reason !== null && !selected.has(test)) selected.set(test, reason);
    }
  }
  return selected;
}

/**
 * @param {string} path
 * @param {readonly string[]} prefixes
 */
function startsWithAny(path, prefixes) {
  return prefixes.some((prefix) => path.startsWith(prefix));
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
    const imported = `${posix.basename(used)}'`;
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
  const matches = [...text.matchAll(/'(\.\.?\/[^']+\.ts)'/g)];
  return matches.map(([, specifier = '']) => posix.join(posix.dirname(path), specifier));
}

/**
 * @param {string} file
 * @param {readonly string[]} testFiles
 */
function testPrefixesOf(file, testFiles) {
  const listed = TESTED_IN.filter(([folder]) => file.startsWith(folder));
  if (listed.length > 0) return listed.flatMap(([, tests]) => tests);
  const isFixture = file.startsWith('test/') && !testFiles.includes(file) && groupOf(file) === null;
  if (!file.startsWith('src/') && !isFixture) return [];
  const tests = testFiles.filter((each) => groupOf(each) !== null);
  for (let folder = posix.dirname(file.replace(/^src/, 'test')); folder !== 'test'; folder = posix.dirname(folder)) {
    if (tests.some((test) => test.startsWith(`${folder}/`))) return [`${folder}/`];
  }
  return [];
}
