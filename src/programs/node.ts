/**
 * The entry to real programs for code that runs in Node. Code outside `programs/` imports only this file and `index.ts`.
 *
 * Every command that loads a scenario imports this file, so it imports the hosts and compilers only on demand.
 * It must only re-export: if it had code of its own, the bundler would put all of its exports into one chunk.
 */

// What this machine can run, and the files of a program.

export { problemWithExternalPrograms, problemWithNativePrograms } from './shared/node/platforms.js';
export { goSourcesOf } from './wasm/node/go-sources.js';
export { runsAsWebAssembly } from './wasm/node/recognise.js';

// The folders that describe real products, such as etcd.

export { bundledFolder, bundledSystems, readSystemFolder, SYSTEM_FILE } from './systems/node/folders.js';

// The form in which an artifact stores the paths of native programs.

export { restoredRecord, reusableSearchPath, storedRecord } from './native/node/recorded-path.js';

// The bundles of async programs, whose coverage a worker can measure.

export type { Bundle } from './async/node/bundle.js';
export { bundleCoverage } from './async/node/bundle-coverage.js';
export { PROGRAM_SCRIPT } from './async/port.js';

// A built-in protocol as a program that speaks Maelstrom's protocol.

export { StdioNode } from './external/node/stdio-node.js';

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
} from './plugins/node/on-demand.js';
export type { Servers } from './servers/node/servers.js';
