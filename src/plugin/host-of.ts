// What each kind of node can do. Code outside the hosts asks this table instead of the fields of a definition.
import type { ProtocolDefinition } from '../protocols/kit/definition.js';

export interface HostCapabilities {
  readonly kind: 'class' | 'async' | 'external' | 'server';
  /** The definition lists the messages, timers and marks, and clients know how its nodes answer. */
  readonly isDeclared: boolean;
  /**
   * Nodes are executables, which show only their messages, files and output. The options say how to start them, and
   * any mark or disk key is possible.
   */
  readonly runsExecutables: boolean;
  /** What the start of a run and each of its events cost, in the unit of `runner/work.ts`. */
  readonly work: { readonly start: number; readonly event: number };
  /** Programs have simulated files, and `fileSystem` says what a power failure does to them. */
  readonly hasFileSystem: boolean;
  /** A program can finish, and can say where it waits, so it can be a test. */
  readonly hasTests: boolean;
  /** Clients reach a server through a driver, which cannot recognise a repeated request or read the server's state. */
  readonly usesDrivers: boolean;
}

const IN_PROCESS_WORK = { start: 300, event: 1 } as const;
/** An executable makes system calls, and computes without anything counting its steps. */
const EXECUTABLE_WORK = { start: 150_000, event: 70 } as const;

const HOSTS = {
  nodeClass: {
    kind: 'class',
    isDeclared: true,
    runsExecutables: false,
    work: IN_PROCESS_WORK,
    hasFileSystem: false,
    hasTests: false,
    usesDrivers: false,
  },
  asyncProgram: {
    kind: 'async',
    isDeclared: false,
    runsExecutables: false,
    work: IN_PROCESS_WORK,
    hasFileSystem: true,
    hasTests: true,
    usesDrivers: false,
  },
  external: {
    kind: 'external',
    isDeclared: false,
    runsExecutables: true,
    work: EXECUTABLE_WORK,
    hasFileSystem: false,
    hasTests: false,
    usesDrivers: false,
  },
  server: {
    kind: 'server',
    isDeclared: false,
    runsExecutables: true,
    work: EXECUTABLE_WORK,
    hasFileSystem: true,
    hasTests: true,
    usesDrivers: true,
  },
} as const satisfies Record<string, HostCapabilities>;

/** The public fields with which a definition selects its host. */
export type HostFields = Pick<ProtocolDefinition, 'runsPrograms' | 'goBuild' | 'asyncPrograms'>;

export function hostOf({ runsPrograms, goBuild, asyncPrograms }: HostFields): HostCapabilities {
  if (runsPrograms) return goBuild === 'sockets' ? HOSTS.server : HOSTS.external;
  return asyncPrograms === undefined ? HOSTS.nodeClass : HOSTS.asyncProgram;
}
