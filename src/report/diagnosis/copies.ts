import { DISK_WRITES } from '../../core/models/durable-writes.ts';
import type { TraceRow } from '../../core/runner/scenario-result.ts';
import { changeOf } from '../counterexample/disk-changes.ts';
import { valueInWords } from '../counterexample/states.ts';
import { endingOf } from '../faults-in-words.ts';
import { fileRecordOf, undoneIn } from '../processes/file-records.ts';
import { holds, type Sought } from './holds.ts';

/** The variables that hold a value, each with the row that wrote it there. */
export type Holders = ReadonlyMap<string, TraceRow>;

/** Tracks which of a node's cells, maps and logs hold a value. */
export class Copies {
  holders: Holders = new Map();
  /** How each variable last lost the value, such as `deletes log/205`. */
  readonly removals = new Map<string, string>();
  private readonly sought: Sought;
  /**
   * One snapshot of `holders` for each write that is not yet durable, oldest first. Each snapshot is taken before its
   * write.
   */
  private unsynced: Holders[] = [];

  constructor(sought: Sought) {
    this.sought = sought;
  }

  /** True if a crash at this moment would lose all of the node's copies of the value. */
  get isAtRisk(): boolean {
    return this.holders.size > 0 && this.unsynced[0]?.size === 0;
  }

  /**
   * @param isWritten true once a client has written the value. An equal value that is stored earlier has another
   * origin, so it is ignored.
   */
  follow(row: TraceRow, isWritten: boolean): void {
    if (row.kind === 'durable') this.unsynced.splice(0, Number(row.writes));
    else if (row.kind === 'crash') this.crash(row);
    else if (DISK_WRITES.has(row.kind)) {
      this.unsynced.push(this.holders);
      if (isWritten && fileRecordOf(row.name, row.entry) === null) this.write(row);
    }
  }

  private write(row: TraceRow): void {
    const change = changeOf(row);
    if (change === null) {
      const isCut = (index: number) =>
        row.kind === 'truncate' ? index > Number(row.length) : index < Number(row.firstKept);
      for (const [variable, { name, index }] of this.holders) {
        if (name === row.name && isCut(Number(index)))
          this.remove(variable, `${row.kind === 'truncate' ? 'deletes' : 'compacts'} ${variable}`);
      }
      return;
    }
    const { variable, value } = change;
    if (holds(value, this.sought, variable)) {
      if (!this.holders.has(variable)) this.holders = new Map(this.holders).set(variable, row);
    } else if (this.holders.has(variable)) {
      const how = value === undefined ? `deletes ${variable}` : `overwrites ${variable} with ${valueInWords(value)}`;
      this.remove(variable, how);
    } else if (value !== undefined && this.removals.has(variable)) {
      this.removals.set(variable, `replaces ${variable} with ${valueInWords(value)}`);
    }
  }

  private remove(variable: string, how: string): void {
    this.holders = new Map([...this.holders].filter(([each]) => each !== variable));
    this.removals.set(variable, how);
  }

  private crash(row: TraceRow): void {
    const lostWrites = Number(row.lostWrites ?? 0) - undoneIn(row).length;
    const kept = (lostWrites > 0 && this.unsynced.at(-lostWrites)) || this.holders;
    for (const variable of this.holders.keys()) {
      if (!kept.has(variable))
        this.removals.set(variable, `${endingOf(row)} and loses ${variable}, which was not yet durable`);
    }
    this.holders = kept;
    this.unsynced = [];
  }
}
