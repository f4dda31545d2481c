import { instant } from '../../core/base/text/quantities.ts';
import type { RunViolation, TraceRow } from '../../core/runner/scenario-result.ts';
import { changeOf } from '../counterexample/disk-changes.ts';
import { operationInWords } from '../counterexample/narrate.ts';
import { valueInWords } from '../counterexample/states.ts';
import { occurrencesIn, type Sought } from './holds.ts';
import type { Step } from './step.ts';

/** The value that a violation concerns. */
export interface FaultyValue extends Sought {
  /** A few words, such as `write x1 = 85` or `entry 12`. */
  readonly name: string;
  /** A sentence that names the value and says what is wrong with it. */
  readonly summary: string;
  /** True if a read returned the value more than once. */
  readonly isDuplicated?: boolean;
  /** No node can hold the value before this time. */
  readonly sinceUs: number;
  /** The time at which a client first saw the value or a node applied it. */
  readonly visibleUs: number;
  /** The step in which a client learned that the value was written, if one did. */
  readonly acknowledged: Step | null;
  /** The step in which a client learned of a later write that had also succeeded before the wrong result. */
  readonly superseded?: Step | undefined;
  /** The step in which a client received the wrong result, if one did. */
  readonly misread: Step | null;
}

/** A client's read or write of one key. A transaction makes several. */
interface Access extends Sought {
  readonly effect: 'reads' | 'replaces' | 'adds';
  readonly call: TraceRow;
  /** The step in which the operation succeeded. */
  readonly end: Step | null;
}

const SAMPLES = 3;

const EFFECTS: Readonly<Record<string, Access['effect']>> = {
  ...{ read: 'reads', get: 'reads', r: 'reads' },
  ...{ write: 'replaces', put: 'replaces', cas: 'replaces', w: 'replaces' },
  ...{ append: 'adds', add: 'adds', broadcast: 'adds' },
};

/**
 * Finds the value that was lost, missed by a stale read, or applied twice. The value is derived from the clients'
 * operations and the applied entries, so a protocol does not have to declare anything.
 */
export function faultyValueOf(steps: readonly Step[], violation: RunViolation): FaultyValue | null {
  if (violation.kind !== 'safety') return null;
  if (violation.logIndex !== undefined) return replacedEntry(steps, violation.logIndex);
  const accesses = accessesIn(steps);
  const cited = new Set([violation.atUs, ...(violation.evidence ?? []).map(({ atUs }) => atUs)]);
  const reads = accesses.filter(({ effect, end }) => effect === 'reads' && end !== null && cited.has(end.timeUs));
  for (const read of reads.toSorted((a, b) => b.end!.index - a.end!.index)) {
    const others = accesses.filter(({ key, call }) => key === read.key && call.timeUs <= read.end!.timeUs);
    const found = duplicatedIn(read, others) ?? missingFrom(read, others);
    if (found !== null) return found;
  }
  return null;
}

/** Returns the first values that clients have written, and the first commands that nodes have applied. */
export function sampleValuesIn(steps: readonly Step[]): readonly Sought[] {
  const written = accessesIn(steps).filter(({ effect, end }) => effect !== 'reads' && end !== null);
  const commands = steps.flatMap(({ rows }) => rows.flatMap(({ row }) => (row.kind === 'apply' ? [row.command] : [])));
  const applied = [...new Set(commands.filter((command) => typeof command === 'string'))].slice(0, SAMPLES);
  // A short command without a key could match a term or an index.
  const structured = applied.map(parsed).filter((value) => typeof value === 'object' && value !== null);
  return [...written.slice(0, SAMPLES), ...structured.map((value) => ({ key: '', value }))];
}

function replacedEntry(steps: readonly Step[], index: number): FaultyValue | null {
  const rows = steps.flatMap((step) => step.rows.map(({ row }) => row));
  const first = rows.find((row) => row.kind === 'apply' && row.index === index);
  if (typeof first?.command !== 'string') return null;
  const value = parsed(first.command) ?? storedEntry(rows.slice(0, rows.indexOf(first)), first);
  if (value === undefined) return null;
  const summary = `${first.node} applied ${valueInWords(value)} at index ${index} at ${instant(first.timeUs)}.`;
  const name = `entry ${index}`;
  return { key: '', value, name, summary, sinceUs: 0, visibleUs: first.timeUs, acknowledged: null, misread: null };
}

/**
 * Returns the entry that a node last stored at an index. All no-op commands look alike, so a no-op is identified by
 * this entry.
 */
function storedEntry(rows: readonly TraceRow[], { node, index }: TraceRow): unknown {
  const changes = rows.filter((row) => row.node === node).map(changeOf);
  const entry = changes.findLast((change) => change?.variable.match(/\d+/g)?.map(Number).at(-1) === index)?.value;
  return typeof entry === 'object' && entry !== null ? entry : undefined;
}

/** Programs report commands as JSON, but a class may report any text. */
export function parsed(command: string): unknown {
  try {
    return JSON.parse(command);
  } catch {
    return command;
  }
}

