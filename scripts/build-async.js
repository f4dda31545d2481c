// Builds dist/async/: the runtime of async programs, the simulated modules that are bundled with each program, and the
// packages that those modules use. The packages are compiled in, so that users do not have to install them.
import { copyFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { dirname, join, posix, relative } from 'node:path';
import { build } from 'esbuild';
import { licencesOf } from './build-page.js';
import { withCompiledImports } from './compiled-imports.js';
import { root } from './root.js';

const output = join(root, 'dist/async');
const guest = 'src/programs/async/guest';
const common = { absWorkingDir: root, outdir: output, target: 'es2022', logLevel: 'warning', metafile: true };

const fileOf = (specifier) => `packages/${specifier.replace(/\.js$/, '').replace(/[@/]+/g, '-').replace(/^-/, '')}`;

/** Leaves Node's modules to the bundler of each program. Polyfills add a slash to some names to bypass Node's module. */
const keepBuiltins = {
  name: 'keep-builtins',
  setup(plugin) {
    plugin.onResolve({ filter: /^[^./]/ }, ({ path, kind }) => {
      const id = path.replace(/\/$/, '');
      return kind !== 'entry-point' && isBuiltin(id) ? { path: id, external: true } : undefined;
    });
  },
};

const URL_FIELDS = 'protocol slashes auth host port hostname hash search query pathname path href'.split(' ');

/** Replaces a text in a port, and fails if a new release of the port no longer has it. */
function edited(code, old, replacement) {
  const result = code.replaceAll(old, replacement);
  if (result === code) throw new Error(`The port of a Node module no longer contains ${old}`);
  return result;
}

/** Corrects the ports of Node's modules where they differ from Node 26. */
const asInNode = {
  name: 'as-in-node',
  setup(plugin) {
    const edit = (filter, change) =>
      plugin.onLoad({ filter }, ({ path }) => ({ contents: change(readFileSync(path, 'utf8')) }));
    // `url.parse` prints nothing to the program's output, and creates its fields in this order.
    const fields = URL_FIELDS.map((name) => `${name} = null;`).join('');
    edit(/unenv.*node.url\.mjs$/, (code) =>
      edited(edited(code, 'console.warn(', 'void ('), /(?<=class Url \{)(\s+\w+ = null;)+/g, fields),
    );
    // Without a size, `read` returns one chunk, unless the stream decodes text.
    edit(/readable-stream.*streams.readable\.js$/, (code) =>
      edited(code, 'if (state.flowing && state.length)', 'if ((state.flowing || !state.decoder) && state.length)'),
    );
    edit(/readable-stream.*streams.state\.js$/, (code) => edited(code, '16 * 1024', '64 * 1024'));
  },
};

function buildRuntime() {
  return build({
    ...common,
    entryPoints: [`${guest}/runtime.ts`],
    bundle: true,
    globalName: 'runtime',
    // The runtime and its packages must use the same virtual promises as the program.
    supported: { 'async-await': false, 'async-generator': false, 'for-await': false },
    inject: [`${guest}/promise.ts`],
  });
}

/** Compiles each module and its imports to one file each. Returns the packages that they import. */
async function buildModules() {
  const entryPoints = [`${guest}/modules/**/*.ts`];
  const graph = await build({
    ...common,
    entryPoints,
    bundle: true,
    packages: 'external',
    platform: 'node',
    write: false,
  });
  const { inputs } = graph.metafile;
  const imports = Object.values(inputs).flatMap((input) => input.imports.filter(({ external }) => external));
  const packages = [...new Set(imports.map(({ path }) => path))].filter((path) => !/^(node:|\.|splitbrain)/.test(path));
  const { outputFiles } = await build({ ...common, entryPoints: Object.keys(inputs), outbase: 'src', write: false });
  for (const { path, text } of outputFiles) {
    const back = relative(dirname(path), output).replaceAll('\\', '/');
    const link = (code, name) =>
      code.replaceAll(`require("${name}")`, `require("${posix.join(back, fileOf(name))}.cjs")`);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, packages.reduce(link, withCompiledImports(text)));
  }
  return packages;
}

function buildPackages(names) {
  return build({
    ...common,
    entryPoints: Object.fromEntries(names.map((name) => [fileOf(name), name])),
    bundle: true,
    format: 'cjs',
    platform: 'node',
    outExtension: { '.js': '.cjs' },
    plugins: [keepBuiltins, asInNode],
  });
}

export async function buildAsyncRuntime() {
  for (const folder of ['core', 'programs', 'packages']) rmSync(join(output, folder), { recursive: true, force: true });
  const builds = [await buildRuntime(), await buildPackages(await buildModules())];
  const files = builds.flatMap(({ metafile }) => Object.keys(metafile.inputs).map((file) => join(root, file)));
  writeFileSync(join(output, 'LICENSES.txt'), `${licencesOf(files).join('\n\n---\n\n')}\n`);
  copyFileSync(join(root, 'src/programs/async/recorded-names/modules.json'), join(output, 'node-modules.json'));
  copyFileSync(join(root, 'src/programs/async/recorded-names/globals.json'), join(output, 'node-globals.json'));
}
