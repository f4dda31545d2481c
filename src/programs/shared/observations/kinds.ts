// What a program can report. This table validates the events file, log patterns and drivers, and generates the reference.
import type { Json } from '../../../core/models/model.ts';

/** A list stands for a choice among its words. */
export type FieldType =
  'count' | 'slot' | 'name' | 'value' | 'node' | 'nodes' | 'candidate' | 'ballot' | readonly string[];

export interface KindDefinition {
  /** Completes the sentence "Report it when the node …". */
  readonly when: string;
  /** The type of each required field, and an example without spaces, at which a report would wrap the line. */
  readonly required: Readonly<Record<string, readonly [FieldType, Json]>>;
  readonly optional: Readonly<Record<string, FieldType>>;
}

const group = 'name';
const transaction = ['name', 't7'] as const;
const ballot = ['ballot', 3] as const;
const value = ['value', 'x'] as const;

export const KINDS = {
  role: {
    when: 'becomes `leader`, `candidate` or `follower`',
    required: { role: ['name', 'leader'] },
    optional: { epoch: 'count', group },
  },
  vote: {
    when: 'has stored its vote',
    required: { epoch: ['count', 3], candidate: ['candidate', 'n2'] },
    optional: { group },
  },
  apply: {
    when: 'applies a log entry',
    required: { index: ['count', 7], command: ['value', 'x=3'] },
    optional: { group },
  },
  restore: {
    when: 'installs a snapshot, or starts with stored state',
    required: { index: ['count', 7] },
    optional: { group },
  },
  'paxos:propose': { when: 'wants a value to be chosen', required: { value }, optional: { group } },
  'paxos:promise': { when: 'has stored a promise', required: { ballot }, optional: { slot: 'slot', group } },
  'paxos:vote': {
    when: 'has stored an accepted value',
    required: { ballot, value },
    optional: { slot: 'slot', quorum: 'count', group },
  },
  'paxos:learn': { when: 'learns the chosen value', required: { value }, optional: { slot: 'slot', group } },
  'transaction:begun': {
    when: 'starts to coordinate a transaction',
    required: { transaction, participants: ['nodes', ['n2', 'n3']] },
    optional: {},
  },
  'transaction:voted': {
    when: 'has stored its `yes`, or votes `no` or `read-only`',
    required: { transaction, vote: [['yes', 'no', 'read-only'], 'yes'] },
    optional: {},
  },
  'transaction:decided': {
    when: 'has stored its own `commit` or `abort`, or adopts one that it receives',
    required: { transaction, outcome: [['commit', 'abort'], 'commit'] },
    optional: { cause: 'name' },
  },
  suspect: { when: 'considers a peer failed', required: { suspect: ['node', 'n2'] }, optional: {} },
  trust: { when: 'considers a peer alive', required: { trusted: ['node', 'n2'] }, optional: {} },
  mark: { when: 'reaches a coverage point', required: { name: ['name', 'compacted'] }, optional: {} },
} as const satisfies Record<string, KindDefinition>;

export type Kind = keyof typeof KINDS;

/** The kinds that a check needs. Of a nested list, any one suffices. */
export type Needs = readonly (Kind | readonly Kind[])[];

export const KIND_NAMES = Object.keys(KINDS) as readonly Kind[];

/** A role in a group has its own kind, because faults and metrics know only one role per node. */
export const GROUP_ROLE = 'group:role';

/** The observation of a snapshot, which shares its name with a fault. */
export const SNAPSHOT: Kind = 'restore';

export function isKind(name: unknown): name is Kind {
  return KIND_NAMES.includes(name as Kind);
}

/** Whether this table has validated an observation. With `node.observe`, a program may give any kind a meaning of its own. */
export function isReported(observation: object): boolean {
  return 'isReported' in observation;
}

export function fieldsOf(kind: Kind): ReadonlyMap<string, FieldType> {
  const { required, optional }: KindDefinition = KINDS[kind];
  const types = Object.entries(required).map(([name, [type]]) => [name, type] as const);
  return new Map([...types, ...Object.entries(optional)]);
}

/** Returns a line of the events file. */
export function exampleOf(kind: Kind): string {
  const { required, optional }: KindDefinition = KINDS[kind];
  const fields = Object.entries(required).map(([name, [, example]]) => [name, example]);
  // Without its epoch, a role gives no safety check.
  return JSON.stringify({ observe: kind, ...Object.fromEntries(fields), ...('epoch' in optional && { epoch: 3 }) });
}

/** Tells the user how to report the kinds that a check needs. */
export function howToReport(needs: Needs): string {
  const kinds = needs.map((need) => [need].flat()[0]!);
  const lines = `${kinds.length === 1 ? 'a line' : 'lines'} such as ${kinds.map(exampleOf).join(' and ')}`;
  return `it needs ${lines} in the events file, or the same from 'logs' or node.report (see docs/reference/events.md)`;
}

/** Returns what is wrong with the names of a record's fields, or null. */
export function problemWithFields(kind: Kind, given: readonly string[]): string | null {
  const known = [...fieldsOf(kind).keys()];
  const unknown = given.find((name) => !known.includes(name));
  if (unknown !== undefined) return `'${kind}' has no field '${unknown}'; its fields are ${known.join(', ')}`;
  const missing = Object.keys(KINDS[kind].required).find((name) => !given.includes(name));
  return missing === undefined ? null : `'${kind}' needs the field '${missing}'`;
}

/** The observations that metrics need, by a part of their names. */
const METRIC_NEEDS: readonly (readonly [RegExp, Needs])[] = [
  [/^(failover|leader)/, ['role']],
  [/detection|^mistake|^query-accuracy/, ['suspect']],
  [/decision-time$|^duel-time|^ballots-to-decide/, ['paxos:promise', 'paxos:learn']],
  [/^catch-up/, ['apply']],
  [/^in-doubt/, ['transaction:voted', 'transaction:decided']],
];

/** Returns null if the metric does not depend on a program's observations. */
export function linesForMetric(metric: string): string | null {
  const needs = METRIC_NEEDS.find(([names]) => names.test(metric))?.[1];
  return needs === undefined ? null : howToReport(needs);
}
