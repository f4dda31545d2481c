import { directoryOf, importsOf, runtimeOf, type Source } from './source.ts';

/** What a folder of `programs/` may import, besides itself. Its sibling folders are written as `programs/NAME`. */
interface Layer {
  readonly imports: readonly string[];
  readonly types?: readonly string[];
}

/** Code that runs inside a simulation, as a node or as a part of one. */
function insideSimulation(...bases: readonly string[]): Layer {
  return {
    imports: [
      'options',
      'sim',
      'models',
      'plugin',
      'histories',
      'checkers',
      'protocol',
      'protocols',
      'programs/os',
      'programs/shared',
      ...bases,
    ],
    types: ['workloads', 'faults'],
  };
}

const LOADING = [...insideSimulation('programs/servers').imports, 'faults', 'workloads', 'scenario'];
const CHECKING = [...LOADING, 'metrics', 'verdicts', 'runner', 'programs/scenario'];

/** The kinds of program know each other only where one builds on another. */
const layers: Readonly<Record<string, Layer>> = {
  'programs/os': { imports: ['sim'] },
  'programs/shared': insideSimulation(),
  'programs/async': insideSimulation(),
  'programs/external': insideSimulation(),
  'programs/servers': insideSimulation(),
  'programs/native': insideSimulation('programs/servers'),
  'programs/wasm': insideSimulation('programs/servers', 'programs/external'),
  'programs/wire': { imports: [], types: ['sim', 'plugin'] },
  'programs/scenario': { imports: [...LOADING, 'programs/systems'] },
  'programs/systems': { imports: [...LOADING, 'programs/scenario'] },
  'programs/checks': { imports: CHECKING },
  'programs/plugins': { imports: [...CHECKING, 'programs/systems', 'programs/checks', 'programs/wire'] },
};

export const ENTRIES = ['src/programs/index.ts', 'src/programs/node.ts'];

const isInPrograms = (path: string) => path.startsWith('src/programs/');

/** Code outside `programs/` imports only its entries. Code inside never does, because that would form a cycle. */
export function adviseEntries(path: string, target: string): string | null {
  if (!isInPrograms(target)) return null;
  const isEntry = ENTRIES.includes(target);
  if (isInPrograms(path)) return isEntry ? `instead of ${target}, import the file that defines the name` : null;
  return isEntry ? null : `instead of ${target}, import ${ENTRIES.join(' or ')}`;
}

/** Returns the files that Node loads together with these files, if it runs the sources without a bundler. */
export function loadedWith(paths: readonly string[], sources: readonly Source[]): readonly string[] {
  const byPath = new Map(sources.map((source) => [source.path, source]));
  const loaded = new Set(paths);
  // The loop also visits the files that it adds.
  for (const path of loaded) {
    const source = byPath.get(path);
    if (source === undefined) continue;
    for (const { target, isEager } of importsOf(source)) if (isEager) loaded.add(target);
  }
  return [...loaded];
}

function folderOf(path: string): string {
  return /^src\/(programs\/\w+)\//.exec(path)?.[1] ?? directoryOf(path);
}

/** Checks an import by the portable code in `programs/`. The code in a `node/` folder connects the layers. */
export function advisePrograms(path: string, target: string, typeOnly: boolean): string | null {
  if (!isInPrograms(path) || ENTRIES.includes(path) || runtimeOf(path) !== 'portable') return null;
  const [from, to] = [folderOf(path), folderOf(target)];
  const layer = layers[from];
  if (layer === undefined) return `give the folder '${from}' a row in test/tidy/programs.ts`;
  const { imports, types = [] } = layer;
  if ([from, 'base', ...imports].includes(to) || (typeOnly && types.includes(to))) return null;
  return `${from}/ must not import ${to}/: move what both need further down`;
}

/** Whether a file belongs to a plugin, which may name faults as a protocol does. */
export function isPluginCode(path: string): boolean {
  return directoryOf(path) === 'programs' && !/^programs\/(scenario|checks|plugins)$/.test(folderOf(path));
}
