import type { DiskDamage } from '../disk/disk-health.ts';
import type { UndoneChange } from '../disk/file-store.ts';
import type { NodeId } from '../message.ts';

/**
 * The standard observations reported by nodes (through `this.observe`), clients and the engine. Properties, metrics and
 * reports rely on these observations instead of protocol internals.
 */
export interface Observations {
  /** A node entered a role. `epoch` is its term, ballot, view or epoch, or 0 if the protocol has none. */
  role: {
    readonly role: string;
    readonly epoch: number;
    /** @internal Set if a program gave no epoch. `epoch` then only orders the leaders, and traces omit it. */
    readonly lacksEpoch?: true;
  };
  /** A node started to suspect that another node has failed. */
  suspect: { readonly suspect: NodeId };
  /** A node stopped suspecting another node. */
  trust: { readonly trusted: NodeId };
  /** A node granted its vote (or promise) for an epoch to a candidate. */
  vote: { readonly epoch: number; readonly candidate: NodeId };
  /** A node learned that its replicated log is committed up to `index`. `epoch` is the node's current epoch. */
  commit: { readonly index: number; readonly epoch: number };
  /**
   * A replica applied the command at `index`. `session` and `sequence` identify the client command, and session -1
   * marks an internal entry such as a no-op. `duplicate` is true if the command had already been applied and was
   * skipped. An external program identifies the entry by its content instead, as canonical JSON in `command`.
   */
  apply: {
    readonly index: number;
    readonly session: number;
    readonly sequence: number;
    readonly duplicate: boolean;
    readonly command?: string;
  };
  /**
   * A node learned that a membership change is committed. The ordered list `members` applies from the entry at `index`.
   */
  configuration: {
    readonly index: number;
    readonly members: readonly NodeId[];
    /** The servers that receive the log but do not vote. */
    readonly learners?: readonly NodeId[];
  };
  /** A replica's state machine was replaced by a snapshot that covers everything up to `index`. */
  restore: { readonly index: number };
  /**
   * A client invoked an operation. The client gets a new `process` number after each operation whose outcome is
   * unknown.
   */
  invoke: {
    readonly process: number;
    readonly sequence: number;
    readonly f: string;
    readonly key: string;
    readonly value: unknown;
  };
  /** A client's operation succeeded and returned `value`. */
  ok: { readonly process: number; readonly sequence: number; readonly value: unknown };
  /**
   * A client's operation definitely had no effect. `refused` is true if the state machine rejected it, as in a failed
   * cas.
   */
  fail: { readonly process: number; readonly sequence: number; readonly refused: boolean };
  /**
   * A client gave up on an operation, which may or may not take effect. If `rejected` is set, every attempt received a
   * definite error, so the operation must not take effect.
   */
  info: { readonly process: number; readonly sequence: number; readonly rejected?: true };
  /** Execution reached a named coverage point. */
  mark: { readonly name: string };
  /** A node recorded a value for a metric that its protocol defines. */
  measure: { readonly name: string; readonly value: number };
  /**
   * The process crashed and lost its volatile state, along with `lostWrites` unsynced writes. `exited` is set if the
   * process ended on its own.
   */
  crash: {
    readonly lostWrites: number;
    readonly exited?: true;
    /** Set if a `kill` fault ended the process, and its machine kept running. */
    readonly killed?: true;
    /** Set if the process ended because it was asked to stop, as by `stop` or a graceful `deploy`. */
    readonly stopped?: true;
    /** The changes to files that the crash undid. `lostWrites` includes them. */
    readonly undone?: readonly UndoneChange[];
    /**
     * The index of the synchronous sync in which an async program was still waiting. The file operations with a higher
     * index, to which the program had run ahead, never happened. They are not losses, so `undone` omits them.
     */
    readonly interruptedSync?: number;
  };
  /**
   * A disk record failed its checksum, or a fault damaged a program's file. After a failed checksum, the node stays down
   * unless it implements `onCorruption`.
   */
  corruption: DiskDamage;
  /** A write or sync failed, which terminates the process. */
  'disk-failure': object;
  /** The process restarted on the same disk. */
  restart: { readonly incarnation: number };
  /** A node detected that one of its connections broke. */
  disconnect: { readonly disconnected: NodeId };
  /** An operator requested a membership change that this node must reject. */
  'must-refuse': { readonly change: 'add' | 'remove'; readonly members: readonly NodeId[] };
  /** The process was paused. */
  pause: object;
  /** The process resumed. */
  resume: object;
}

/** The standard observation kinds. Any other kind must contain a colon. */
export const standardKinds: Readonly<Record<keyof Observations, true>> = {
  role: true,
  suspect: true,
  trust: true,
  vote: true,
  commit: true,
  apply: true,
  configuration: true,
  restore: true,
  invoke: true,
  ok: true,
  fail: true,
  info: true,
  mark: true,
  measure: true,
  crash: true,
  corruption: true,
  'disk-failure': true,
  restart: true,
  disconnect: true,
  'must-refuse': true,
  pause: true,
  resume: true,
};

/** Returns true for a standard observation kind or a valid custom kind. */
export function isObservationKind(kind: unknown): kind is string {
  return typeof kind === 'string' && (kind in standardKinds || kind.includes(':'));
}

/** A protocol-specific observation. Its kind contains a colon, and `lock:granted` is delivered to `onLockGranted`. */
export interface CustomObservation {
  readonly kind: `${string}:${string}`;
  readonly [field: string]: unknown;
}

/** An observation that the built-in properties, metrics and reports understand. */
export type StandardObservation = {
  [K in keyof Observations]: { readonly kind: K } & Observations[K];
}[keyof Observations];
/** A standard or custom observation that a node can report. */
export type Observation = StandardObservation | CustomObservation;
