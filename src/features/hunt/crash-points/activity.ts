import { READY } from '../../../hosts/servers/options.js';
import type { ByteRange } from '../../../os/fs/file-crash.js';
import { FILES, type FileRecord } from '../../../os/fs/file-record.js';
import type { RegularFile } from '../../../os/fs/inodes.js';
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
  /** Whether the write is a store to a mapping. */
  readonly isStore: boolean;
  /** The error with which the operation can fail. */
  readonly error: 'ENOSPC' | 'EIO' | null;
  /** How many changes a power failure could undo after the operation. */
  readonly unsynced: number;
  /** When the node last restarted, or null if this is its first process. */
  readonly restartedUs: Microseconds | null;
}

export function storageOf(simulation: Simulation, node: NodeId): Storage | null {
  return (simulation.diskOf(node) as NodeDisk).fileStore as Storage | null;
}

/** Records the file operations of a run, and the updates that clients complete. */
export class Activity {
  /** The operations of the fault phase, by the node's name. */
  readonly operations = new Map<string, FileOperation[]>();
  /** The successful client operations other than reads, in the order of their responses. */
  readonly updates: { readonly invokedUs: Microseconds; readonly answeredUs: Microseconds; readonly value: unknown }[] =
    [];
  /** The nodes that changed files before time 0, where no fault can fire. */
  readonly earlyWriters = new Set<string>();
  /** The paths of all changed files, including those of the start-up. */
  readonly paths = new Set<string>();
  /** When the last node first became ready. */
  readyUs = 0;
  /** When the last successful read began. */
  lastReadUs = 0;
  hasExited = false;
  hasNativeWriter = false;
  onOperation: (node: NodeId, index: number) => void = () => {};
  private simulation!: Simulation;
  private readonly restartedUs = new Map<NodeId, Microseconds>();
  private readonly counters = new Map<NodeId, { readonly allocations: number; readonly flushes: number }>();

  listener(simulation: Simulation, untilUs: Microseconds): Listener {
    this.simulation = simulation;
    const inFlight = new Map<
      number,
      { readonly invokedUs: Microseconds; readonly f: string; readonly value: unknown }
    >();
    const ready = new Set<NodeId>();
    return {
      onAppend: (node, name, _index, record) => {
        const isOver = !simulation.isStartingUp && simulation.now() >= untilUs;
        if (name === FILES && simulation.hasFileSystem(node) && !isOver)
          this.add(simulation, node, record as FileRecord);
      },
      onRestart: (node) => {
        if (!simulation.isStartingUp) this.restartedUs.set(node, simulation.now());
      },
      onCrash: (_, { exited = false }) => {
        this.hasExited ||= exited;
      },
      onMark: (node, { name }) => {
        if (name !== READY || ready.has(node)) return;
        ready.add(node);
        this.readyUs = simulation.now();
      },
      onInvoke: (_, { process, f, value }) => {
        inFlight.set(process, { invokedUs: simulation.now(), f, value });
      },
      onOk: (_, { process }) => {
        const operation = inFlight.get(process);
        if (operation?.f === 'read') this.lastReadUs = Math.max(this.lastReadUs, operation.invokedUs);
        else if (operation !== undefined) this.updates.push({ ...operation, answeredUs: simulation.now() });
      },
    };
  }

  /** How long the programs ran before time 0. */
  get startUpUs(): Microseconds {
    return this.simulation.originUs;
  }

  get lastRestartUs(): Microseconds {
    return Math.max(0, ...this.restartedUs.values());
  }

  /** The files that programs have mapped for writing. */
  get mappedFiles(): readonly RegularFile[] {
    return this.simulation.servers.flatMap((node) => [...(storageOf(this.simulation, node)?.storedFiles ?? [])]);
  }

  /** Returns how many leading bytes of a file's earlier contents a restarted program can have read. */
  inheritedBytesOf(path: string): number {
    const { simulation } = this;
    return Math.max(
      ...simulation.servers.map((node) => storageOf(simulation, node)?.inheritedReads.bytesByPath.get(path) ?? 0),
    );
  }

  /** The times at which the updates that began after a moment were acknowledged. */
  answersSince(timeUs: Microseconds): readonly Microseconds[] {
    return this.updates.filter(({ invokedUs }) => invokedUs > timeUs).map(({ answeredUs }) => answeredUs);
  }

  private add(simulation: Simulation, node: NodeId, record: FileRecord): void {
    if (record.op === 'start' || !simulation.isRunning(node)) return;
    const storage = storageOf(simulation, node)!;
    const error = this.errorOf(node, record, storage);
    this.hasNativeWriter ||= simulation.isPreemptible(node);
    this.paths.add(record.path);
    if (simulation.isStartingUp) {
      this.earlyWriters.add(simulation.nameOf(node));
      return;
    }
    const isWrite = record.op === 'write';
    const operations = entryOf(this.operations, simulation.nameOf(node), () => []);
    this.onOperation(node, operations.length);
    operations.push({
      timeUs: simulation.now(),
      record: isWrite ? { ...record, data: '' } : record,
      written: isWrite ? { at: record.at, length: record.data.length } : null,
      isStore: storage.isStoring,
      error,
      unsynced: storage.unsyncedChanges,
      restartedUs: this.restartedUs.get(node) ?? null,
    });
  }

  private errorOf(
    node: NodeId,
    { op }: FileRecord,
    { flushes, isStoring, space: { allocations } }: Storage,
  ): FileOperation['error'] {
    const before = this.counters.get(node) ?? { allocations: 0, flushes: 0 };
    this.counters.set(node, { allocations, flushes });
    if (isStoring) return null;
    if (flushes > before.flushes) return 'EIO';
    return op === 'mkdir' || allocations > before.allocations ? 'ENOSPC' : null;
  }
}
