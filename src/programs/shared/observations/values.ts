// Reads the fields of an observation. A log has only text, so every type also has a form as a string.
import { stringifyExact, withPlainIntegers } from '../../../core/models/exact-json.ts';
import { canonicalText, isRecord } from '../../../core/models/json.ts';
import type { Json } from '../../../core/models/model.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { Ballot } from '../../../protocols/consensus/shared/ballot.ts';
import { addressOf } from '../../os/net/names.ts';
import type { FieldType } from './kinds.ts';

interface ValueReader {
  readonly expected: string;
  /** Returns undefined if the value does not have this type. */
  read(value: Json, servers: readonly string[]): unknown;
}

const READERS: Readonly<Record<Extract<FieldType, string>, ValueReader>> = {
  count: { expected: 'a whole number', read: countIn },
  slot: { expected: "a whole number. To check instances that have other IDs, report the ID as 'group'", read: countIn },
  name: { expected: 'a name or a number', read: nameIn },
  value: { expected: 'JSON data', read: valueIn },
  node: { expected: "a node's name or address", read: nodeIn },
  nodes: { expected: "a list of nodes' names or addresses", read: nodesIn },
  // Votes are only compared with each other, so a library's own IDs will do.
  candidate: { expected: 'a name or a number', read: (value, servers) => nodeIn(value, servers) ?? nameIn(value) },
  ballot: { expected: 'a whole number, or a round and a proposer such as [3, "n2"]', read: ballotIn },
};

export function readerOf(type: FieldType): ValueReader {
  if (typeof type === 'string') return READERS[type];
  return {
    expected: `one of ${type.join(', ')}`,
    read: (value) => type.find((word) => word === nameIn(value)?.toLowerCase()),
  };
}

function countIn(value: Json): number | undefined {
  const number = typeof value === 'string' && /^\d+$/.test(value) ? Number(value) : value;
  return Number.isSafeInteger(number) && (number as number) >= 0 ? (number as number) : undefined;
}

function nameIn(value: Json): string | undefined {
  if (typeof value === 'string') return value === '' ? undefined : value;
  const text = stringifyExact(value);
  return /^-?\d+$/.test(text) ? text : undefined;
}

/** A log pattern gives the digits of a number that the events file gives as a number. */
function valueIn(value: Json): string {
  const name = nameIn(value);
  return name !== undefined && /^-?\d+$/.test(name) ? name : withPlainIntegers(canonicalText(value));
}

/** A number is no node, because libraries differ in whether they count from 0 or from 1. */
function nodeIn(value: Json, servers: readonly string[]): NodeId | undefined {
  if (typeof value !== 'string') return undefined;
  const host = value.replace(/^\w+:\/\/|:\d+$/g, '');
  const node = servers.findIndex((name, id) => name === host || addressOf(id) === host);
  return node < 0 ? undefined : (node as NodeId);
}

function nodesIn(value: Json, servers: readonly string[]): readonly unknown[] | undefined {
  const nodes = partsOf(value, /[\s,]+/).map((part) => nodeIn(part, servers));
  return nodes.includes(undefined) ? undefined : nodes;
}

function ballotIn(value: Json, servers: readonly string[]): Ballot | undefined {
  const parts = isRecord(value) ? [value.round ?? null, value.node ?? null] : partsOf(value, /[\s,.:]+/);
  const [first = null, proposer = 0] = parts;
  const round = countIn(first);
  const node = countIn(proposer) ?? nodeIn(proposer, servers);
  if (round === undefined || node === undefined || parts.length > 2) return undefined;
  return { round, node: node as NodeId, name: parts.length === 1 ? String(round) : `(${round}, ${proposer})` };
}

function partsOf(value: Json, separator: RegExp): readonly Json[] {
  if (typeof value === 'string') return value.trim().split(separator);
  return Array.isArray(value) ? value : [value];
}
