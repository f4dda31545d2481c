import { directoryOf, layerOf } from './source.js';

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
  // The files that lie directly in the directory.
  programs: { imports: ['protocols', 'scenario', 'programs/external', 'programs/plugins'] },
};

/** The directories that every layer may import. The empty name stands for `version.ts`. */
const SHARED = ['collections', 'internal-errors', 'text', ''];

function folderOf(path: string): string {
  return /^src\/(programs\/\w+)\//.exec(path)?.[1] ?? directoryOf(path);
}

/** Checks an import by the portable code in `programs/`. The code in a `node/` folder connects the layers. */
export function advisePrograms(path: string, target: string, typeOnly: boolean): string | null {
  if (directoryOf(path) !== 'programs' || layerOf(path) !== 'portable') return null;
  const [from, to] = [folderOf(path), folderOf(target)];
  const layer = layers[from];
  if (layer === undefined) return `give the folder '${from}' a row in test/tidy/programs.ts`;
  const { imports, types = [] } = layer;
  if ([from, ...SHARED, ...imports].includes(to) || (typeOnly && types.includes(to))) return null;
  return `${from}/ must not import ${to}/: move what both need further down`;
}

/** Whether a file belongs to a plugin, which may name faults as a protocol does. */
export function isPluginCode(path: string): boolean {
  return directoryOf(path) === 'programs' && !/^programs\/(scenario|checks|plugins)$/.test(folderOf(path));
}
