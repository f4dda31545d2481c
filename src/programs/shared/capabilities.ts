// What each kind of program can do, as it differs from node classes.
import { type Capabilities, NODE_CLASSES } from '../../core/plugin/capabilities.ts';

const PROGRAMS: Capabilities = { ...NODE_CLASSES, isDeclared: false, hasProcesses: true };

/** An executable makes system calls, and computes without anything counting its steps. */
const EXECUTABLES: Capabilities = { ...PROGRAMS, runsExecutables: true, work: { start: 150_000, event: 70 } };

export const ASYNC_PROGRAMS: Capabilities = {
  ...PROGRAMS,
  files: 'always',
  requestsSyncs: true,
  hasTests: true,
  hasOptionalChecks: true,
};

/** Only Go packages that run as WebAssembly have simulated files. */
export const EXTERNAL_PROGRAMS: Capabilities = { ...EXECUTABLES, reachesRealWorld: true, files: 'in some builds' };

export const SERVERS: Capabilities = {
  ...EXECUTABLES,
  files: 'always',
  hasTests: true,
  usesDrivers: true,
  readsLogs: true,
};
