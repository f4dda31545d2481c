import { bank } from './bank.ts';
import { counter } from './counter.ts';
import { kv } from './kv.ts';
import { lock } from './lock.ts';
import { log } from './log.ts';
import type { Model } from './model.ts';
import { queue } from './queue.ts';
import { casRegister, register } from './register.ts';
import { set } from './set.ts';

/** All sequential models, in display order. */
export const models: readonly Model[] = [register, casRegister, kv, counter, log, lock, set, queue, bank].map(erased);

/** Returns the model with this name, or undefined if there is none. */
export function modelNamed(name: string): Model | undefined {
  return models.find((model) => model.name === name);
}

/** Erases a model's state type. This is safe because a model only receives states that it created. */
export function erased(model: unknown): Model {
  return model as Model;
}
