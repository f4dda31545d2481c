// Builds dist/: one bundle shared by the library and the CLI, its bytecode cache, the HTML page, and the type
// declarations. It also writes schema/scenario.json. `--no-types` omits the declarations, which unit tests do not read.
import { execFile } from 'node:child_process';
import { readdirSync, rmSync } from 'node:fs';
import { builtinModules } from 'node:module';
import { join, normalize, relative } from 'node:path';
import { promisify } from 'node:util';
import { rolldown } from 'rolldown';
import { readSources } from '../bin/built-sources.js';
import { buildAsyncRuntime } from './build-async.js';
import { browserPackages, buildPage } from './build-page.js';
import { buildSchema } from './build-schema.js';
import { filesAt, unlessBuilt } from './build-stamp.js';
import { buildTypes } from './build-types.js';
import { root } from './root.js';

const COMMANDER = /[\\/]node_modules[\\/]commander[\\/]/;

/**
 * commander imports `node:child_process` at startup, but uses it only for standalone executable subcommands. splitbrain
 * has none, so the import is replaced by an empty object.
 */
const withoutSubprocesses = {
  name: 'without-subprocesses',
  resolveId: (name, importer = '') =>
    name === 'node:child_process' && COMMANDER.test(importer) ? '\0no-subprocesses' : null,
  load: (id) => (id === '\0no-subprocesses' ? 'export default {};' : null),
};

/**
 * Importing a built-in module evaluates all its lazy exports, such as `process.stdin`. For commander's imports, that would
 * take a tenth of the time of a short command.
 */
const withLazyBuiltins = {
  name: 'with-lazy-builtins',
  transform: {
    filter: { id: COMMANDER },
    handler: (code) =>
      code.replace(
        /^import (.+) from ('node:(?:process|util)');$/gm,
        'const $1 = globalThis.process.getBuiltinModule($2);',
      ),
  },
};

/**
 * Lets CommonJS packages `require` Node's built-in modules from an ES module. The shim is added only to the files that
 * need it, instead of as a banner on every file, so the library's own chunks have no `node:` imports.
 */
const requireBuiltins = {
  name: 'require-builtins',
  resolveId(name, _importer, { kind }) {
    const isBuiltin = name.startsWith('node:') || builtinModules.includes(name);
    return kind === 'require-call' && isBuiltin ? `\0builtin:${name}` : null;
  },
  load(id) {
    const [, name] = id.split('\0builtin:');
    return name === undefined ? null : `module.exports = process.getBuiltinModule(${JSON.stringify(name)});`;
  },
};

/**
 * Groups modules that are loaded together into one chunk, because resolving and loading a file takes as long as parsing
 * 15 kB. A chunk also includes its modules' imports, unless an earlier group has claimed them. An unlisted module still
 * works, but gets a separate chunk. The library is listed first, because its chunks must not import Node-specific code.
 */
const together = {
  scenario: [
    ...['core/base/version', 'core/scenario/load', 'protocols/registry-with', 'core/scenario/text/frame'],
    ...['report/terminal/text', 'report/painter', 'report/label', 'report/reproduce', 'core/verdicts/verdicts'],
    // Both the migrations and the simulator need this module.
    'core/scenario/loses-messages',
    // Both the loader of files and the library's plugins need this module.
    'programs/scenario/named-programs',
    // Code shared by the protocols. Each protocol has a separate chunk, which is loaded when a scenario uses that
    // protocol.
    ...[
      'core/protocol/built-in',
      'core/protocol/define',
      'core/protocol/quorum',
      'core/protocol/state-machine',
      'core/checkers/liveness/in-touch',
      'core/sim/node',
      'core/sim/random/random',
      'core/sim/plain-data',
    ],
  ],
  // A worker that runs a built-in protocol does not need `reporting`.
  simulation: ['core/runner/run', 'core/runner/checks/determinism', 'operations/jobs/seeds/seeds-job'],
  reporting: [
    'core/runner/sweep/sweep',
    'report/terminal/default-report',
    'report/reporters/registry',
    'report/counterexample/format-timeline',
  ],
  // The library needs these classes in a browser, where it cannot load `process`.
  errors: ['core/options/usage-error'],
  process: ['io/write-all', 'io/v8', 'operations/workers/user-code-guard', 'operations/workers/heartbeat'],
  start: ['cli/main'],
  files: [
    'operations/load/select',
    'operations/load/changes',
    'io/text-file',
    'operations/jobs/seeds/seeds',
    'operations/workers/drive',
    'operations/workers/jobs',
  ],
  command: ['cli/project', 'cli/output/painter'],
  sweep: ['operations/sweep'],
  run: ['cli/commands/run/modes'],
  isolation: ['operations/load/isolation/isolation'],
  // Without a chunk of its own, the bundler moves the explorer into the grader's entry file, which runs when imported.
  exploration: ['tools/explore/exploration', 'tools/explore/sampling'],
};

