import type { Result } from '../../../core/models/client.ts';
import type { Operation } from '../../../core/models/model.ts';
import type { Observation } from '../../../core/sim/listening/observation.ts';

// biome-ignore lint/suspicious/noExplicitAny: programs without type arguments must accept any message and option
type Any = any;
type Handler = (body: Any) => unknown;
type Body<Signature extends Handler> = Parameters<Signature>[0];
type Awaitable<Value> = Value | PromiseLike<Value>;
/**
 * An instance of a global class. This indirection lets the declarations compile in projects that have neither DOM nor
 * Node types.
 */
type Global<Name extends string> =
  typeof globalThis extends Record<Name, { prototype: infer Instance }> ? Instance : Any;

/** The response to a client's operation. A redirect names the node that the client should try next. */
export type AsyncResult =
  Exclude<Result, { readonly outcome: 'redirect' }> | { readonly outcome: 'redirect'; readonly hint: string | null };

/** Options of `AsyncNode.call`. */
export interface CallOptions {
  /** The response timeout in milliseconds. Default: 1000. */
  readonly timeout?: number;
  readonly signal?: Global<'AbortSignal'>;
}

/**
 * The argument of an async program's default export.
 *
 * @typeParam Api maps each message type to its handler's signature, such as `{ Read(key: string): number }`
 */
export interface AsyncNode<Api extends Record<keyof Api, Handler> = Record<string, (body: Any) => Any>, Options = Any> {
  /** The node's name, which is also its host name. */
  readonly name: string;
  /** All servers, including this one. */
  readonly nodes: readonly string[];
  readonly peers: readonly string[];
  /**
   * The protocol options. Durations are in milliseconds. A duration range is passed as a function that returns a random
   * value from the range.
   */
  readonly options: Options;
  nodesOf(role: string): readonly string[];

  /** Sets the handler of a message type. A message without a handler is dropped. */
  handle<Type extends keyof Api & string>(
    type: Type,
    handler: (body: Body<Api[Type]>, from: string) => Awaitable<ReturnType<Api[Type]>>,
  ): void;
  /**
   * Sends a message, which the network may lose, duplicate or reorder. The message is sent without waiting for pending
   * disk writes.
   */
  send<Type extends keyof Api & string>(to: string, type: Type, body: Body<Api[Type]>): void;
  /** Sends a message once and returns the handler's result. Rejects with a TimeoutError if no response arrives. */
  call<Type extends keyof Api & string>(
    to: string,
    type: Type,
    body: Body<Api[Type]>,
    options?: CallOptions,
  ): Promise<ReturnType<Api[Type]>>;
  /** Handles the operations of the scenario's clients. A retry has the same `id`. */
  serve(handler: (operation: Operation, id: string) => Awaitable<AsyncResult>): void;
  /** Handles `fetch('http://NAME/…')` on every port. */
  http(handler: (request: Global<'Request'>) => Awaitable<Global<'Response'>>): void;

  /** The node's disk. A write is visible immediately, and becomes durable when its promise resolves. */
  readonly disk: {
    get<Value>(key: string): Value | undefined;
    keys(): string[];
    set(key: string, value: unknown): Promise<void>;
    delete(key: string): Promise<void>;
  };

  /** Announces the node's role. Fault targets, properties and metrics depend on the announced roles. */
  becomes(role: string, epoch?: number): void;
  /** Records that a coverage point was reached. */
  mark(name: string): void;
  observe(observation: Observation): void;
  /** Returns the node's state for failure reports and properties. This function must have no side effects. */
  status?: () => object;
  /** 1 when the node first starts, and one more after each restart. */
  readonly incarnation: number;
  /** Reports that the node has applied the log entry at this index, for `state-machine-safety`. The command is JSON data. */
  applied(index: number, command: unknown): void;
  /** Reports an observation in the format of the events file, such as `{ observe: 'restore', index: 7 }`. */
  report(record: { readonly observe: string; readonly [field: string]: unknown }): void;
}
