import type { Request, Result } from '../../../core/models/client.ts';
import type { Json, Model } from '../../../core/models/model.ts';
import {
  applyCommand,
  earlierResult,
  type ReplicatedState,
  readOnlyResult,
} from '../../../core/protocol/state-machine.ts';

/** A versioned value. Versions are ordered by epoch, then by the number that the owner assigned. */
export interface Entry {
  readonly epoch: number;
  readonly number: number;
  readonly value: Json;
  /** The result of each session's latest command on this key, used to deduplicate retries. */
  readonly sessions: readonly Session[];
}

type Session = readonly [session: number, { readonly sequence: number; readonly result: Result }];

export type Entries = Readonly<Record<string, Entry>>;

/** Looks up a key among the object's own properties only, because clients may use keys such as `constructor`. */
export function entryOf(entries: Entries, key: string): Entry | undefined {
  return Object.hasOwn(entries, key) ? entries[key] : undefined;
}

/** Returns the entries that are missing from `known` or are newer than the corresponding entries in `known`. */
export function newerThan(entries: Entries, known: Entries): Entries {
  return Object.fromEntries(Object.entries(entries).filter(([key, entry]) => isNewer(entry, entryOf(known, key))));
}

function isNewer(entry: Entry, than: Entry | undefined): boolean {
  return than === undefined || (entry.epoch - than.epoch || entry.number - than.number) > 0;
}

/** Executes a request and returns its result and the updated entry. */
export function carryOut(
  model: Model,
  before: Entry | undefined,
  request: Request,
  epoch: number,
): { readonly entry: Entry | undefined; readonly result: Result } {
  const { key, f } = request.operation;
  const state: ReplicatedState = {
    objects: new Map(before === undefined ? [] : [[key, before.value]]),
    sessions: new Map(before?.sessions),
  };
  // Give the entry a version of the current epoch even if its value does not change, because a response must not depend
  // on a version from an earlier epoch. An unacknowledged write from an intermediate epoch may survive on one replica,
  // and would replace the earlier version at the next handover.
  const unchanged = before === undefined || before.epoch >= epoch ? before : { ...before, epoch, number: 1 };
  if (model.operations[f]?.readOnly === true)
    return { entry: unchanged, result: readOnlyResult(model, state, request) };
  const earlier = earlierResult(state, request);
  if (earlier !== undefined) return { entry: unchanged, result: earlier };
  const result = applyCommand(model, state, request);
  const value = state.objects.has(key) ? state.objects.get(key)! : model.initial;
  const number = before?.epoch === epoch ? before.number + 1 : 1;
  return { entry: { epoch, number, value, sessions: [...state.sessions] }, result };
}
