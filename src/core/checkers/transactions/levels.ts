/**
 * The supported isolation levels, from weakest to strongest: Adya's PL-1, PL-2, PL-2.99, PL-SI, PL-3, and PL-3 with
 * real-time order (Adya 1999, chapters 3 and 4; Herlihy & Wing 1990, section 3). Repeatable read and snapshot isolation
 * are incomparable in general. Without predicate reads, however, any violation of snapshot isolation also violates
 * repeatable read.
 */
export const levels = [
  'read-uncommitted',
  'read-committed',
  'repeatable-read',
  'snapshot-isolation',
  'serializable',
  'strict-serializable',
] as const;

export type Level = (typeof levels)[number];

/**
 * The isolation levels that respect each process's transaction order but not real time (Daudjee & Salem 2004 and 2006).
 * These levels are checked only on request and are not ranked against the other levels.
 */
export const sessionLevels = ['strong-session-snapshot-isolation', 'strong-session-serializable'] as const;

export type SessionLevel = (typeof sessionLevels)[number];

const all: readonly Level[] = levels;
const aboveUncommitted = all.slice(1);
const aboveCommitted = all.slice(2);
const withoutSkew: readonly Level[] = ['repeatable-read', 'serializable', 'strict-serializable'];
const inTime: readonly Level[] = ['strict-serializable'];

/** The description of an anomaly and the levels that forbid it. */
export interface AnomalyDefinition {
  readonly about: string;
  readonly refutes: readonly Level[];
}

/** The base anomalies by name. The `-process` and `-realtime` variants of cycles and orders are derived from these. */
const definitions = {
  'garbage-read': { about: 'a read returned a value that was never written', refutes: all },
  'duplicate-read': { about: 'a read returned a list that contains the same element twice', refutes: all },
  G0: { about: 'write cycle: transactions overwrote each other in both directions', refutes: all },
  G1a: { about: 'aborted read: a read saw a write of a failed transaction', refutes: aboveUncommitted },
  G1b: {
    about: 'intermediate read: a read saw a write that the writing transaction later overwrote',
    refutes: aboveUncommitted,
  },
  G1c: { about: 'circular information flow: a cycle of writes and reads', refutes: aboveUncommitted },
  'incompatible-order': {
    about: 'reads of one list disagree about the order of its elements',
    refutes: aboveUncommitted,
  },
  internal: {
    about:
      "a read contradicts the same transaction's earlier reads or writes; every level requires a transaction to see its own writes",
    refutes: aboveCommitted,
  },
  'lost-update': { about: 'two transactions read the same version and both overwrote it', refutes: aboveCommitted },
  'G-single': { about: 'read skew: a cycle with exactly one anti-dependency', refutes: aboveCommitted },
  'G-nonadjacent': {
    about: 'a cycle with several anti-dependencies, none of which are adjacent',
    refutes: aboveCommitted,
  },
  'G2-item': { about: 'write skew: a cycle with adjacent anti-dependencies', refutes: withoutSkew },
  'no-snapshot-order': {
    about: 'no order of snapshots and commits explains the reads and writes',
    refutes: aboveCommitted,
  },
  'no-serial-order': { about: 'no serial order explains the reads', refutes: withoutSkew },
} as const satisfies Readonly<Record<string, AnomalyDefinition>>;

/** The names of the anomalies, excluding variants. */
export const anomalies = Object.keys(definitions) as readonly (keyof typeof definitions)[];

export type CycleName = 'G0' | 'G1c' | 'G-single' | 'G-nonadjacent' | 'G2-item';
export type OrderName = 'no-snapshot-order' | 'no-serial-order';
export type Variant = '' | '-process' | '-realtime';
export type AnomalyName = keyof typeof definitions | `${CycleName | OrderName}${Variant}`;

const variants = {
  '-process': "when each process's transaction order is included",
  '-realtime': 'when the real-time order of non-overlapping transactions is included',
} as const;

/** Returns an anomaly's description and the levels that forbid it. */
export function anomalyNamed(name: AnomalyName): AnomalyDefinition {
  for (const [variant, addition] of Object.entries(variants)) {
    if (!name.endsWith(variant)) continue;
    const { about } = definitions[name.slice(0, -variant.length) as keyof typeof definitions];
    return { about: `${about}, ${addition}`, refutes: inTime };
  }
  return definitions[name as keyof typeof definitions];
}

/** Returns true if an anomaly violates a level. */
export function refutes(
  { name, refutes: refuted }: { readonly name: AnomalyName; readonly refutes: readonly Level[] },
  level: Level | SessionLevel,
): boolean {
  if (level !== 'strong-session-snapshot-isolation' && level !== 'strong-session-serializable')
    return refuted.includes(level);
  const plain = level === 'strong-session-serializable' ? 'serializable' : 'snapshot-isolation';
  if (!name.endsWith('-process')) return refuted.includes(plain);
  const base = name.slice(0, -'-process'.length) as keyof typeof definitions;
  return (definitions[base].refutes as readonly Level[]).includes(plain);
}

/** Returns the strongest isolation level that is not violated, or null if every level is violated. */
export function strongestOf(refuted: ReadonlySet<Level>): Level | null {
  return levels.findLast((level) => !refuted.has(level)) ?? null;
}
