import type { Reply, Request, Result } from '../../core/models/client.ts';
import type { Model } from '../../core/models/model.ts';
import type { Message } from '../../core/sim/message.ts';
import { ProgramError } from '../shared/errors.ts';
import type { Conventions } from './conventions.ts';
import { KEY_DOES_NOT_EXIST, PRECONDITION_FAILED } from './services/values.ts';
import { type Body, Language } from './words.ts';

/** The last decimal digit of a message ID is the index of the operation in its workload. */
const KINDS = 10;
/**
 * The upper limit on sequence numbers. A power of ten keeps message IDs readable: 3000120 is operation 12 of process 3.
 */
const SEQUENCES = 100_000;

/**
 * Maelstrom's definite error codes (doc/protocol.md), which guarantee that the operation had no effect. Any other code,
 * or none, leaves the outcome unknown.
 */
const DEFINITE: readonly unknown[] = [1, 10, 11, 12, 14, 20, 21, 22, 30];

/**
 * If a program fails after at most this many requests, the error includes a hint about key types. In real time, a
 * program may receive several requests before its failure is noticed.
 */
const FIRST_REQUESTS = 3;

/** The response that each reply was converted from. It is not a field of the reply, because replies are hashed. */
const responses = new WeakMap<Message, Body>();

/**
 * Translates between client operations and Maelstrom messages. The message ID identifies the operation, so any node can
 * reply to it, even after a crash.
 */
export class Requests {
  private readonly language: Language;
  private readonly hasMaelstromClients: boolean;
  private requests = 0;

  /** @param model the model of the workload, or null if there are no clients */
  constructor(model: Model | null, { keys, hasMaelstromClients }: Conventions = {}) {
    this.hasMaelstromClients = hasMaelstromClients === true;
    this.language = new Language(model, keys);
  }

  /** Returns the body of a client's request or of the response to it, or undefined for any other message. */
  originalOf(message: Message): Body | undefined {
    return message.type === 'Request' && !('body' in message)
      ? this.bodyOf(message as Request)
      : responses.get(message);
  }

  bodyOf({ session, sequence, operation }: Request): Body {
    this.requests += 1;
    const kind = this.language.operations.indexOf(operation.f);
    return { ...this.language.requestFor(operation), msg_id: (session * SEQUENCES + sequence) * KINDS + kind };
  }

  /**
   * Converts a program's response into a reply to the client. Returns null if the client should act as if no response
   * had arrived.
   *
   * @throws ProgramError if the response has the wrong type
   */
  replyOf(body: Body, node: string): Reply | null {
    const number = body['in_reply_to'];
    if (!Number.isSafeInteger(number)) return null;
    const operation = Math.floor((number as number) / KINDS);
    const f = this.language.operations[(number as number) % KINDS];
    if (f === undefined) return null;
    const expected = this.language.answerFor(f, null).type;
    if (body.type !== 'error' && body.type !== expected) {
      const type = body.type === undefined ? 'no type' : `the type '${body.type}'`;
      throw new ProgramError(
        `${node} replied to ${this.language.typeOf(f)} with ${type}. Expected ${expected} or error.`,
      );
    }
    const value = body.type === 'error' ? null : this.language.valueOf(f, body);
    const result = body.type === 'error' ? this.resultOf(f, body['code']) : { outcome: 'ok' as const, value };
    if (result === null) return null;
    const session = Math.floor(operation / SEQUENCES);
    const reply: Reply = { type: 'Reply', session, sequence: operation % SEQUENCES, result };
    responses.set(reply, body);
    return reply;
  }

  /** Names a likely cause if a program fails on one of its first requests, or returns null. */
  hintAfterCrash(): string | null {
    if (!this.language.hasStringKeys || this.requests === 0 || this.requests > FIRST_REQUESTS) return null;
    return `Keys are strings such as "x1". If the program expects Maelstrom's integer keys, set 'keys: integers' in 'protocol'.`;
  }

  private resultOf(f: string, code: unknown): Result | null {
    // Codes 20 and 22 describe what a read has seen only in lin-kv. In other workloads, a node may have passed on the
    // error of a service, so the code means only that the operation had no effect. Maelstrom's clients treat updates alike.
    const { namesKeys } = this.language;
    const describesState = this.hasMaelstromClients ? namesKeys && f !== 'write' : namesKeys || f !== 'read';
    if (describesState && f === 'read' && code === KEY_DOES_NOT_EXIST) return { outcome: 'ok', value: null };
    if (describesState && (code === PRECONDITION_FAILED || code === KEY_DOES_NOT_EXIST)) return { outcome: 'fail' };
    if (DEFINITE.includes(code)) return { outcome: 'redirect', hint: null };
    // Maelstrom's clients do not wait for the timeout after an indefinite error.
    return this.hasMaelstromClients ? { outcome: 'unknown' } : null;
  }
}
