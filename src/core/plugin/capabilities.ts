/** What the nodes of a plugin can do. The simulator asks for one of these, and never for the kind of a plugin. */
export interface Capabilities {
  /** The definition describes the algorithm: it lists the messages, timers, marks and disk keys, and clients know how its nodes answer. */
  readonly isDeclared: boolean;
  /**
   * Each node has a process of its own, which takes time to stop and start. It shares no objects with the simulator, which
   * can therefore neither read nor set its state.
   */
  readonly hasProcesses: boolean;
  /**
   * Nodes are executables, which show only their messages, files and output. The options say how to start them, and
   * any mark or disk key is possible.
   */
  readonly runsExecutables: boolean;
  /** Nodes can reach the real clock and real threads, unless their definition `confinesPrograms`. */
  readonly reachesRealWorld: boolean;
  /** What the start of a run and each of its events cost, in the unit of `core/runner/work.ts`. */
  readonly work: { readonly start: number; readonly event: number };
  /** Whether nodes have simulated files, for which `fileSystem` says what a power failure does. */
  readonly files: 'never' | 'in some builds' | 'always';
  /** A node asks for each sync itself, even if its definition does not say that it `blocksInSyncs`. */
  readonly requestsSyncs: boolean;
  /** A program can finish, and can say where it waits, so it can be a test. */
  readonly hasTests: boolean;
  /** Clients reach a server through a driver, which cannot recognise a repeated request or read the server's state. */
  readonly usesDrivers: boolean;
  /** Observations come from patterns for the nodes' logs. A pattern asks for the checks that need it, and a log may omit a role. */
  readonly readsLogs: boolean;
  /** The built-in properties are checked by default, although most nodes never report the events that they need. */
  readonly hasOptionalChecks: boolean;
}

/** The capabilities of node classes. */
export const NODE_CLASSES: Capabilities = {
  isDeclared: true,
  hasProcesses: false,
  runsExecutables: false,
  reachesRealWorld: false,
  work: { start: 300, event: 1 },
  files: 'never',
  requestsSyncs: false,
  hasTests: false,
  usesDrivers: false,
  readsLogs: false,
  hasOptionalChecks: false,
};
