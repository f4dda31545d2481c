// @ts-check
// Chooses the `long` and `programs` files for `.ci/run changed`. The comment in `.ci/run` states the rule.
import { posix } from 'node:path';
import { groupOf } from './files.js';

/** A change to one of these files can affect any test. */
const AFFECTS_ALL = /^(package(-lock)?\.json|vitest\.config\.ts|bin\/.*|scripts\/(build.*|precompile)\.js)$/;

/** This file replays the artifacts of every release, so it notices a change of behaviour anywhere in the simulator. */
const RELEASED_HASHES = 'test/released/stored.long.test.ts';

/** A test that imports one of these registries goes through its entries, so it depends on the registry's whole folder. */
export const REGISTRIES = ['src/protocols/registry.ts', 'src/metrics/registry.ts'];

/** The tests that check a folder from outside, in addition to its own tests. All paths are prefixes. */
export const DISTANT_EFFECTS = [
  { of: ['src/'], may: 'change a trace hash', tests: [RELEASED_HASHES] },
  { of: ['src/sim/', 'src/faults/', 'src/workloads/'], may: 'break a law', tests: ['test/laws/'] },
  {
    of: [
      'src/verdicts/',
      'src/runner/',
      'src/checkers/',
      'src/programs/checks/',
      // These files set the default checks and their deadlines.
      'src/scenario/liveness-checks.',
      'src/scenario/phases.',
      'src/scenario/recovery-',
      'src/scenario/sections/eventually.',
      'src/scenario/sections/expectations.',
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
    of: ['src/protocols/', 'src/metrics/', 'src/report/'],
    may: 'change recorded output',
    tests: ['test/journeys/', 'test/cli/readme.', 'test/docs/docs.', 'test/docs/tutorial.', 'test/docs/your-own-'],
  },
  {
    of: ['scenarios/'],
    may: 'break a test of every bundled scenario',
    tests: [
      'test/conformance/',
      'test/faults/bundled-scenarios.',
      'test/relations/single-request.',
      'test/relations/verdicts/valid-scenarios.',
      'test/report/argument/one-screen.',
    ],
  },
];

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
  'src/protocols/': ['test/conformance/', 'test/protocols/'],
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