function duplicatedIn(read: Access, accesses: readonly Access[]): FaultyValue | null {
  const added = accesses.filter(({ effect }) => effect === 'adds');
  const timesAdded = (value: unknown) => added.filter((each) => each.value === value).length;
  const write = added.find(({ value }) => {
    const times = occurrencesIn(read.value, value);
    return times > 1 && times > timesAdded(value);
  });
  if (write === undefined) return null;
  const visibleUs = write.end?.timeUs ?? read.call.timeUs;
  return { ...describe(write, read, 'returned it more than once', visibleUs), isDuplicated: true };
}

/** Returns a write that a read should have seen, because it was visible before the read and not replaced. */
function missingFrom(read: Access, accesses: readonly Access[]): FaultyValue | null {
  const isCollection = typeof read.value === 'string' || Array.isArray(read.value);
  const writes = accesses.filter(({ effect }) => effect === 'replaces' || (effect === 'adds' && isCollection));
  const isSeenBy = ({ value }: Access, write: Access) => occurrencesIn(value, write.value) > 0;
  const readers = accesses.filter(({ effect, end }) => effect === 'reads' && end !== null);
  const visibleUs = (write: Access) => {
    const reader = readers.find((each) => each.end!.timeUs > write.call.timeUs && isSeenBy(each, write));
    return Math.min(write.end?.timeUs ?? Number.POSITIVE_INFINITY, reader?.end?.timeUs ?? Number.POSITIVE_INFINITY);
  };
  const sources = writes.filter((write) => write.effect === 'replaces' && isSeenBy(read, write));
  const replacedUntilUs = Math.max(-1, ...sources.map(visibleUs));
  // `sources` are the overwrites whose value the read returned. An addition is known to follow the sources if it was
  // invoked after the sources became visible, or if some read returned both the addition and a source.
  const followsSource = (write: Access) =>
    write.call.timeUs > replacedUntilUs ||
    readers.some((each) => isSeenBy(each, write) && sources.some((source) => isSeenBy(each, source)));
  // A client may invoke its next operation at the instant at which the previous one returns.
  const isVisibleBeforeRead = (write: Access) =>
    visibleUs(write) < read.call.timeUs ||
    (write.call.node === read.call.node && visibleUs(write) === read.call.timeUs);
  const missing = writes.filter(
    (write) => !isSeenBy(read, write) && followsSource(write) && isVisibleBeforeRead(write),
  );
  // Prefer the last missing overwrite. That write would explain why earlier values are gone, but nothing explains why
  // its own value is missing.
  const missed = missing.findLast(({ effect }) => effect === 'replaces') ?? missing[0];
  if (missed === undefined) return null;
  const laterEnds = writes
    .flatMap(({ effect, end }) => (effect === 'replaces' && end !== null ? end : []))
    .filter(({ index }) => index > (missed.end?.index ?? 0) && index < read.end!.index);
  const superseded = laterEnds.toSorted((a, b) => a.index - b.index).at(-1);
  return { ...describe(missed, read, 'did not return it', visibleUs(missed)), superseded };
}

function describe({ key, value, call, end }: Access, read: Access, problem: string, visibleUs: number): FaultyValue {
  const operation = (row: TraceRow) => `${row.node}'s ${operationInWords(row)}`;
  const written = end === null ? `began at ${instant(call.timeUs)}` : `succeeded at ${instant(end.timeUs)}`;
  const summary = `${operation(call)} ${written}, but ${operation(read.call)} at ${instant(read.end!.timeUs)} ${problem}.`;
  const name = call.f === 'txn' ? `${valueInWords(value)} in ${valueInWords(key)}` : operationInWords(call);
  return { key, value, name, summary, sinceUs: call.timeUs, visibleUs, acknowledged: end, misread: read.end };
}

/** Returns the accesses of all operations that may have taken effect, in the order of their calls. */
function accessesIn(steps: readonly Step[]): readonly Access[] {
  const operations: { readonly call: TraceRow; outcome?: TraceRow; end?: Step }[] = [];
  const open = new Map<unknown, (typeof operations)[number]>();
  for (const step of steps) {
    for (const { row } of step.rows) {
      const operation = open.get(row.process);
      if (row.kind === 'invoke') open.set(row.process, operations[operations.push({ call: row }) - 1]!);
      else if (operation !== undefined && (row.kind === 'ok' || row.kind === 'fail'))
        Object.assign(operation, { outcome: row, end: step });
      else if (operation !== undefined && row.kind === 'late')
        Object.assign(operation, { outcome: { ...row, kind: row.outcome === 'ok' ? 'ok' : 'fail' }, end: step });
    }
  }
  return operations
    .filter(({ outcome }) => outcome?.kind !== 'fail')
    .flatMap(({ call, outcome, end = null }) =>
      partsOf(call, outcome).flatMap(([f, key, value]) => {
        const effect = EFFECTS[String(f)];
        return effect === undefined ? [] : [{ effect, key: String(key ?? ''), value, call, end }];
      }),
    );
}

/** Returns the name, key and value of an operation, or of each operation in a transaction. */
function partsOf({ f, key, value }: TraceRow, outcome: TraceRow | undefined): readonly (readonly unknown[])[] {
  const parts = outcome?.value ?? value;
  if (f === 'txn') return Array.isArray(parts) ? parts.filter(Array.isArray) : [];
  if (f === 'cas') return Array.isArray(value) ? [[f, key, value[1]]] : [];
  return [[f, key, EFFECTS[String(f)] === 'reads' ? outcome?.value : value]];
}
