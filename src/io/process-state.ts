/** Process-wide settings for loading users' protocol files. */
export const userCode: {
  /**
   * A number that is included in the URL of each protocol module. Node never unloads a module, so reloading a file
   * requires a new URL.
   */
  revision: number;
  /** Set by the binary and by workers; see `containUserCode`. */
  beforeLoad: ((path: string) => void) | null;
  /** What users' files have thrown while they were loaded. The loader reports these errors. */
  readonly loadErrors: Set<unknown>;
  /** Set by workers. Tells the watchdog that a long event, such as a preparation, is advancing. */
  onProgress: (() => void) | null;
  /** Shows a line about long work, such as a preparation. It is null when splitbrain is used as a library. */
  onNotice: ((text: string) => void) | null;
  /** The binary of each Go package that has been built in this revision. Workers receive these from their parent. */
  goBuilds: Record<string, string>;
  /**
   * Whether long builds report their progress on standard error. This is false when splitbrain is used as a library.
   */
  showsBuilds: boolean;
  /** While this is positive, the process only validates scenarios with users' code, and its workers run them. */
  delegations: number;
} = {
  revision: 0,
  delegations: 0,
  beforeLoad: null,
  loadErrors: new Set(),
  onProgress: null,
  onNotice: null,
  goBuilds: {},
  showsBuilds: false,
};

/**
 * Makes later calls read protocol files and their imports again, in this process and in running workers. Packages in
 * `node_modules` are not reloaded.
 */
export function reloadProtocols(): void {
  userCode.revision += 1;
  userCode.goBuilds = {};
}
