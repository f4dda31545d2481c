import { answered, appendsOf, type ListStep, type Lists } from '../../../core/models/list-append.ts';
import type { Json, Operation } from '../../../core/models/model.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { Partition } from './partition.ts';
import { addRead, type Share, shareOf } from './shares.ts';

/**
 * Assigns lists to participants by the number in their keys. A transaction involves the owners of the lists that it
 * accesses.
 */
export const listPartition: Partition = {
  untouched: [],
  holderOf,
  sharesOf(operation, participants) {
    const steps = stepsOf(operation);
    const shares: Share[] = [];
    for (const [f, key] of steps) if (f === 'r') addRead(shareOf(shares, holderOf(key, participants)), key);
    const appended = appendsOf(steps);
    for (const key in appended) shareOf(shares, holderOf(key, participants)).changes[key] = appended[key]!;
    return shares;
  },
  changed: (held, change) => [...(held as readonly Json[]), ...(change as readonly Json[])],
  isAllowed: () => true,
  answer: (operation, values) => answered(stepsOf(operation), values as Lists),
};

function stepsOf({ value }: Operation): readonly ListStep[] {
  return value as readonly ListStep[];
}

function holderOf(key: string, participants: readonly NodeId[]): NodeId {
  const number = Number(/\d+/.exec(key)?.[0] ?? key.length);
  return participants[number % participants.length]!;
}
