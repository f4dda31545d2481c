import { dirname, join } from 'node:path/posix';
import { adviseFeature, adviseLayer } from './features.ts';
import { advisePrograms } from './programs.ts';
import { blank, directoryOf, type Finding, importsOf, lineAt, type Source } from './source.ts';

/** The imports that a directory may use. Directories in `types` may be imported only with `import type`. */
interface Permissions {
  readonly directories: readonly string[];
  readonly types: readonly string[];
  readonly packages: readonly string[];
}

/** The directories that load, run and report a scenario. They import nothing from `programs`. */
export const simulator = [
  ...['text', 'verdicts', 'sim', 'options', 'models', 'plugin', 'faults', 'workloads', 'histories', 'checkers'],
  ...['metrics', 'protocols', 'scenario', 'runner', 'report'],
];

const below = (directory: string): readonly string[] => simulator.slice(0, simulator.indexOf(directory));

const withPrograms = [...simulator, 'programs'];
const withPlatform = [...withPrograms, 'environment', 'jobs', 'platform'];

/** The directories that every other directory may import. */
const SHARED = ['collections', 'internal-errors', 'text'];

/**
 * The allowed dependencies between directories, lowest first. A row names only earlier rows, so the imports have no
 * cycle. A directory may also import from itself, and from the earlier rows of `SHARED`.
 */
export const table: Readonly<Record<string, Permissions>> = {
  collections: { directories: [], types: [], packages: [] },
  'internal-errors': { directories: [], types: [], packages: [] },
  text: { directories: [], types: [], packages: ['damerau-levenshtein', 'get-east-asian-width'] },
  verdicts: { directories: [], types: [], packages: [] },
  sim: { directories: [], types: [], packages: ['seedrandom'] },
  options: { directories: [], types: ['sim'], packages: [] },
  models: { directories: [], types: [], packages: [] },
  plugin: { directories: [], types: ['sim'], packages: [] },
  faults: { directories: ['options', 'sim'], types: [], packages: [] },
  workloads: { directories: ['options', 'sim', 'models'], types: [], packages: [] },
  histories: { directories: ['models'], types: ['workloads'], packages: ['csv-parse'] },
  checkers: { directories: ['options', 'models', 'workloads', 'histories'], types: ['sim'], packages: [] },
  metrics: { directories: ['options', 'models', 'plugin', 'workloads'], types: ['sim'], packages: ['vlq'] },
  protocols: {
    directories: ['options', 'sim', 'models', 'plugin', 'checkers'],
    types: ['metrics', 'workloads'],
    packages: [],
  },
  scenario: {
    directories: ['options', 'sim', 'models', 'protocols', 'plugin', 'faults', 'workloads', 'checkers', 'metrics'],
    types: [],
    packages: ['yaml'],
  },
  runner: { directories: below('runner'), types: [], packages: [] },
  report: {
    directories: ['verdicts', 'models', 'plugin', 'faults', 'metrics'],
    types: below('report'),
    packages: ['cli-table3'],
  },
  environment: {
    directories: ['options'],
    types: [],
    packages: [
      '@exodus',
      'yaml',
      'dot-properties',
      'es-module-lexer',
      'picomatch',
      'esbuild',
      'acorn',
      'acorn-walk',
      'eslint-scope',
      'get-tsconfig',
    ],
  },
  // programs.ts has the rules within this directory.
  programs: {
    directories: [...simulator, 'environment'],
    types: [],
    packages: [
      ...['@exodus', 'buffer', '@jridgewell', '@noble', 'events', 'pako', 'web-streams-polyfill', 'dot-properties'],
      ...['yaml', 'es-module-lexer', 'picomatch', 'esbuild', 'acorn', 'acorn-walk', 'get-tsconfig'],
      ...['eslint-scope', 'magic-string'],
    ],
  },
  picture: { directories: withPrograms, types: [], packages: ['valibot'] },
  jobs: { directories: withPrograms, types: [], packages: ['yaml'] },
  api: { directories: [...withPrograms, 'jobs'], types: [], packages: [] },
  migrations: { directories: ['options', 'metrics', 'protocols', 'scenario'], types: ['verdicts'], packages: ['yaml'] },
  platform: {
    directories: [...withPrograms, 'environment', 'jobs', 'migrations'],
    types: [],
    packages: [
      'yaml',
      '@jridgewell',
      'ast-v8-to-istanbul',
      'es-module-lexer',
      'picomatch',
      'valibot',
      'vitest',
      'esbuild',
      'acorn',
      'acorn-walk',
      'get-tsconfig',
    ],
  },
  'cli-kit': { directories: withPlatform, types: [], packages: ['commander', 'chalk'] },
  // features.ts has the rules within and between features.
  features: {
    directories: [...withPlatform, 'migrations', 'picture', 'cli-kit'],
    types: [],
    packages: ['commander', 'esbuild', 'marked', 'valibot', 'yaml'],
  },
  entries: { directories: [...withPlatform, 'features'], types: [], packages: [] },
  cli: { directories: [...withPlatform, 'cli-kit', 'features'], types: [], packages: ['commander', 'yaml'] },
  '': { directories: [], types: [], packages: [] },
};

