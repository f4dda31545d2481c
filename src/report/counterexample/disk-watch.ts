import { plural } from '../../core/base/text/quantities.ts';
import { faultNamed } from '../../core/faults/traits.ts';
import { DurableWrites } from '../../core/models/durable-writes.ts';
import type { TraceRow } from '../../core/runner/scenario-result.ts';
import { fileRecordOf, lossesIn, undoneIn } from '../processes/file-records.ts';
import { keyChangeOf } from './disk-changes.ts';
import type { Notation } from './notation.ts';
import { valueInWords } from './states.ts';

type Format = (value: unknown) => string;

/** Words the effect of a crash or restart on a disk, with the given format for values. */
export type DiskNote = (format: Format) => string;

/** The number of lost changes to files that a crash lists. */
const MOST_FILES = 6;

/**
 * Tracks the disks of a recorded run: which writes are not yet durable, which writes are lost in a crash, and which
 * data is present after a restart.
 */
export class DiskWatch {
  private writes = new DurableWrites();
  private readonly durable = new Map<string, Map<string, unknown>>();
  /** True if the trace contains disk syncs. In a trace without syncs, every write is durable immediately. */
  private readonly syncs: boolean;

  /** The writes that are lost in a later crash. */
  private readonly lost = new Set<TraceRow>();

  /**
   * The nodes whose durable data a fault may have changed. The contents of their disks cannot be derived from the
   * trace.
   */
  private readonly altered = new Set<unknown>();

  readonly format: Format;

  constructor(rows: readonly TraceRow[], notation?: Notation) {
    this.format = (value) => valueInWords(notation === undefined ? value : notation.value(value));
    this.syncs = rows.some(({ kind }) => kind === 'durable');
    // Each write is annotated with whether a later crash loses it, so the whole trace must be scanned first.
    for (const row of rows) this.follow(row);
    this.writes = new DurableWrites();
    this.durable.clear();
    this.altered.clear();
  }

  /** Processes the next row. For a crash or restart, returns a description of the effect on the disk. */
  follow(row: TraceRow): DiskNote | null {
    if (row.kind === 'fault' && faultNamed(String(row.verb))?.altersDisks === true) {
      for (const node of row.nodes as readonly string[]) this.altered.add(node);
    }
    if (row.node === null) return null;
    if (row.kind === 'crash') return this.describeCrash(row.node, row);
    if (row.kind === 'restart') return this.found(row.node);
    const durable = this.syncs ? this.writes.onEvent(row).durable : [row];
    for (const write of durable) this.settle(row.node, write);
    return null;
  }

  /**
   * Describes a node's last write at the given time, such as `votedFor = n2, not yet durable`. Returns null unless a
   * later crash loses that write.
   */
  doomed(node: string, timeUs: number): string | null {
    const last = this.writes
      .unsyncedOf(node)
      .findLast((row) => row.kind === 'cell' && row.timeUs === timeUs && this.lost.has(row));
    return last === undefined ? null : `${describe([last], this.format)}, not yet durable`;
  }

  private settle(node: string, row: TraceRow): void {
    if (row.kind !== 'cell') return;
    this.durable.getOrInsertComputed(node, () => new Map()).set(String(row.name), row.value);
  }

  private describeCrash(node: string, row: TraceRow): DiskNote | null {
    const writes = this.writesLostIn(node, row);
    const files = lossesIn(row);
    const shown =
      files.length > MOST_FILES ? [...files.slice(0, MOST_FILES), `${files.length - MOST_FILES} more`] : files;
    if (writes === null && shown.length === 0) return null;
    return (format) => `lost: ${[...(writes === null ? [] : [describe(writes, format)]), ...shown].join(', ')}`;
  }

  /**
   * Returns the writes that were lost in a crash. Returns null for a torn write, because the trace then records only
   * the number of lost writes.
   */
  private writesLostIn(node: string, crash: TraceRow): readonly TraceRow[] | null {
    // The crash itself lists the changes to files that it undoes.
    this.writes.forget(node, ({ name, entry }) => fileRecordOf(name, entry) !== null);
    const lostWrites = Number(crash.lostWrites ?? 0) - undoneIn(crash).length;
    const { durable, lost } = this.writes.onEvent({ ...crash, lostWrites });
    for (const write of durable) this.settle(node, write);
    if (lostWrites === 0 || durable.length + lost.length !== lostWrites) return null;
    for (const write of lost) this.lost.add(write);
    return lost;
  }

  private found(node: string): DiskNote | null {
    if (this.altered.has(node)) return null;
    const cells = [...(this.durable.get(node) ?? [])].slice(0, 4);
    if (cells.length === 0) return null;
    return (format) => `on disk: ${cells.map(([name, value]) => `${name} ${format(value)}`).join(', ')}`;
  }
}

/** A node may lose a whole batch of slots, which would fill the diagram. */
const MAP_ENTRIES_AT_MOST = 3;

/** Summarizes writes, such as `votedFor = n2, log 12..14`, showing only the last value of each cell. */
function describe(rows: readonly TraceRow[], format: Format): string {
  const cells = new Map<string, string>();
  const appended = new Map<string, number[]>();
  const entries = new Set<string>();
  let others = 0;
  for (const row of rows) {
    const name = String(row.name);
    const key = keyChangeOf(row)?.variable;
    if (key !== undefined) cells.set(key, format(key));
    else if (row.kind === 'cell') cells.set(name, `${name} = ${format(row.value)}`);
    else if (row.kind === 'append') appended.getOrInsert(name, []).push(Number(row.index));
    else if (row.kind === 'map' && entries.size < MAP_ENTRIES_AT_MOST) entries.add(`${name}[${format(row.key)}]`);
    else others++;
  }
  const logs = [...appended].map(([name, indexes]) => `${name} ${rangeInWords(indexes[0]!, indexes.at(-1)!)}`);
  const rest = others === 0 ? [] : [`${plural(others, 'more write')}`];
  return [...cells.values(), ...entries, ...logs, ...rest].join(', ');
}

/** Formats a range as `12` or `12..31`. */
export function rangeInWords(first: number, last: number): string {
  return first >= last ? String(last) : `${first}..${last}`;
}
