import type { Status } from '../../../core/sim/world.ts';
import type { Notation } from '../../../report/counterexample/notation.ts';
import type { Position } from './position.ts';

/** Formats the node states and messages of a hands-on session in the notation that the protocol's picture uses. */
export function inNotation(position: Position, { value }: Notation): Position {
  const fields = (record: unknown) =>
    Object.fromEntries(Object.entries(record as object).map(([name, field]) => [name, value(field)]));
  return {
    ...position,
    nodes: position.nodes.map((node) => ({ ...node, status: node.status && (fields(node.status) as Status) })),
    messages: position.messages.map((message) => ({ ...message, content: fields(message.content) })),
  };
}