/** Whether the row of a directory precedes that of another. */
export function isBelow(directory: string, other: string): boolean {
  const order = Object.keys(table);
  return order.slice(0, order.indexOf(other)).includes(directory);
}

/** Reports imports that the table does not allow. */
export function checkImports({ path, text }: Source): readonly Finding[] {
  // This file builds the loader's registry from the protocols, so it is above both.
  if (path === 'src/protocols/registry-with.ts') return [];
  const directory = directoryOf(path);
  const permissions = table[directory];
  if (permissions === undefined)
    return [{ path, line: 1, advice: `give the directory '${directory}' a row in test/tidy/directories.ts` }];
  const findings: Finding[] = [];
  for (const { specifier, typeOnly, line } of importsOf(text)) {
    const advice = specifier.startsWith('.')
      ? adviseFile(path, join(dirname(path), specifier), typeOnly, permissions)
      : advisePackage(directory, specifier, permissions);
    if (advice !== null) findings.push({ path, line, advice });
  }
  return findings;
}

/** The released fields with which a definition selects its plugin, except where they are declared and validated. */
const PLUGIN_FIELD = /\b(runsPrograms|goBuild|asyncPrograms)\b(?!\?: |: rules\.)/g;
/** The only constant for a plugin that the simulator can import. */
const PLUGIN_CONSTANT = /\bNODE_CLASSES\b/g;

/** Reports code in the simulator that finds out which plugin it has. A plugin has no name, so these are the only ways. */
export function checkPluginKinds({ path, text }: Source): readonly Finding[] {
  const directory = directoryOf(path);
  if (!simulator.includes(directory)) return [];
  const code = blank(text, { strings: 'keep' });
  const patterns = directory === 'plugin' ? [PLUGIN_FIELD] : [PLUGIN_FIELD, PLUGIN_CONSTANT];
  return patterns
    .flatMap((pattern) => [...code.matchAll(pattern)])
    .map((match) => ({
      path,
      line: lineAt(text, match.index),
      advice: `instead of ${match[0]}, use a capability or a method of the plugin (src/core/runner/plugin.ts)`,
    }));
}

function adviseFile(path: string, target: string, typeOnly: boolean, permissions: Permissions): string | null {
  return (
    adviseDirectory(directoryOf(path), directoryOf(target), typeOnly, permissions) ??
    adviseFeature(path, target) ??
    adviseLayer(path, target) ??
    advisePrograms(path, target, typeOnly)
  );
}

function adviseDirectory(
  directory: string,
  target: string,
  typeOnly: boolean,
  permissions: Permissions,
): string | null {
  if (target === directory || permissions.directories.includes(target)) return null;
  if (SHARED.includes(target) && isBelow(target, directory)) return null;
  if (permissions.types.includes(target)) {
    return typeOnly ? null : `import only types from ${target}/ (\`import type\`): ${directory}/ must not run it`;
  }
  // The version is a constant, so these directories may import it.
  if (
    target === '' &&
    ['runner', 'programs', 'jobs', 'api', 'platform', 'cli-kit', 'cli', 'features'].includes(directory)
  )
    return null;
  const allowed =
    [...permissions.directories, ...permissions.types.map((name) => `types of ${name}`)].join(', ') || 'nothing else';
  return `${directory}/ must not import ${target || 'the public entry'}; it may import ${allowed}: move what both need further down`;
}

function advisePackage(directory: string, specifier: string, permissions: Permissions): string | null {
  if (specifier.startsWith('node:')) return null;
  const name = specifier.split('/')[0]!;
  if (permissions.packages.includes(name)) return null;
  return `${directory || 'src'}/ must not import the package ${name}: keep it in the directory that owns it`;
}
