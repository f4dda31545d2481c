import { equalJson, isRecord } from './json.ts';
import type { Effect, Json, Model, Operation } from './model.ts';
import { builtIn } from './origin.ts';

/**
 * The state of a lock. `owner` is valid only while the lock is held. `token` counts acquisitions and is the latest
 * fencing token.
 */
export type LockState = { readonly held: boolean; readonly owner: Json; readonly token: number };

/**
 * One non-reentrant lock per key, with fencing tokens (called sequencers in Burrows 2006). The value of `acquire` and
 * `release` identifies the client. `acquire` fails if the lock is held, and `release` fails unless the caller owns it.
 * `acquire` returns `{ token }`, which increases by one each time. If a history omits tokens, they are not checked.
 */
export const lock: Model<LockState> = builtIn({
  name: 'lock',
  about:
    'One lock per key, initially free, with fencing tokens. The value of acquire and release identifies the client.',
  initial: { held: false, owner: null, token: 0 },
  operations: {
    acquire: {
      about: 'acquires the lock and returns { token }; fails if the lock is held',
      readOnly: false,
      alsoCalled: ['lock'],
    },
    release: { about: 'releases the lock; fails unless this client holds it', readOnly: false, alsoCalled: ['unlock'] },
  },
  perKey: true,
  valuesNameClients: true,
  apply,
  observed(f, value) {
    return f === 'acquire' && isRecord(value) && typeof value.token === 'number' ? { token: value.token } : undefined;
  },
});

function apply(state: LockState, operation: Operation): Effect<LockState> {
  const client = (operation.value ?? null) as Json;
  if (operation.f === 'acquire') {
    if (state.held) return { state, ok: false, value: null };
    const token = state.token + 1;
    return { state: { held: true, owner: client, token }, ok: true, value: { token } };
  }
  if (!state.held || !equalJson(state.owner, client)) return { state, ok: false, value: null };
  return { state: { held: false, owner: null, token: state.token }, ok: true, value: null };
}
