import type { Request, Result } from '../models/client.ts';
import { GIVEN_SESSIONS } from '../models/given-commands.ts';
import type { Json, Model } from '../models/model.ts';

/** The result of a session's last command, which is returned again for retries (Ongaro's thesis, section 6.3). */
interface SessionRecord {
  readonly sequence: number;
  readonly result: Result;
}

/** A replica's state: the objects by key, and the sessions that provide exactly-once semantics. */
export interface ReplicatedState {
  readonly objects: Map<string, Json>;
  readonly sessions: Map<number, SessionRecord>;
}

/** The options of a protocol that replicates a state machine. The model comes from the scenario's workload. */
export interface ReplicatedOptions {
  readonly model: Model | null;
}

/** Returns the state of a replica that has applied nothing. */
export function emptyState(): ReplicatedState {
  return { objects: new Map(), sessions: new Map() };
}

/** Serializes a replica state as JSON data for a snapshot. */
export function toJson({ objects, sessions }: ReplicatedState): Json {
  return { objects: [...objects], sessions: [...sessions] as unknown as Json };
}

/** Restores a replica state that was serialized with `toJson`. */
export function fromJson(json: Json): ReplicatedState {
  const { objects, sessions } = json as unknown as {
    readonly objects: readonly [string, Json][];
    readonly sessions: readonly [number, SessionRecord][];
  };
  return { objects: new Map(objects), sessions: new Map(sessions) };
}

/** Returns the stored result of a command that was already applied, or undefined if the command is new. */
export function earlierResult(state: ReplicatedState, { session, sequence }: Request): Result | undefined {
  const record = state.sessions.get(session);
  if (record === undefined || record.sequence < sequence) return undefined;
  // If the client has already issued a later command, it does not matter whether the result of the older command is
  // success or failure.
  return record.sequence === sequence ? record.result : { outcome: 'fail' };
}

/** Applies a new command and stores its result for retries. */
export function applyCommand(model: Model, state: ReplicatedState, request: Request): Result {
  const result = applyOnce(model, state, request);
  state.sessions.set(request.session, { sequence: request.sequence, result });
  return result;
}

/** Executes a read that bypasses the log. The read changes no state, not even the client's session. */
export function readOnlyResult(model: Model, state: ReplicatedState, request: Request): Result {
  return applyOnce(model, state, request);
}

function applyOnce(model: Model, { objects }: ReplicatedState, { operation, session }: Request): Result {
  if (session >= GIVEN_SESSIONS) return { outcome: 'ok', value: null };
  const key = model.perKey ? operation.key : '';
  const known = objects.get(key);
  const before = known === undefined ? model.initial : known;
  const effect = model.apply(before, operation);
  if (!effect.ok) return { outcome: 'fail' };
  if (effect.state !== before) objects.set(key, effect.state);
  return { outcome: 'ok', value: effect.value };
}
