import type { NodeId } from '../../../core/sim/message.ts';
import { Node } from '../../../core/sim/node.ts';
import type { Body, Passed } from '../words.ts';

/** A Maelstrom error code (doc/protocol.md). */
const NOT_SUPPORTED = 10;

/** An external service that programs can call. Services never fail. */
export abstract class Service extends Node<Passed> {
  /** Returns the response, or null if the request type is not supported. */
  protected abstract answer(request: Body, from: NodeId): Body | null;

  override onAnyMessage(from: NodeId, message: Passed): void {
    const { type, msg_id } = message.body;
    const answer = this.answer(message.body, from) ?? errorOf(NOT_SUPPORTED, `there is no request '${type}' here`);
    this.send(from, { type: answer.type, body: { ...answer, in_reply_to: msg_id } });
  }
}

export function errorOf(code: number, text: string): Body {
  return { type: 'error', code, text };
}
