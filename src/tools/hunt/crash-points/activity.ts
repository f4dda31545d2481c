import type { Scenario } from '../../../core/scenario/scenario.ts';
import { FILES, type FileRecord } from '../../../core/sim/disk/file-record.ts';
import type { Listener } from '../../../core/sim/listening/listener.ts';
import type { Microseconds, NodeId } from '../../../core/sim/message.ts';
import type { Simulation } from '../../../core/sim/simulation.ts';
import { isRead } from '../../../core/workloads/workload.ts';
import { storageOf } from '../../../operations/jobs/programs/windows.ts';
import type { ByteRange, RegularFile, Storage, Sync } from '../../../programs/index.ts';
import { READY } from '../../../programs/index.ts';

/** A change to a file, or a sync, that a trigger can match. */
export interface FileOperation {
  readonly timeUs: Microseconds;
  /** The index of the operation's trace row. */
  readonly sequence: number;
  /** Set if a later fault stopped the program in an earlier sync. A trigger still counts the operation. */
  isUnreached?: true;
  /** From when a timed fault finds the operation done. It is later than `timeUs` after a synchronous sync. */
  reachedUs: Microseconds;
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

interface Invocation {
  readonly invokedUs: Microseconds;
  readonly f: string;
  readonly key: unknown;
  readonly value: unknown;
}

/** Records the file operations of a run, and the updates that clients complete. */
export class Activity {
  /** The operations of the fault phase, by the node's name. */
  readonly operations = new Map<string, FileOperation[]>();
  /** The successful client operations other than reads, in the order of their responses. */
  readonly updates: (Invocation & { readonly answeredUs: Microseconds })[] = [];
  /** The nodes that changed files before time 0, where no fault can fire. */
  readonly earlyWriters = new Set<string>();
  /** The paths of all changed files, including those of the start-up. */
  readonly paths = new Set<string>();
  /** When the last node first became ready. */
  readyUs = 0;
  hasExited = false;
  hasNativeWriter = false;
  onOperation: (node: NodeId, index: number) => void = () => {};
  private simulation!: Simulation;
  /** When the last successful read of each key began. */
  private readonly lastReadUs = new Map<unknown, Microseconds>();
  private readonly restartedUs = new Map<NodeId, Microseconds>();
  /** The operations to which each node has run ahead, with the sync that precedes them. */
  private readonly ahead = new Map<NodeId, Map<FileOperation, Sync>>();
  private readonly counters = new Map<NodeId, { readonly allocations: number; readonly flushes: number }>();

  listener(simulation: Simulation, { run, clients }: Scenario): Listener {
    this.simulation = simulation;
    const inFlight = new Map<number, Invocation>();
    const ready = new Set<NodeId>();
    return {
      onAppend: (node, name, sequence, record) => {
        const isOver = !simulation.isStartingUp && simulation.now() >= run.forUs;
        if (name === FILES && simulation.hasFileSystem(node) && !isOver)
          this.add(simulation, node, sequence, record as FileRecord);
      },
      onDurable: (node) => {
        const ahead = this.ahead.get(node);
        for (const [operation, sync] of ahead ?? []) {
          if (!sync.isDone) return;
          operation.reachedUs = simulation.now();
          ahead!.delete(operation);
        }
      },
      onRestart: (node) => {
        if (!simulation.isStartingUp) this.restartedUs.set(node, simulation.now());
      },
      onCrash: (node, { exited = false, interruptedSync = Number.POSITIVE_INFINITY }) => {
        this.hasExited ||= exited;
        this.ahead.delete(node);
        for (const operation of this.operations.get(simulation.nameOf(node)) ?? [])
          if (operation.sequence > interruptedSync) operation.isUnreached = true;
      },
      onMark: (node, { name }) => {
        if (name !== READY || ready.has(node)) return;
        ready.add(node);
        this.readyUs = simulation.now();
      },
      onInvoke: (_, { process, f, key, value }) => {
        inFlight.set(process, { invokedUs: simulation.now(), f, key, value });
      },
      onOk: (_, { process }) => {
        const operation = inFlight.get(process);
        if (operation === undefined) return;
        if (isRead(clients.workload, operation.f)) this.lastReadUs.set(operation.key, operation.invokedUs);
        else this.updates.push({ ...operation, answeredUs: simulation.now() });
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

  /** Whether every key that has ever been updated was read after a moment. */
  hasReadAllSince(timeUs: Microseconds): boolean {
    return this.updates.every(({ key }) => (this.lastReadUs.get(key) ?? -1) >= timeUs);
  }

  private add(simulation: Simulation, node: NodeId, sequence: number, record: FileRecord): void {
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
    const operations = this.operations.getOrInsert(simulation.nameOf(node), []);
    this.onOperation(node, operations.length);
    const operation: FileOperation = {
      timeUs: simulation.now(),
      sequence,
      reachedUs: simulation.now(),
      record: isWrite ? { ...record, data: '' } : record,
      written: isWrite ? { at: record.at, length: record.data.length } : null,
      isStore: storage.isStoring,
      error,
      unsynced: storage.unsyncedChanges,
      restartedUs: this.restartedUs.get(node) ?? null,
    };
    operations.push(operation);
    const sync = storage.syncBehind;
    if (sync !== null) this.ahead.getOrInsertComputed(node, () => new Map()).set(operation, sync);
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
