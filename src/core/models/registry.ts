import { bank } from './bank.js';
import { counter } from './counter.js';
import { kv } from './kv.js';
import { lock } from './lock.js';
import { log } from './log.js';
import type { Model } from './model.js';
import { queue } from './queue.js';
import { casRegister, register } from './register.js';
import { set } from './set.js';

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
