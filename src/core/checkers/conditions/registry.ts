import type { Condition } from './condition.js';
import { constantTotal } from './constant-total.js';
import { counterBounds } from './counter-bounds.js';
import { echoes } from './echoes.js';
import { eventualConvergence } from './eventual-convergence.js';
import { everyElement } from './every-element.js';
import { kafkaOffsets } from './kafka-offsets.js';
import { monotonicReads } from './monotonic-reads.js';
import { monotonicWrites } from './monotonic-writes.js';
import { readYourWrites } from './read-your-writes.js';
import { sequential } from './sequential.js';
import { setFull } from './set-full.js';
import { uniqueIds } from './unique-ids.js';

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
