import { isDeepStrictEqual } from 'node:util';
import type { Document } from '../../../core/scenario/text/document.ts';
import { Problems } from '../../../core/scenario/text/problem.ts';
import { dataOf, sourceOf } from '../../../core/scenario/text/tree.ts';
import { parseYaml } from '../../../core/scenario/text/yaml.ts';
import { PROGRAM_FIELDS } from '../../../programs/index.ts';

/** A summary of a failing scenario, without its times, targets and values. */
export interface Signature {
  /** The protocol's name, or its path for a protocol file, because two files may use the same protocol name. */
  readonly protocol: string;
  readonly bug: string | null;
  /** The fault types, disturbances and option names, such as `crash, message at send, message loss · snapshotEvery`. */
  readonly needs: string;
  readonly faults: number;
  readonly hasEndlessFault: boolean;
}

const NETWORK = { loss: 'message loss', duplicate: 'message duplication', corrupt: 'message corruption' };

export function signatureOf(text: string): Signature {
  const document = documentOf(text);
  const protocol = protocolOf(document);
  const entries = (Array.isArray(document.faults) ? document.faults : []).map(mapOf);
  const faults = entries.map((fault) => {
    const { at: _at, when, for: _for, ...entry } = fault;
    const [verb = ''] = Object.keys(entry);
    return when === undefined ? verb : `${verb} at ${Object.keys(mapOf(when))[0]}`;
  });
  const naming = namingFieldsOf(protocol);
  const options = Object.keys(protocol)
    .filter((name) => !naming.includes(name))
    .sort();
  const verbs = [...new Set(faults)].sort();
  const listed = (...parts: readonly (readonly string[])[]) =>
    parts.flatMap((part) => (part.length === 0 ? [] : [part.join(', ')])).join(' · ');
  return {
    protocol: JSON.stringify(naming.map((name) => [name, protocol[name]])),
    bug: typeof document.bug === 'string' ? document.bug : null,
    needs: listed([...verbs, ...disturbancesOf(document)], options) || 'no fault',
    faults: faults.length,
    hasEndlessFault: entries.some((fault) => fault.for === 'forever'),
  };
}

/** Returns the fields of `protocol` that identify the protocol rather than set its options. */
function namingFieldsOf(protocol: Document): readonly string[] {
  if (protocol.use !== undefined) return ['use'];
  if (protocol.preset !== undefined) return ['preset'];
  // The further fields of a system configure the product.
  return Object.keys(protocol)
    .filter((name) => protocol.system !== undefined || Object.hasOwn(PROGRAM_FIELDS, name))
    .sort();
}

function disturbancesOf({ network, nemesis, clocks }: Document): readonly string[] {
  const { links } = mapOf(network);
  const { network: degraded, ...random } = mapOf(nemesis);
  const rules = [network, degraded, ...(Array.isArray(links) ? links : [])].map(mapOf);
  // A value may be a range that starts at zero, such as `0..5%`.
  const isNonzero = (value: unknown) => value !== undefined && /[1-9]/.test(JSON.stringify(value));
  const isRandom = typeof nemesis === 'string' || Object.keys(random).length > 0;
  return [
    ...(isRandom ? ['random faults'] : []),
    ...Object.entries(NETWORK).flatMap(([field, name]) => (rules.some((rule) => isNonzero(rule[field])) ? [name] : [])),
    ...(isNonzero(clocks) ? ['inexact clocks'] : []),
  ];
}

/** One bug can be reached through many different faults, so the faults are not compared. */
export function isSameSystem(a: Signature, b: Signature): boolean {
  return a.protocol === b.protocol && a.bug === b.bug;
}

/**
 * Whether a saved scenario has the same protocol settings as a new one. The values of options that a hunt chose at
 * random are ignored.
 *
 * @param subject the user's scenario, from which the new one was derived
 */
export function hasSameSettings(saved: string, found: string, subject: Document): boolean {
  const [before, now, fixed] = [protocolOf(documentOf(saved)), protocolOf(documentOf(found)), protocolOf(subject)];
  const isRandom = (name: string) => name in now && !(name in fixed);
  return Object.keys({ ...before, ...now }).every(
    (name) => isRandom(name) || isDeepStrictEqual(before[name], now[name]),
  );
}

/** Whether a scenario lists all of these safety properties. */
export function checksAll(text: string, properties: readonly string[]): boolean {
  const listed = [mapOf(documentOf(text).expect).always].flat();
  return properties.every((property) => listed.includes(property));
}

function documentOf(text: string): Document {
  const tree = parseYaml(sourceOf('', text, null), new Problems());
  return mapOf(tree === null ? null : dataOf(tree));
}

function protocolOf({ protocol }: Document): Document {
  return typeof protocol === 'string' ? { use: protocol } : mapOf(protocol);
}

function mapOf(value: unknown): Document {
  return typeof value === 'object' && value !== null ? (value as Document) : {};
}
