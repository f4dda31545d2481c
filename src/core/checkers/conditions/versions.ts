import { canonicalText, isArray } from '../../models/json.ts';
import type { Json, Model } from '../../models/model.ts';
import type { ClientOperation } from './operations.ts';

/** One value that a register held. */
export interface Version {
  /** The write that created this version, or null for the initial value. */
  readonly writer: ClientOperation | null;
}

/**
 * Maps a read's result to the write that it observed. The mapping is possible only if exactly one operation wrote that
 * value.
 */
export class ReadVersions {
  /**
   * The versions, keyed by the canonical string form of their value. An entry is null if several operations wrote the
   * value.
   */
  private readonly byValue = new Map<string, Version | null>();

  constructor(operations: readonly ClientOperation[], initial: Json) {
    this.byValue.set(canonicalText(initial), { writer: null });
    for (const writer of operations) {
      if (writer.readOnly) continue;
      const text = canonicalText(writtenBy(writer));
      this.byValue.set(text, this.byValue.has(text) ? null : { writer });
    }
  }

  /** Returns the version that has this value, or null if it is unknown or ambiguous. */
  of(value: Json): Version | null {
    return this.byValue.get(canonicalText(value)) ?? null;
  }
}

/** Returns the value that a write, put or compare-and-set operation stores. */
export function writtenBy({ f, asked }: ClientOperation): Json {
  if (f === 'cas') return (asked as readonly Json[])[1]!;
  return f === 'put' ? String(asked) : asked;
}

/**
 * Returns true if a version is older than the given write. A write can be compared only with the initial value and with
 * other writes by the same process. Session guarantees ignore real time, so a store may apply writes by different
 * processes in any order.
 */
export function isOlder({ writer }: Version, than: ClientOperation): boolean {
  return writer === null || (writer.process === than.process && writer.call < than.call);
}

/**
 * How a read reveals earlier writes: it returns either a single version (a register) or everything written so far (a
 * grow-only object).
 */
export type Kind = 'versions' | 'growing';

/**
 * Classifies an object as a register or a grow-only object, based on its writes. Returns null if it is neither, such as
 * a string that is both overwritten and appended to.
 */
export function kindOf(operations: readonly ClientOperation[], model: Model): Kind | null {
  const writers = operations.filter(({ readOnly }) => !readOnly);
  if (writers.every(({ f }) => f === 'write' || f === 'cas' || f === 'put')) return 'versions';
  const { growth } = model;
  if (growth === undefined) return null;
  return writers.every(({ f, key, asked }) => growth.grows({ f, key, value: asked })) ? 'growing' : null;
}

/** Returns a write to a grow-only object that is missing from a read result, or null if all are present. */
export function missingFrom(returned: Json, own: readonly ClientOperation[], model: Model): ClientOperation | null {
  if (typeof returned === 'number') {
    const sum = own.reduce((total, { asked }) => total + ((asked ?? 1) as number), 0);
    return model.name === 'counter' && sum > returned ? own.at(-1)! : null;
  }
  if (typeof returned === 'string') return own.find(({ asked }) => !returned.includes(String(asked))) ?? null;
  if (!isArray(returned)) return own.at(-1)!;
  const held = new Set(returned.map(canonicalText));
  return own.find(({ asked }) => !held.has(canonicalText(asked))) ?? null;
}

/** The models whose reads return the entire state. */
const whole: readonly string[] = ['register', 'cas-register', 'kv', 'set', 'log', 'counter'];

/** Returns the reason why conditions that inspect read results do not apply to a model, or null if they apply. */
export function refuseWithoutReads({ name }: Model): string | null {
  return whole.includes(name) ? null : `it checks read results, and applies only to ${whole.join(', ')}`;
}
