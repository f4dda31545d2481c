import { DELIVERY, SimulationEvent } from '../events/event.ts';
import type { Message, Microseconds, NodeId } from '../message.ts';
import type { Machine } from '../process/machine.ts';
import type { MessageType } from './message-types.ts';

/** Returns the event at which a message arrives. The caller must queue it. */
export function delivery(
  at: Microseconds,
  from: NodeId,
  to: Machine,
  message: Message,
  type: MessageType,
): SimulationEvent {
  return new SimulationEvent(at, 0, DELIVERY, to.id, from, addressedIncarnation(to), false, message, type, null);
}

/** A message to a node that has not started yet is addressed to the node's first incarnation. */
export function addressedIncarnation(receiver: Machine): number {
  return Math.max(1, receiver.incarnation);
}

/** Supplies the message for a second delivery. */
export interface Duplicator {
  copyForDuplicate(from: NodeId, message: Message): Message;
}

export function allowsDuplicates(sender: Machine): boolean {
  return sender.plan.isNeverDuplicated !== true;
}
