// The rules for imports. docs/internals/architecture.md explains the layers.
import { adviseEntries, advisePrograms } from './programs.ts';
import { directoryOf, type Finding, importsOf, runtimeOf, type Source } from './source.ts';

/** The folders of `src`. Each imports only those before it. */
export const LAYERS = ['core', 'protocols', 'report', 'io', 'programs', 'operations', 'tools', 'cli', 'api'];

/** The folders of `src/core`. Each imports only those before it. */
export const CORE = [
  ...['base', 'verdicts', 'sim', 'options', 'models', 'plugin', 'faults', 'workloads', 'histories'],
  ...['checkers', 'metrics', 'protocol', 'scenario', 'runner'],
];

/** The tools on which another tool builds. */
const TOOL_BASES: Readonly<Record<string, readonly string[]>> = {
  hunt: ['replay'],
  labs: ['explore'],
  lessons: ['explore'],
  replay: ['explore'],
};

/** Every page and every worker loads the core, so it has few packages, and each has one owner. */
const CORE_PACKAGES: Readonly<Record<string, readonly string[]>> = {
  base: ['damerau-levenshtein', 'get-east-asian-width'],
  sim: ['seedrandom'],
  metrics: ['vlq'],
  scenario: ['yaml'],
};

const layerOf = (path: string): string => path.split('/')[1]!;
const toolOf = (path: string): string | undefined => /^src\/tools\/(\w+)\//.exec(path)?.[1];

/** Reports the imports that break a rule. */
export function checkImports(source: Source): readonly Finding[] {
  const { path } = source;
  if (!LAYERS.includes(layerOf(path)) || (layerOf(path) === 'core' && !CORE.includes(directoryOf(path))))
    return [{ path, line: 1, advice: 'move this file to a folder that test/tidy/layers.ts lists' }];
  return importsOf(source).flatMap(({ target, typeOnly, line }) => {
    const advice = target.startsWith('src/') ? adviseFile(path, target, typeOnly) : advisePackage(path, target);
    return advice === null ? [] : [{ path, line, advice }];
  });
}

function adviseFile(path: string, target: string, typeOnly: boolean): string | null {
  return (
    adviseOrder(LAYERS, layerOf(path), layerOf(target)) ??
    (layerOf(path) === 'core' ? adviseOrder(CORE, directoryOf(path), directoryOf(target)) : null) ??
    adviseTool(toolOf(path), toolOf(target)) ??
    adviseRuntime(path, target) ??
    adviseEntries(path, target) ??
    advisePrograms(path, target, typeOnly)
  );
}

function adviseOrder(order: readonly string[], from: string, to: string): string | null {
  if (order.slice(0, order.indexOf(from) + 1).includes(to)) return null;
  return `${from}/ must not import ${to}/: take it as an argument, or move what both need further down`;
}

function adviseTool(from: string | undefined, to: string | undefined): string | null {
  if (from === undefined || to === undefined || from === to || TOOL_BASES[from]?.includes(to)) return null;
  return `tools/${from}/ must not import tools/${to}/: move what both need to a lower layer`;
}

function adviseRuntime(path: string, target: string): string | null {
  if (runtimeOf(path) === 'node' || runtimeOf(target) === 'portable') return null;
  return `portable code must not import ${target}: take it as an argument, or move this file to a folder named node/`;
}

function advisePackage(path: string, specifier: string): string | null {
  const name = specifier.split('/')[0]!;
  if (layerOf(path) !== 'core' || CORE_PACKAGES[directoryOf(path)]?.includes(name)) return null;
  return `core/${directoryOf(path)}/ must not import ${name}`;
}

/** Returns a circle of imports among these files, as a list that ends with its first file. Imports of types count. */
export function findCircle(sources: readonly Source[]): readonly string[] | null {
  const imports = new Map(sources.map((source) => [source.path, importsOf(source).map(({ target }) => target)]));
  const cleared = new Set<string>();
  const search = (path: string, trail: readonly string[]): readonly string[] | null => {
    if (trail.includes(path)) return [...trail.slice(trail.indexOf(path)), path];
    if (cleared.has(path)) return null;
    for (const target of imports.get(path) ?? []) {
      const circle = search(target, [...trail, path]);
      if (circle !== null) return circle;
    }
    cleared.add(path);
    return null;
  };
  return sources.map(({ path }) => search(path, [])).find((circle) => circle !== null) ?? null;
}
