import { isDeepStrictEqual } from 'node:util';
import type { Fault } from './faults.ts';
import type { Row } from './trace.ts';

/** A message that has left its sender, and what happened to it and its copies. */
export interface Message {
  readonly sent: Row;
  readonly deliveries: Row[];
  readonly drops: Row[];
  /** The `message` faults that matched it. */
  readonly faults: Fault[];
}

export function messagesOf(rows: readonly Row[], faults: readonly Fault[]): Message[] {
  const byId = new Map<number, Message>();
  for (const row of rows) {
    if (row.kind === 'send') byId.set(row.event.id, { sent: row, deliveries: [], drops: [], faults: [] });
    if (row.kind === 'deliver') byId.get(row.event.id)!.deliveries.push(row);
    if (row.kind === 'drop') byId.get(row.event.id)!.drops.push(row);
  }
  const messages = [...byId.values()];
  for (const fault of faults.filter(({ verb }) => verb === 'message')) {
    // No two messages of the probe are equal.
    const matched = messages.find(({ sent }) =>
      isDeepStrictEqual(sent.event.message, fault.event.intercepted!.message),
    );
    matched?.faults.push(fault);
  }
  return messages;
}

export function describe({ sent: { event } }: Message): string {
  return `${event.message.type} #${event.id} from ${event.from} to ${event.to}, sent at ${event.timeUs},`;
}
