import type { Request } from '../models/client.ts';
import { GIVEN_SESSIONS } from '../models/given-commands.ts';
import type { EntryLabel, MessageLabel, PicturedMessage } from './picture.ts';

/** Marks state that a node has written, but that a crash would lose. Log entries get a broken outline to match. */
export const NOT_SYNCED = '⬚';
export const NOT_SYNCED_LEGEND = `${NOT_SYNCED} not synced`;

/** Formats a short list as names, such as `n1, n2`, and a longer list as a count, such as `4 nodes`. */
export function listed(names: readonly string[], noun = 'nodes', most = 3): string {
  return names.length > most ? `${names.length} ${noun}` : names.join(', ');
}

/** Describes a client command, such as `write x = 3`. Null stands for a no-op. */
export function describeCommand(command: Pick<Request, 'operation'> | null): string {
  if (command === null) return 'no-op';
  const { f, key, value } = command.operation;
  return [f, key, f === 'write' && '=', value === null || value === undefined ? '' : JSON.stringify(value)]
    .filter(Boolean)
    .join(' ');
}

/** Labels a log entry with the epoch in which it was created. */
export function entryOfEpoch(epoch: number, title: string): EntryLabel {
  return { text: String(epoch), title, colour: epoch };
}

/** Labels a log entry that has no epoch with the initial of its operation. The colour identifies the client session. */
export function entryOfCommand(command: Request | null): EntryLabel {
  if (command === null) return { text: '–', title: 'no-op', colour: 0 };
  // A command of a given state has no client.
  const sender = command.session >= GIVEN_SESSIONS ? '' : ` (session ${command.session}, request ${command.sequence})`;
  const title = `${describeCommand(command)}${sender}`;
  return { text: command.operation.f.slice(0, 1).toUpperCase(), title, colour: command.session + 1 };
}

/** The legend for `entryOfCommand`. */
export const COMMAND_LEGEND = 'letter: operation · colour: client session';

/** Returns a function that colours each message by the epoch in the given field. */
export function colouredBy(field: string): (message: PicturedMessage) => MessageLabel {
  return (message) => {
    const epoch = message[field];
    return typeof epoch === 'number' ? { colour: epoch } : {};
  };
}

/** Labels a reply that grants or refuses a request. */
export function answered(isGranted: boolean): MessageLabel {
  return isGranted ? { answer: 'yes', colour: 'good' } : { answer: 'no', colour: 'bad' };
}
