import { DISK_WRITES } from '../../core/models/durable-writes.ts';
import type { TracedDisk } from '../../core/protocol/narration/reasons.ts';
import type { TraceRow } from '../../core/runner/scenario-result.ts';
import { ReplacedDisks, replacesDisks } from '../counterexample/replaced-disks.ts';
import type { TraceSetting } from '../traces/trace-setting.ts';

/** The name of the log that a protocol's picture draws, if any. */
export function drawnLogOf({ protocol: { picture, replicatedLog } }: TraceSetting): string | null {
  return picture?.log === null ? null : (picture?.log?.name ?? replicatedLog ?? null);
}

/** Rebuilds the cells, the maps and one log of each node from the writes in a trace. */
export class TracedDisks {
  private readonly logName: string | null;
  /** False if the start of the run has been discarded from the trace. */
  private readonly isWhole: boolean;
  /** A disk is null if a fault has changed it in a way that the trace does not record. */
  private readonly disks = new Map<string | null, Disk | null>();
  /** The disk that a node will find after its next crash, because of a fault. */
  private readonly replacements = new Map<string | null, Disk | null>();
  private readonly backups = new ReplacedDisks();

  constructor(trace: readonly TraceRow[], setting: TraceSetting) {
    this.logName = drawnLogOf(setting);
    this.isWhole = (trace.find(({ kind }) => kind === 'send')?.id ?? 1) === 1;
  }

  of(node: string | null): Disk | undefined {
    if (!this.isWhole || this.disks.get(node) === null) return undefined;
    return this.disks.getOrInsertComputed(node, () => new Disk(this.logName))!;
  }

  follow(row: TraceRow): void {
    const { kind, node } = row;
    this.backups.follow(row);
    if (DISK_WRITES.has(kind)) this.of(node)?.write(row);
    if (kind === 'crash') this.of(node)?.lose(Number(row.lostWrites ?? 0));
    if ((kind === 'crash' || kind === 'restart') && this.replacements.has(node)) {
      this.disks.set(node, this.replacements.get(node)!);
      this.replacements.delete(node);
    }
    if (kind === 'corruption') this.disks.set(node, null);
    if (!replacesDisks(row)) return;
    for (const name of row.nodes as readonly string[]) {
      const isEmptied = this.backups.backupUs(row, name) === undefined;
      this.replacements.set(name, isEmptied ? new Disk(this.logName) : null);
    }
  }
}

class Disk implements TracedDisk {
  readonly cells = new Map<string, unknown>();
  readonly maps = new Map<string, Map<string, unknown>>();
  readonly log: unknown[] = [];
  private readonly logName: string | null;
  private readonly writes: TraceRow[] = [];

  constructor(logName: string | null) {
    this.logName = logName;
  }

  write(row: TraceRow): void {
    const { log } = this;
    this.writes.push(row);
    if (row.kind === 'cell') this.cells.set(String(row.name), row.value);
    if (row.kind === 'map') this.writeKey(row);
    if (row.name !== this.logName) return;
    if (row.kind === 'append') log[Number(row.index) - 1] = row.entry;
    if (row.kind === 'truncate') log.length = Math.min(log.length, Number(row.length));
    if (row.kind !== 'compact') return;
    const compacted = Number(row.firstKept) - 1;
    log.length = Math.max(log.length, compacted);
    log.fill(undefined, 0, compacted);
  }

  private writeKey({ name, key, value }: TraceRow): void {
    const map = this.maps.getOrInsertComputed(String(name), () => new Map<string, unknown>());
    if (value == null) map.delete(String(key));
    else map.set(String(key), value);
  }

  /** A crash loses the latest writes. */
  lose(count: number): void {
    if (count === 0) return;
    const kept = this.writes.splice(0).slice(0, -count);
    this.cells.clear();
    this.maps.clear();
    this.log.length = 0;
    for (const row of kept) this.write(row);
  }
}
