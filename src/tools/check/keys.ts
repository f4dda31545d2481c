import type { History } from '../../core/workloads/history.ts';
import type { Ambiguity } from './ambiguity.ts';

/** If the model is one object, as a counter is, a key may name one of several, or something else such as a request. */
export const AMBIGUOUS_KEYS: Ambiguity = {
  first: 'each key is a separate object',
  second: 'the keys are ignored',
  advice: 'Use --independent, or remove the keys.',
  isSecondWeaker: false,
};

/** Whether every operation has a key, and not all have the same. */
export function hasKeysThroughout(history: History): boolean {
  const keys = new Set<string>();
  for (let index = 0; index < history.length; index++) {
    const { type, key } = history.at(index)!;
    if (type === 'invoke') keys.add(key);
  }
  return keys.size > 1 && !keys.has('');
}
