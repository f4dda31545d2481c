/** The limits on the files of one node. */
export const FILE_LIMITS = {
  /** The bytes that a node may write to files in one run. */
  written: 64 * 2 ** 20,
  /** The writes, syncs and directory changes that a node may make in one run. */
  changes: 500_000,
  /** The writes and directory changes that a program may make without a sync or a wait. */
  changesAtOnce: 50_000,
  /** The size of one file, including holes. */
  size: 2 ** 30,
  open: 1024,
} as const;
