import type { TraceRow } from '../../src/core/runner/scenario-result.ts';
import { Recording } from '../../src/report/player/recording.ts';
import { fileRecordOf, undoneIn } from '../../src/report/processes/file-records.ts';
import type { Actor } from '../animation.ts';

/** An unsynced write, and how to reverse it. */
interface Write {
  readonly field: string;
  readonly before: unknown;
}

/** Reconstructs a node's role and stored data from its trace rows alone. */
export class TracedNode {
  private readonly up = new Recording<'up' | 'down' | 'paused'>();
  private readonly isByzantine = new Recording<boolean>();
  private readonly role = new Recording<string>();
  private readonly epoch = new Recording<number>();
  private readonly atRisk = new Recording<readonly string[]>();
  private readonly status = new Map<string, Recording<unknown>>();
  private readonly syncs: boolean;
  private unsynced: Write[] = [];

  /** @param syncs false if the trace has no syncs, in which case every write is durable at once */
  constructor(syncs: boolean) {
    this.syncs = syncs;
    this.up.set(0, 'up');
    this.role.set(0, '');
    this.epoch.set(0, 0);
  }

  /** @param count the number of trace rows up to and including this one */
  follow(count: number, row: TraceRow): void {
    switch (row.kind) {
      case 'role':
        this.role.set(count, String(row.role));
        this.epoch.set(count, Number(row.epoch) || 0);
        return;
      case 'pause':
        this.up.set(count, 'paused');
        return;
      case 'resume':
      case 'restart':
        this.up.set(count, 'up');
        return;
      case 'crash':
        this.crash(count, Number(row.lostWrites ?? 0) - undoneIn(row).length);
        break;
      case 'cell':
        this.write(count, String(row.name), row.value);
        break;
      case 'map':
        this.write(count, `${row.name}[${row.key}]`, row.value);
        break;
      case 'append':
      case 'truncate':
        if (fileRecordOf(row.name, row.entry) !== null) this.unsynced.push(FILE_CHANGE);
        else this.write(count, `length of ${row.name}`, row.index ?? row.length);
        break;
      case 'compact':
        this.write(count, `start of ${row.name}`, row.firstKept);
        break;
      case 'durable':
        this.unsynced.splice(0, Number(row.writes));
        break;
      default:
        return;
    }
    this.atRisk.set(count, [
      ...new Set(
        this.unsynced
          .slice(-MOST_LISTED)
          .filter(isStored)
          .map(({ field }) => field),
      ),
    ]);
  }

  setByzantine(count: number, isByzantine: boolean): void {
    this.isByzantine.set(count, isByzantine);
  }

  /**
   * Forgets the node's stored data. After a disk fault, the trace does not show which earlier writes a restarted node
   * still has.
   */
  forgetDisk(count: number): void {
    for (const track of this.status.values()) track.set(count, 'unknown after a disk fault');
  }

  private write(count: number, field: string, value: unknown): void {
    const track = this.status.getOrInsertComputed(field, () => new Recording());
    if (this.syncs) this.unsynced.push({ field, before: track.values.at(-1) });
    track.set(count, value);
  }

  private crash(count: number, lost: number): void {
    this.up.set(count, 'down');
    this.role.set(count, '');
    this.epoch.set(count, 0);
    const stored = this.unsynced.filter(isStored);
    const undone = stored.slice(Math.max(0, stored.length - lost)).reverse();
    for (const { field, before } of undone) this.status.get(field)!.set(count, before);
    this.unsynced = [];
  }

  actor(name: string, isServer: boolean, fixedRole: string | null): Actor {
    const { up, isByzantine, role, epoch, atRisk } = this;
    const stored = Object.fromEntries(this.status);
    return {
      name,
      isServer,
      fixedRole,
      up,
      isByzantine,
      role,
      epoch,
      status: { role },
      stored,
      timers: {},
      log: null,
      atRisk,
    };
  }
}

const MOST_LISTED = 50;
/** A change to a file counts towards a sync, but is no part of the node's state. The timeline shows what a crash does to files. */
const FILE_CHANGE = { field: '', before: undefined };
const isStored = (write: object) => write !== FILE_CHANGE;
