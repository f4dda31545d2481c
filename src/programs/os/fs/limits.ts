/** The limits on the files of one node. */
export const FILE_LIMITS = {
  /** The bytes that a node may write without a sync or a wait. */
  bytesAtOnce: 2 ** 30,
  /** The writes and directory changes that a program may make without a sync or a wait. */
  changesAtOnce: 50_000,
  /** The changes that a node may make without any sync. */
  unsyncedChanges: 5_000_000,
  /** The data in all files, beyond the size that the scenario gives the disk. */
  totalBytes: 2 ** 30,
  /** The size of one file, including holes. */
  size: 2 ** 40,
  /** The size of a file in the project that an async program reads. */
  projectFile: 64 * 2 ** 20,
} as const;
