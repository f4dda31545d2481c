import type { TraceRow } from '../../core/runner/scenario-result.ts';
import type { KeyWrite } from '../../core/sim/disk/key-write.ts';

/** A write to one variable on a disk. */
export interface DiskChange {
  /** The program's own name for the variable, such as `votedFor`, `decisions[t1]`, `log entry 12` or `log/205`. */
  readonly variable: string;
  /** The new contents, or undefined if the variable was deleted. */
  readonly value: unknown;
}

/** Returns the change that a trace row records, or null if the row does not write exactly one variable. */
export function changeOf(row: TraceRow): DiskChange | null {
  const { kind, name, key, index, value, entry } = row;
  if (kind === 'cell') return { variable: String(name), value };
  if (kind === 'map') return { variable: `${name}[${key}]`, value };
  if (kind !== 'append') return null;
  return keyChangeOf(row) ?? { variable: `${name} entry ${index}`, value: entry };
}

/** The engine stores the `node.disk` of an async program as a log of writes. Returns null for any other log entry. */
export function keyChangeOf({ kind, name, entry }: TraceRow): DiskChange | null {
  if (kind !== 'append' || name !== 'store' || typeof entry !== 'object' || entry === null) return null;
  const { key, value, ...others } = entry as KeyWrite;
  return typeof key === 'string' && Object.keys(others).length === 0 ? { variable: key, value } : null;
}
