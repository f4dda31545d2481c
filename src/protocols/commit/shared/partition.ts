import type { Json, Model, Operation } from '../../../core/models/model.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import { bankPartition } from './bank-partition.ts';
import { listPartition } from './list-partition.ts';
import type { Share } from './shares.ts';

/** The value of each account. */
export type Held = Readonly<Record<string, Json>>;

/**
 * Defines how data is partitioned among participants and how transactions operate on it. An account is the unit of
 * locking: either a bank account or a list. `opening` is the initial data.
 */
export interface Partition {
  /** The value of an account that has never been written. */
  readonly untouched: Json;
  holderOf(account: string, participants: readonly NodeId[], opening: Held): NodeId;
  /** Splits an operation into one subtransaction per participant. Returns null if the operation is invalid. */
  sharesOf(operation: Operation, participants: readonly NodeId[], opening: Held): readonly Share[] | null;
  changed(held: Json, change: Json): Json;
  /** Returns true if this is a valid value for an account. */
  isAllowed(held: Json): boolean;
  /** Builds the client's response from the values that were read. Returns null if the operation reads nothing. */
  answer(operation: Operation, values: Held, opening: Held): Json;
}

/** Returns the partitioning for the workload's data model. The default is the bank partitioning. */
export function partitionOf(model: Model | null): Partition {
  return model?.name === 'list-append' ? listPartition : bankPartition;
}

/** Returns the initial data, which is empty if there is no workload. */
export function openingOf(model: Model | null): Held {
  return (model?.initial ?? {}) as Held;
}
