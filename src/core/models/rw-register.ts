import { isArray } from './json.ts';
import { hasWriteStep } from './list-append.ts';
import type { Effect, Json, Model, Operation } from './model.ts';
import { builtIn } from './origin.ts';

/** Registers by key. A missing key holds null. */
type Registers = { readonly [key: string]: Json };

/**
 * Registers that transactions atomically read and write. Histories of this model are checked by the transaction
 * checker.
 */
export const rwRegister: Model<Registers> = builtIn({
  name: 'rw-register',
  about: 'One register per key, initially null. A transaction reads and writes several registers atomically.',
  initial: {},
  operations: {
    txn: {
      about: 'takes a list of ["w", key, value] and ["r", key, null], and returns it with the values read',
      readOnly: false,
    },
  },
  perKey: false,
  mayAbort: true,
  apply,
  writes: hasWriteStep,
});

function apply(state: Registers, { value }: Operation): Effect<Registers> {
  const registers = { ...state };
  const steps = (isArray(value as Json) ? value : []) as readonly (readonly [string, string, Json])[];
  const answered = steps.map(([f, key, written]) => {
    if (f === 'w') registers[key] = written;
    return [f, key, registers[key] ?? null];
  });
  return { state: registers, ok: true, value: answered };
}
