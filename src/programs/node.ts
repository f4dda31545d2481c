/**
 * The entry to real programs for code that runs in Node. Code outside `programs/` imports only this file and `index.ts`.
 *
 * Every command that loads a scenario imports this file, so it imports the hosts and compilers only on demand.
 * It must only re-export: if it had code of its own, the bundler would put all of its exports into one chunk.
 */

// What this machine can run, and the files of a program.

export { problemWithExternalPrograms, problemWithNativePrograms } from './shared/node/platforms.ts';
export { goSourcesOf } from './wasm/node/go-sources.ts';
export { runsAsWebAssembly } from './wasm/node/recognise.ts';

// The folders that describe real products, such as etcd.

export { bundledFolder, bundledSystems, readSystemFolder, SYSTEM_FILE } from './systems/node/folders.ts';

// The form in which an artifact stores the paths of native programs.

export { restoredRecord, reusableSearchPath, storedRecord } from './native/node/recorded-path.ts';

// The bundles of async programs, whose coverage a worker can measure.

export type { Bundle } from './async/node/bundle.ts';
export { bundleCoverage } from './async/node/bundle-coverage.ts';
export { PROGRAM_SCRIPT } from './async/port.ts';

// A built-in protocol as a program that speaks Maelstrom's protocol.

export { StdioNode } from './external/node/stdio-node.ts';

// The hosts, which are loaded on demand.

export {
  carriedPrograms,
  linkPrograms,
  loadPlugins,
  loadWithoutDefinition,
  probeInputsOf,
  problemWithPath,
  programsOf,
  resetResponseTimeout,
  systemCallReference,
} from './plugins/node/on-demand.ts';
export type { Servers } from './servers/node/servers.ts';
