import { dirname, join } from 'node:path/posix';
import { adviseFeature, adviseLayer } from './features.js';
import { advisePrograms } from './programs.js';
import { blank, directoryOf, type Finding, lineAt, type Source } from './source.js';

/** The imports that a directory may use. Directories in `types` may be imported only with `import type`. */
interface Permissions {
  readonly directories: readonly string[];
  readonly types: readonly string[];
  readonly packages: readonly string[];
}

/** The simulator, which knows real programs only through `plugin`. */
export const simulator = [
  'text',
  'options',
  'verdicts',
  'compat',
  'sim',
  'models',
  'plugin',
  'protocols',
  'faults',
  'workloads',
  'checkers',
  'metrics',
  'scenario',
  'runner',
  'report',
];

const everyDirectory = [...simulator, 'programs'];

/** The directories that every other directory may import. */
const SHARED = ['collections', 'invariants', 'text'];

/** The allowed dependencies between directories. A directory may always import from itself and from `SHARED`. */
export const table: Readonly<Record<string, Permissions>> = {
  collections: { directories: [], types: [], packages: [] },
  invariants: { directories: [], types: [], packages: [] },
  text: { directories: [], types: [], packages: [] },
  verdicts: { directories: [], types: [], packages: [] },
  options: { directories: [], types: ['sim'], packages: [] },
  compat: { directories: ['options'], types: ['verdicts', 'sim', 'scenario', 'runner'], packages: [] },
  sim: { directories: ['options'], types: [], packages: ['seedrandom'] },
  models: { directories: [], types: [], packages: [] },
  // An interface names the types of the code that calls it.
  plugin: { directories: [], types: simulator, packages: [] },
  protocols: {
    directories: ['options', 'sim', 'models', 'plugin', 'checkers'],
    types: ['metrics', 'workloads'],
    packages: [],
  },
  faults: { directories: ['options', 'sim'], types: [], packages: [] },
  workloads: { directories: ['options', 'sim', 'models'], types: [], packages: [] },
  checkers: { directories: ['options', 'models', 'workloads'], types: ['sim'], packages: [] },
  metrics: { directories: ['options', 'models', 'plugin', 'workloads'], types: ['sim'], packages: [] },
  scenario: {
    directories: [
      'options',
      'compat',
      'sim',
      'models',
      'protocols',
      'plugin',
      'faults',
      'workloads',
      'checkers',
      'metrics',
    ],
    types: [],
    packages: ['yaml'],
  },
  runner: {
    directories: [
      'options',
      'compat',
      'sim',
      'models',
      'protocols',
      'plugin',
      'faults',
      'workloads',
      'checkers',
      'metrics',
      'scenario',
      'verdicts',
    ],
    types: [],
    packages: [],
  },
  report: {
    directories: ['verdicts', 'compat', 'plugin', 'faults', 'metrics'],
    types: simulator,
    packages: ['cli-table3'],
  },
  // programs.ts has the rules within this directory.
  programs: {
    directories: [...everyDirectory, 'jobs', 'platform'],
    types: [],
    packages: [
      ...['buffer', '@jridgewell', '@noble', 'events', 'pako', 'web-streams-polyfill'],
      ...['yaml', 'es-module-lexer', 'picomatch', 'esbuild', 'acorn', 'acorn-walk', 'get-tsconfig'],
    ],
  },
  picture: { directories: everyDirectory, types: [], packages: ['valibot'] },
  jobs: { directories: everyDirectory, types: [], packages: ['yaml'] },
  api: { directories: everyDirectory, types: [], packages: [] },
  platform: {
    directories: [...everyDirectory, 'jobs'],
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
  cli: {
    directories: [...everyDirectory, 'jobs', 'platform'],
    types: [],
    packages: ['commander', 'chalk', 'yaml'],
  },
  // features.ts has the rules within and between features.
  features: {
    directories: [...everyDirectory, 'picture', 'jobs', 'platform', 'cli'],
    types: [],
    packages: ['commander', 'esbuild', 'marked', 'valibot', 'yaml'],
  },
  '': { directories: [], types: [], packages: [] },
};

/** Reports imports that the table does not allow. */
export function checkImports({ path, text }: Source): readonly Finding[] {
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

/** The released fields with which a definition selects its host, except where they are declared and validated. */
const HOST_FIELD = /\b(runsPrograms|goBuild|asyncPrograms)\b(?!\?: |: rules\.)/g;
/** The only constant for a host that the simulator can import. */
const HOST_CONSTANT = /\bNODE_CLASSES\b/g;

/** Reports code in the simulator that finds out which host it has. A host has no name, so these are the only ways. */
export function checkHostKinds({ path, text }: Source): readonly Finding[] {
  const directory = directoryOf(path);
  if (!simulator.includes(directory)) return [];
  const code = blank(text, { strings: 'keep' });
  const patterns = directory === 'plugin' ? [HOST_FIELD] : [HOST_FIELD, HOST_CONSTANT];
  return patterns
    .flatMap((pattern) => [...code.matchAll(pattern)])
    .map((match) => ({
      path,
      line: lineAt(text, match.index),
      advice: `instead of ${match[0]}, use a capability or a method of the host (src/plugin/host-plugin.ts)`,
    }));
}

interface Import {
  readonly specifier: string;
  readonly typeOnly: boolean;
  readonly line: number;
}

function importsOf(text: string): readonly Import[] {
  const code = blank(text, { strings: 'keep' });
  // Match static imports and re-exports, and then `import('…')` as an expression or a type.
  const statement = /^\s*(?:import|export)\s(type\s)?(?:[^'";]*\sfrom\s)?\s*'([^']+)'/gm;
  const call = /\bimport\(\s*'([^']+)'\s*\)(\.\w)?/g;
  return [
    ...[...code.matchAll(statement)].map((match) => ({
      specifier: match[2]!,
      typeOnly: match[1] !== undefined,
      line: lineAt(text, match.index + match[0].length),
    })),
    ...[...code.matchAll(call)].map((match) => ({
      specifier: match[1]!,
      typeOnly: match[2] !== undefined && !code.slice(0, match.index).trimEnd().endsWith('await'),
      line: lineAt(text, match.index),
    })),
  ];
}

function adviseFile(path: string, target: string, typeOnly: boolean, permissions: Permissions): string | null {
  if (directoryOf(target) === 'features') return adviseFeature(path, target) ?? adviseLayer(path, target);
  return (
    adviseDirectory(directoryOf(path), directoryOf(target), typeOnly, permissions) ??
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
  if (target === directory || SHARED.includes(target) || permissions.directories.includes(target)) return null;
  if (permissions.types.includes(target)) {
    return typeOnly ? null : `import only types from ${target}/ (\`import type\`): ${directory}/ must not run it`;
  }
  // The version is a constant, so these directories may import it.
  if (target === '' && ['runner', 'programs', 'jobs', 'api', 'platform', 'cli', 'features'].includes(directory))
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
