import { nearest } from '../../base/text/nearest.ts';
import type { Message, Microseconds, NodeId } from '../message.ts';
import { type CustomObservation, type Observation, type Observations, standardKinds } from './observation.ts';

type Pascal<S extends string> = S extends `${infer Head}${'-' | ':'}${infer Tail}`
  ? `${Capitalize<Head>}${Pascal<Tail>}`
  : Capitalize<S>;

/** Why a message did not reach its receiver. */
export type DropReason = 'loss' | 'corrupt' | 'blocked' | 'down' | 'connection-lost' | 'fault';

/** An effect of a fault that no other callback reports. These effects are not part of the trace hash. */
export type FaultEffect =
  | 'torn-write'
  | 'claimed-writes-lost'
  | 'unsent-messages-lost'
  | 'command-started'
  | 'process-killed'
  | 'disk-emptied'
  | 'backup-restored'
  | 'release-installed'
  | 'release-rolled-back'
  | 'sync-slowed'
  | 'sync-stalled'
  | 'io-error'
  | 'work-slowed'
  | 'lie-told'
  | 'clock-jumped'
  | 'clock-drifted'
  | 'inbox-filled'
  | 'message-cut'
  | 'message-delayed'
  | 'message-duplicated'
  | 'message-held-back'
  | 'message-overtaken'
  | 'message-queued';

/** The outcome of an operation, which arrived after the client had given up and reported `info`. */
export interface LateResponse {
  readonly process: number;
  readonly sequence: number;
  /** `fail` is a refusal by the state machine. `rejected` means that the request was not executed. */
  readonly outcome: 'ok' | 'fail' | 'rejected';
  readonly value: unknown;
}

/** A further response to a request for which the client already has an outcome. */
export interface SecondResponse extends LateResponse {
  readonly outcome: 'ok' | 'fail';
}

/**
 * The callbacks for events that the engine reports in addition to observations. These callbacks are on hot paths, so
 * arguments are passed individually rather than in an object.
 */
export interface Feeds {
  // The message type is passed separately because reading `message.type` is a slow, megamorphic lookup.
  /**
   * Called when a message is sent, after the writes that it waited for are durable. This callback also runs for
   * messages that the network later drops.
   */
  onSend(from: NodeId, to: NodeId, message: Message, type?: string): void;
  /** Called just before the receiver handles a message. */
  onDeliver(from: NodeId, to: NodeId, message: Message, type?: string): void;
  onDrop(from: NodeId, to: NodeId, message: Message, reason: DropReason): void;
  /**
   * Called when a fault has an effect.
   * @param original if a Byzantine node is about to send an altered message, the message that it should have sent
   */
  onFaultEffect(effect: FaultEffect, original?: Message): void;
  /**
   * Called just before a timer's handler runs.
   * @param setUs when the timer was last set
   */
  onTimeout(node: NodeId, timer: string, setUs?: Microseconds): void;
  /** Called when a cell is written. The write is not yet durable. */
  onCell(node: NodeId, name: string, value: unknown): void;
  /**
   * Called when an entry is appended to a log at `index`, counted from 1. The log entry is not yet durable. If `forced`
   * is true, later messages are held until the entry is durable.
   */
  onAppend(node: NodeId, name: string, index: number, entry: unknown, forced?: boolean): void;
  /** Called when a log is truncated to its first `length` entries. */
  onTruncate(node: NodeId, name: string, length: number): void;
  /** Called when the entries before `firstKept` are removed from a log. */
  onCompact(node: NodeId, name: string, firstKept: number): void;
  /** Called when a map key is set or deleted. For a deletion, `value` is undefined. */
  onMap(node: NodeId, name: string, key: string | number, value: unknown): void;
  /**
   * Called when a sync completes. `writes` is the number of writes that became durable, and `released` is true if a
   * message was waiting for them. If the disk needs no sync, this callback runs after each handler that wrote to the
   * disk.
   */
  onDurable(node: NodeId, writes: number, released: boolean): void;
  /**
   * Called for a line that an external program wrote to standard error. Such lines are not part of the trace hash.
   * `original` is the line as it was written, before a structured line was made readable.
   */
  onStderr?(node: NodeId, text: string, original?: string): void;
  /** Called for a late response. It is not an observation, so it is not part of the trace hash and triggers no fault. */
  onLate?(client: NodeId, response: LateResponse): void;
  /** @internal Like a late response, a second one is not an observation. */
  onSecondResponse?(client: NodeId, response: SecondResponse): void;
  /** Called for every observation, regardless of its kind. */
  onObservation(node: NodeId, observation: Observation): void;
  /** Called when the run ends. */
  onEnd(): void;
}

type ObservationFeeds = {
  [K in keyof Observations as `on${Pascal<K>}`]: (node: NodeId, observation: Observations[K]) => void;
};

/** The callback type for a custom observation whose fields are unknown. */
export type CustomFeed = (node: NodeId, observation: CustomObservation) => void;

/**
 * Declares the callbacks for custom observations, so that a misspelled name is a compile error. For example, `class
 * OneHolder implements Hears<'lock:granted', { readonly token: number }>` must define `onLockGranted`.
 */
export type Hears<Kind extends CustomObservation['kind'], Content extends object = CustomObservation> = {
  [K in Kind as `on${Pascal<K>}`]: (node: NodeId, observation: Content) => void;
};

/**
 * An observer of a run, such as a property, metric, history or trace. Observations of kind `role` go to `onRole`, and
 * those of kind `lock:granted` go to `onLockGranted`. Unimplemented callbacks have no cost.
 */
export type Listener = Partial<Feeds & ObservationFeeds>;

/** Returns the name of the callback for an observation kind. */
export function listenerMethod(kind: string): string {
  return vocabularyMethods.get(kind) ?? methodNamed(kind);
}

function methodNamed(kind: string): string {
  return `on${kind.replace(/(^|[-:])([a-z0-9])/g, (_, _separator, letter: string) => letter.toUpperCase())}`;
}

const FEEDS: Readonly<Record<keyof Feeds, true>> = {
  onSend: true,
  onDeliver: true,
  onDrop: true,
  onFaultEffect: true,
  onTimeout: true,
  onCell: true,
  onAppend: true,
  onTruncate: true,
  onCompact: true,
  onMap: true,
  onDurable: true,
  onStderr: true,
  onLate: true,
  onSecondResponse: true,
  onObservation: true,
  onEnd: true,
};

/**
 * Returns the method names that would never be called, each with a suggested correction. Only names with one word after
 * `on` are checked, because a longer name could be the callback for a custom observation.
 */
export function unknownCallbacks(
  methods: readonly string[],
): readonly (readonly [method: string, meant: string | null])[] {
  const deaf = customCallbacks(methods).filter((method) => /^on[A-Z][a-z0-9]*$/.test(method));
  return deaf.map((method) => [method, nearest(method, [...STANDARD_CALLBACKS])]);
}

/** Returns the methods that can only be callbacks for custom observations. */
export function customCallbacks(methods: readonly string[]): readonly string[] {
  return methods.filter((method) => !STANDARD_CALLBACKS.has(method));
}

/**
 * The callback names for the standard observations. The names are precomputed, because every run looks up most of them.
 */
const vocabularyMethods: ReadonlyMap<string, string> = new Map(
  Object.keys(standardKinds).map((kind) => [kind, methodNamed(kind)]),
);

const STANDARD_CALLBACKS: ReadonlySet<string> = new Set([...Object.keys(FEEDS), ...vocabularyMethods.values()]);
