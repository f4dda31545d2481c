import type { Condition } from './condition.ts';
import { constantTotal } from './constant-total.ts';
import { counterBounds } from './counter-bounds.ts';
import { echoes } from './echoes.ts';
import { eventualConvergence } from './eventual-convergence.ts';
import { everyElement } from './every-element.ts';
import { kafkaOffsets } from './kafka-offsets.ts';
import { monotonicReads } from './monotonic-reads.ts';
import { monotonicWrites } from './monotonic-writes.ts';
import { readYourWrites } from './read-your-writes.ts';
import { sequential } from './sequential.ts';
import { setFull } from './set-full.ts';
import { uniqueIds } from './unique-ids.ts';

/** The conditions other than linearizability, from strongest to weakest. */
export const conditions: readonly Condition[] = [
  sequential,
  readYourWrites,
  monotonicReads,
  monotonicWrites,
  eventualConvergence,
  counterBounds,
  setFull,
  everyElement,
  constantTotal,
  uniqueIds,
  echoes,
  kafkaOffsets,
];

/** The conditions that have a model of their own, which no other condition can check. */
export const dedicatedConditions = conditions.flatMap(({ model, name }) => (model ? [{ model, condition: name }] : []));