const groups = Object.entries(together).map(([name, modules], index, { length }) => {
  const files = modules.map((module) => join(root, 'src', `${module}.ts`));
  return { name, test: (id) => files.includes(normalize(id)), priority: length - index };
});
// The library and the loader of files share this package, and the loader's chunk imports Node's modules.
groups.push({ name: 'properties', test: (id) => id.includes('dot-properties'), priority: groups.length + 1 });

/** A test runner loads the library without the launcher's check. Every entry evaluates the chunk `scenario` first. */
const OLD_ENGINE_CHECK = `if (Map.prototype.getOrInsert === undefined)
  throw new Error('splitbrain needs Node 26 or newer, or a current browser.');`;

/**
 * The library and the CLI share one copy of every class, so that `instanceof` works across both. Stale files from an
 * earlier build are removed only afterwards, so that a command that is already running can still load them.
 */
async function bundle() {
  const bundled = await rolldown({
    cwd: root,
    input: {
      index: 'src/api/index.ts',
      core: 'src/api/core.ts',
      cli: 'src/cli/main.ts',
      worker: 'src/api/node/worker.ts',
      grader: 'src/tools/labs/node/grader.ts',
      node: 'src/api/node/index.ts',
      check: 'src/api/testing/check.ts',
      'node-test': 'src/api/testing/node-test.ts',
      postgres: 'src/api/testing/postgres.ts',
      vitest: 'src/api/testing/vitest.ts',
      'vitest-plugin': 'src/api/testing/vitest-plugin.ts',
    },
    // Use the copy of Vitest that is running the tests.
    external: ['vitest'],
    platform: 'node',
    transform: { target: 'node26' },
    resolve: { alias: browserPackages },
    plugins: [withoutSubprocesses, withLazyBuiltins, requireBuiltins],
    // Modules have no side effects, so a module whose exports are unused can be dropped.
    treeshake: { moduleSideEffects: false },
    // The library statically imports some modules that the CLI imports lazily.
    checks: { ineffectiveDynamicImport: false },
  });
  const { output } = await bundled.write({
    dir: 'dist',
    chunkFileNames: 'chunks/[name]-[hash].js',
    codeSplitting: { groups },
    intro: ({ name }) => (name === 'scenario' ? OLD_ENGINE_CHECK : ''),
    comments: { legal: true, annotation: false, jsdoc: false },
  });
  // Loading one of these entries starts its process, so no other file may get shared code from it.
  const importer = output.find(({ imports = [] }) => imports.includes('worker.js') || imports.includes('grader.js'));
  if (importer !== undefined)
    throw new Error(`${importer.fileName} imports a process's entry file. Add the shared modules to \`together\`.`);
  const loader = output.find(({ name }) => name === 'files');
  if (loader.imports.some((file) => /^chunks\/(simulation|reporting)-/.test(file)))
    throw new Error(
      'Loading a scenario imports the simulator, which slows `validate`. Add the shared modules to `together`.',
    );
  const files = new Set(output.map(({ fileName }) => fileName));
  for (const name of readdirSync(`${root}dist/chunks`)) {
    if (!files.has(`chunks/${name}`)) rmSync(`${root}dist/chunks/${name}`);
  }
}

/** Generates the bundle's bytecode cache and its loader. */
async function precompile() {
  const loader = await rolldown({ cwd: root, input: 'src/cli/precompiled.ts', platform: 'node' });
  await loader.write({ file: 'dist/precompiled.cjs', format: 'cjs' });
  // The warm-up run must not send reports to a CI service.
  const env = { ...process.env, GITHUB_ACTIONS: '', NODE_OPTIONS: '' };
  await promisify(execFile)(process.execPath, ['scripts/precompile.js'], { cwd: root, env });
}

async function buildLibrary() {
  await bundle();
  await Promise.all([precompile(), buildSchema()]);
}

async function buildCode() {
  await Promise.all([buildLibrary(), buildAsyncRuntime(), buildPage()]);
}

/**
 * Only a package that others install needs the declarations. npm also runs this script when it packs a checkout or
 * installs a Git dependency, and it then has another command or was started in another directory.
 */
function isSettingUpCheckout() {
  const { npm_command: command, npm_lifecycle_event: script, INIT_CWD: directory = '' } = process.env;
  return command === 'ci' && script === 'prepare' && relative(root, directory) === '';
}

const needsTypes = !isSettingUpCheckout() && !process.argv.includes('--no-types');

// Editors and file managers add and remove hidden files and backups, which the build does not read.
const sources = filesAt(join(root, 'src')).filter((file) => /[\\/]\w[\w.-]*\.(ts|json)$/.test(file));
const recordSources = readSources(
  root,
  sources.map((file) => relative(root, file)),
);

await Promise.all([
  unlessBuilt(root, 'code', buildCode),
  ...(needsTypes ? [unlessBuilt(root, 'types', buildTypes)] : []),
]);
recordSources();
