/** The limits on the native programs of one node. A seed that exceeds one is inconclusive. */
export const LIMITS = {
  processes: 512,
  threads: 2048,
  descriptors: 65_536,
  /** The resident memory of one process. */
  memoryBytes: 4 * 2 ** 30,
  /** The real CPU time for which a thread may run between two system calls. */
  computeSeconds: 20,
  /** The writes to the log that a thread may make without waiting for anything. */
  logWrites: 200_000,
  /** The most that one call reads or writes. Programs repeat the call for the rest, as they must on Linux. */
  transferBytes: 64 * 2 ** 20,
} as const;

/** The default of /proc/sys/fs/aio-max-nr. */
export const MOST_AIO_EVENTS = 65_536;
/** The default of /proc/sys/fs/inotify/max_queued_events. */
export const MOST_INOTIFY_EVENTS = 16_384;
/** The user and group of every process, and the owner of every simulated file. */
export const USER_ID = 1000;
/** The highest capability of the Linux version that a node reports. */
export const LAST_CAPABILITY = 40;
/** The memory that a node reports. Servers choose the sizes of their caches from it. */
export const REPORTED_MEMORY_BYTES = 2 * 2 ** 30;
/** The process ID of init, which adopts orphans. A node has no such process. */
export const INIT_ID = 1;
