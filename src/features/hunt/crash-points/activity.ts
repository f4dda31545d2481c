import type { ByteRange } from '../../../os/fs/file-crash.js';
import { FILES, type FileRecord } from '../../../os/fs/file-record.js';
import type { Storage } from '../../../os/fs/storage.js';
import { entryOf } from '../../../runner/sweep/tally.js';
import type { NodeDisk } from '../../../sim/disk/node-disk.js';
import type { Listener } from '../../../sim/listening/listener.js';
import type { Microseconds, NodeId } from '../../../sim/message.js';
import type { Simulation } from '../../../sim/simulation.js';

/** A change to a file, or a sync, that a trigger can match. */
export interface FileOperation {
  readonly timeUs: Microseconds;
  /** A write has no data here. */
  readonly record: Exclude<FileRecord, { readonly op: 'start' }>;
  readonly written: ByteRange | null;
  /** The error with which the operation can fail. */
  readonly error: 'ENOSPC' | 'EIO' | null;
  /** How many changes a power failure could undo after the operation. */
  readonly unsynced: number;
  /** When the node last restarted, or null if this is its first process. */
  readonly restartedUs: Microseconds | null;
}

/** Records the file operations of a run, and the updates that clients complete. */
export class Activity {
  /** The operations of the fault phase, by the node's name. */
  readonly operations = new Map<string, FileOperation[]>();
  /** The successful client operations other than reads, in the order of their responses. */
  readonly updates: { readonly invokedUs: Microseconds; readonly answeredUs: Microseconds; readonly value: unknown }[] =
    [];
  /** No fault can fire before the programs are ready. */
  readonly startUp = { operations: 0, durationUs: 0 };
  private readonly restartedUs = new Map<NodeId, Microseconds>();
  private readonly counters = new Map<NodeId, { readonly allocations: number; readonly flushes: number }>();

  listener(simulation: Simulation, untilUs: Microseconds): Listener {
    const inFlight = new Map<number, { readonly invokedUs: Microseconds; readonly value: unknown }>();
    return {
      onAppend: (node, name, _index, record) => {
        const isOver = !simulation.isStartingUp && simulation.now() >= untilUs;
        if (name === FILES && simulation.hasFileSystem(node) && !isOver)
          this.add(simulation, node, record as FileRecord);
      },
      onRestart: (node) => {
        if (!simulation.isStartingUp) this.restartedUs.set(node, simulation.now());
      },
      onInvoke: (_, { process, f, value }) => {
        if (f === 'read') inFlight.delete(process);
        else inFlight.set(process, { invokedUs: simulation.now(), value });
      },
      onOk: (_, { process }) => {
        const update = inFlight.get(process);
        if (update !== undefined) this.updates.push({ ...update, answeredUs: simulation.now() });
      },
    };
  }

  /** The times at which the updates that began after a moment were acknowledged. */
  answersSince(timeUs: Microseconds): readonly Microseconds[] {
    return this.updates.filter(({ invokedUs }) => invokedUs > timeUs).map(({ answeredUs }) => answeredUs);
  }

  private add(simulation: Simulation, node: NodeId, record: FileRecord): void {
    if (record.op === 'start' || !simulation.isRunning(node)) return;
    const storage = (simulation.diskOf(node) as NodeDisk).fileStore as Storage;
    const error = this.errorOf(node, record, storage);
    if (simulation.isStartingUp) {
      this.startUp.operations += 1;
      return;
    }
    this.startUp.durationUs = simulation.originUs;
    const isWrite = record.op === 'write';
    entryOf(this.operations, simulation.nameOf(node), () => []).push({
      timeUs: simulation.now(),
      record: isWrite ? { ...record, data: '' } : record,
      written: isWrite ? { at: record.at, length: record.data.length } : null,
      error,
      unsynced: storage.unsyncedChanges,
      restartedUs: this.restartedUs.get(node) ?? null,
    });
  }

  private errorOf(
    node: NodeId,
    { op }: FileRecord,
    { flushes, space: { allocations } }: Storage,
  ): FileOperation['error'] {
    const before = this.counters.get(node) ?? { allocations: 0, flushes: 0 };
    this.counters.set(node, { allocations, flushes });
    if (flushes > before.flushes) return 'EIO';
    return op === 'mkdir' || allocations > before.allocations ? 'ENOSPC' : null;
  }
}
