/**
 * The portable entry to real programs. Code outside `programs/` imports only this file and `node.ts`.
 *
 * Pages bundle this file, so nothing that it imports needs Node. It starts no process, and loads neither the native nor
 * the WebAssembly host.
 */

// This module adds fields to the types of `scenario/`.
import './scenario/support.ts';

// The public API for async programs, and for tests that run in a simulation.

export { type AsyncSource, defineAsync } from './async/define.ts';
export type { AsyncNode, AsyncResult, CallOptions } from './async/guest/api.ts';
export {
  DEFAULT_WITHIN_MS,
  type HostProgram,
  type Simulated,
  type SimulationBody,
  type SimulationSetup,
  TEST_ROLE,
} from './async/guest/modules/testing/api.ts';
export type { PostgresOptions } from './async/postgres-options.ts';

// The programs that a scenario names. These functions read its text before it is validated.

export { asyncProgramsOf, definesPrograms, mayRunPrograms, programDirectoryOf } from './scenario/named-programs.ts';
export { programWords } from './scenario/program-words.ts';

// What a registry needs to load such a scenario.

export { unstartedPrograms } from './external/index.ts';
export { withOwnPlugin, withPlugins } from './plugins/index.ts';

// The fields, settings and properties that such a scenario can use.

export { topologies } from './external/topologies.ts';
export { PROGRAM_FIELDS, ROLE_FIELDS } from './scenario/fields.ts';
export { assertions } from './servers/events/assertions.ts';
export { PROCESS_OPTION, type ProcessOptions } from './shared/process-options.ts';
export { type SystemDefinition, settingsOf } from './systems/definition.ts';

// The marks and observations that programs report during a run.

export { READY } from './servers/options.ts';
export { isReported, SNAPSHOT } from './shared/observations/kinds.ts';

// The simulated files of a node, which the search for crash points and `replay --export` inspect.

export { textOf } from './os/data.ts';
export { type ByteRange, tearingPointOf } from './os/fs/file-crash.ts';
export { Fingerprints, type ScratchFiles } from './os/fs/fingerprint.ts';
export { type FileImage, type Image, PAGE_BYTES } from './os/fs/image.ts';
export type { RegularFile } from './os/fs/inodes.ts';
export type { Storage, Sync } from './os/fs/storage.ts';

// The binaries and the machine on which a run depends. An artifact records them, and a replay compares them.

export {
  type Binaries,
  binariesOf,
  changedBinaries,
  changedMachine,
  type NativeRecord,
  nativeRecordOf,
} from './shared/binaries.ts';
