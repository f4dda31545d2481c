import type { HistoryEvent } from '../../../../src/core/workloads/history.ts';

/** A transaction step: its function, its key, and the value written or read (undefined if unknown). */
type Step = readonly [f: string, key: string, value: unknown];

interface Tried {
  readonly process: number;
  readonly steps: readonly Step[];
  readonly outcome: 'ok' | 'info';
  /** The positions of the call and the response in the history. The latter is Infinity if there is none. */
  readonly call: number;
  readonly end: number;
}

/** The contents of each list or register, by key. */
type State = Readonly<Record<string, readonly unknown[]>>;

/**
 * Tries every serial order and returns true if one explains all reads. If `strict`, it must also respect real time. If
 * `inSessions`, it must respect the order within each process.
 * Failed transactions are excluded, and those with unknown outcomes are optional.
 */
export function isSerializable(history: readonly HistoryEvent[], strict: boolean, inSessions = false): boolean {
  const transactions = triedOf(history);
  const placed = new Set<Tried>();
  const search = (state: State): boolean => {
    const rest = transactions.filter((each) => !placed.has(each));
    if (rest.every(({ outcome }) => outcome === 'info')) return true;
    for (const next of rest) {
      if (strict && rest.some((other) => other !== next && other.outcome === 'ok' && other.end < next.call)) continue;
      if (inSessions && rest.some((other) => precedes(other, next))) continue;
      const after = run(next.steps, state, state);
      if (after === null) continue;
      placed.add(next);
      const found = search({ ...state, ...after });
      placed.delete(next);
      if (found) return true;
    }
    return false;
  };
  return search({});
}

/**
 * Checks snapshot isolation by trying every order of begins and commits. Each transaction reads what was committed when
 * it began, and only one of two overlapping writers of a key commits (Berenson et al. 1995). If `inSessions`, a
 * transaction begins after the earlier ones of its process have committed.
 */
export function isSnapshotIsolated(history: readonly HistoryEvent[], inSessions = false): boolean {
  const transactions = triedOf(history);
  const begun = new Map<Tried, { readonly writes: State; readonly overwritten: Set<string> }>();
  const committed = new Set<Tried>();
  const search = (state: State): boolean => {
    if (transactions.every((each) => committed.has(each) || (each.outcome === 'info' && !begun.has(each)))) return true;
    return transactions.some((each) => {
      if (committed.has(each)) return false;
      return begun.has(each) ? commit(each, state) : begin(each, state);
    });
  };
  const begin = (each: Tried, state: State): boolean => {
    if (inSessions && transactions.some((other) => precedes(other, each) && !committed.has(other))) return false;
    const writes = run(each.steps, state, {});
    if (writes === null) return false;
    begun.set(each, { writes, overwritten: new Set() });
    const found = search(state);
    begun.delete(each);
    return found;
  };
  const commit = (each: Tried, state: State): boolean => {
    const { writes, overwritten } = begun.get(each)!;
    const keys = Object.keys(writes);
    if (keys.some((key) => overwritten.has(key))) return false;
    const others = [...begun.entries()].filter(([other]) => other !== each);
    const before = others.map(([other, { overwritten: keysBefore }]) => [other, new Set(keysBefore)] as const);
    for (const [, other] of others) for (const key of keys) other.overwritten.add(key);
    const mine = begun.get(each)!;
    begun.delete(each);
    committed.add(each);
    const found = search({ ...state, ...writes });
    committed.delete(each);
    begun.set(each, mine);
    for (const [other, keysBefore] of before) {
      const { overwritten: now } = begun.get(other)!;
      now.clear();
      for (const key of keysBefore) now.add(key);
    }
    return found;
  };
  return search({});
}

function precedes(one: Tried, other: Tried): boolean {
  return one.process === other.process && one.outcome === 'ok' && one.call < other.call;
}

/** Runs a transaction and returns the resulting state, or null if its reads do not match. */
function run(steps: readonly Step[], state: State, onto: State): State | null {
  const own: Record<string, readonly unknown[]> = {};
  for (const [f, key, value] of steps) {
    const now = own[key] ?? state[key] ?? [];
    if (f === 'append') own[key] = [...now, value];
    else if (f === 'w') own[key] = [value];
    else if (value !== undefined && JSON.stringify(now) !== JSON.stringify(value)) return null;
  }
  return onto === state ? { ...state, ...own } : own;
}

function triedOf(history: readonly HistoryEvent[]): readonly Tried[] {
  return history.flatMap((event, call): Tried[] => {
    if (event.type !== 'invoke') return [];
    const end = history.findIndex((other, at) => at > call && other.process === event.process);
    const type = end < 0 ? 'info' : history[end]!.type;
    if (type === 'fail') return [];
    const isOk = type === 'ok';
    const value = (isOk ? history[end]!.value : event.value) as readonly Step[];
    const steps = value.map(([f, key, each]): Step => {
      if (f !== 'r') return [f, key, each];
      return [f, key, isOk ? contentOf(each) : undefined];
    });
    return [
      {
        process: event.process,
        steps,
        outcome: isOk ? 'ok' : 'info',
        call,
        end: isOk ? end : Number.POSITIVE_INFINITY,
      },
    ];
  });
}

/** Converts a read result to a list. A register has zero values or one. */
function contentOf(value: unknown): readonly unknown[] {
  return value === null ? [] : Array.isArray(value) ? value : [value];
}
