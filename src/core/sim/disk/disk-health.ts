/** The active faults of a disk. Each kind of fault has a counter, because faults can overlap and end independently. */
export class DiskHealth {
  /** Sync durations are multiplied by the product of these factors. */
  readonly slowFactors: number[] = [];
  /** A sync takes at least as long as each of these durations. */
  readonly leastSyncsUs: number[] = [];
  /** The number of active faults that stall syncs. */
  stalls = 0;
  /** The number of active faults that make the next sync fail. */
  failing = 0;
  /** The number of active faults that make the next write fail. */
  full = 0;
  /** The active faults that make operations on files fail without ending the process. */
  readonly errors: FileFault[] = [];
  /**
   * @internal Whether the running process has received an error after which it may exit. The value is 'in doubt' if
   * the process may have served an update since then.
   */
  waivesExit?: boolean | 'in doubt';
  /** @internal What the next crash leaves of a program's files, or null if the seed decides. */
  crashState?: CrashState | null;
  /** @internal How many records of the journal precede the trigger of that crash. It cannot interrupt their blocking syncs. */
  recordsBeforeTrigger?: number;
  /** @internal The same for the kill that is ending the process, if there is one. */
  recordsBeforeKill?: number | undefined;
  /** @internal How many writes the journal had when the latest process started. */
  writesAtBoot?: number;
  /** False if only a sync makes the changes to files durable. */
  writesBack = true;
  /** @internal Whether stores to mapped files count as writes at every system call. */
  watchesMappings?: boolean;
  /** The space for programs' files. Without a size, the disk never fills up. */
  sizeBytes?: number | undefined;
  /** The first record that has been corrupted since a process last started. */
  damage: DiskDamage | null = null;

  get slowness(): number {
    return this.slowFactors.reduce((product, factor) => product * factor, 1);
  }

  /** Returns how long a sync takes now, given its duration on a healthy disk. */
  slowed(healthyUs: number): number {
    if (this.slowFactors.length === 0) return healthyUs;
    return Math.max(Math.round(healthyUs * this.slowness), ...this.leastSyncsUs);
  }

  get isBroken(): boolean {
    return this.failing > 0 || this.full > 0;
  }
}

export function endErrors({ errors }: DiskHealth, id: FileFault['id']): void {
  const index = errors.findIndex((each) => each.id === id);
  if (index >= 0) errors.splice(index, 1);
}

/** See the modifiers of `crash`. A number selects a random subset. */
export type CrashState = 'lost' | 'kept' | 'latest' | 'partial' | number;

export interface FileFault {
  /** The number of the fault's episode. */
  readonly id?: number;
  readonly once?: boolean | undefined;
  readonly mayExit?: boolean | undefined;
  readonly code: 'EIO' | 'ENOSPC';
  /** The pattern of the affected paths, or null for all files. */
  readonly path: string | null;
}

export type Corruption = 'tail' | 'random' | 'truncate';

/** The location of a checksum mismatch. */
export interface DiskDamage {
  /** The name of the cell, log or map. */
  readonly file: string;
  /** The index of the log entry, the offset in a program's file, or null for a cell or map. */
  readonly index: number | null;
  /** Set if a program's file now ends at `index`. */
  readonly truncated?: true;
}
