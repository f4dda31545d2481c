import { hashName } from '../hash.ts';
import type { Message, Microseconds, NodeId } from '../message.ts';
import { NameTable } from '../name-table.ts';
import {
  type DropReason,
  type FaultEffect,
  type Feeds,
  type LateResponse,
  type Listener,
  listenerMethod,
  type SecondResponse,
} from './listener.ts';
import { ListenerIndex } from './listener-index.ts';
import { isObservationKind, type Observation } from './observation.ts';

/** A listener and its cached callback. */
interface Subscriber {
  readonly listener: Listener;
  readonly callback: (this: Listener, node: NodeId, observation: Observation) => void;
}

/** The subscribers to one kind of observation. */
class ObservationKind {
  readonly name: string;
  /** The value that represents this kind in the trace hash. */
  readonly hash: number;
  readonly callback: string;
  count = 0;
  private readonly subscribers: readonly Subscriber[];

  constructor(name: string, listenerIndex: ListenerIndex) {
    if (!isObservationKind(name)) throw new Error(unknownKind(name));
    this.name = name;
    this.hash = hashName(name);
    const method = listenerMethod(name);
    this.callback = method;
    this.subscribers = listenerIndex
      .implementers(method)
      .map((listener) => ({ listener, callback: listener[method]! }));
  }

  report(node: NodeId, observation: Observation): void {
    const { subscribers } = this;
    this.count += 1;
    for (let index = 0; index < subscribers.length; index += 1) {
      const { listener, callback } = subscribers[index]!;
      callback.call(listener, node, observation);
    }
  }
}

/**
 * Dispatches each event only to the listeners that implement its callback, so an event type without listeners costs
 * only a length check. Several of the dispatch loops run on every event. The loops use indexes because a `for … of`
 * iterator costs more than the loop body (see bench/README.md).
 */
export class FeedTable implements Feeds {
  private readonly send: readonly Required<Pick<Listener, 'onSend'>>[];
  private readonly deliver: readonly Required<Pick<Listener, 'onDeliver'>>[];
  private readonly drop: readonly Required<Pick<Listener, 'onDrop'>>[];
  private readonly faultEffect: readonly Required<Pick<Listener, 'onFaultEffect'>>[];
  private readonly timeout: readonly Required<Pick<Listener, 'onTimeout'>>[];
  private readonly cell: readonly Required<Pick<Listener, 'onCell'>>[];
  private readonly append: readonly Required<Pick<Listener, 'onAppend'>>[];
  private readonly truncate: readonly Required<Pick<Listener, 'onTruncate'>>[];
  private readonly compact: readonly Required<Pick<Listener, 'onCompact'>>[];
  private readonly map: readonly Required<Pick<Listener, 'onMap'>>[];
  private readonly durable: readonly Required<Pick<Listener, 'onDurable'>>[];
  private readonly stderr: readonly Required<Pick<Listener, 'onStderr'>>[];
  private readonly observation: readonly Required<Pick<Listener, 'onObservation'>>[];
  private readonly end: readonly Required<Pick<Listener, 'onEnd'>>[];
  private readonly listenerIndex: ListenerIndex;
  private readonly counts = {
    onDeliver: 0,
    onDrop: 0,
    onFaultEffect: 0,
    onTimeout: 0,
    onCell: 0,
    onAppend: 0,
    onTruncate: 0,
    onCompact: 0,
    onMap: 0,
    onDurable: 0,
    onStderr: 0,
    onLate: 0,
    onSecondResponse: 0,
  };
  private readonly kinds = new NameTable((name) => new ObservationKind(name, this.listenerIndex));

  constructor(listeners: readonly Listener[]) {
    const listenerIndex = new ListenerIndex(listeners);
    this.listenerIndex = listenerIndex;
    this.send = listenerIndex.implementers('onSend');
    this.deliver = listenerIndex.implementers('onDeliver');
    this.drop = listenerIndex.implementers('onDrop');
    this.faultEffect = listenerIndex.implementers('onFaultEffect');
    this.timeout = listenerIndex.implementers('onTimeout');
    this.cell = listenerIndex.implementers('onCell');
    this.append = listenerIndex.implementers('onAppend');
    this.truncate = listenerIndex.implementers('onTruncate');
    this.compact = listenerIndex.implementers('onCompact');
    this.map = listenerIndex.implementers('onMap');
    this.durable = listenerIndex.implementers('onDurable');
    this.stderr = listenerIndex.implementers('onStderr');
    this.observation = listenerIndex.implementers('onObservation');
    this.end = listenerIndex.implementers('onEnd');
  }

  get hasWriteListeners(): boolean {
    return [this.cell, this.append, this.truncate, this.compact, this.map].some((feed) => feed.length > 0);
  }

  onSend(from: NodeId, to: NodeId, message: Message, type: string): void {
    const { send } = this;
    for (let index = 0; index < send.length; index += 1) send[index]!.onSend(from, to, message, type);
  }

  onDeliver(from: NodeId, to: NodeId, message: Message, type: string): void {
    this.counts.onDeliver += 1;
    const { deliver } = this;
    for (let index = 0; index < deliver.length; index += 1) deliver[index]!.onDeliver(from, to, message, type);
  }

  onDrop(from: NodeId, to: NodeId, message: Message, reason: DropReason): void {
    this.counts.onDrop += 1;
    const { drop } = this;
    for (let index = 0; index < drop.length; index += 1) drop[index]!.onDrop(from, to, message, reason);
  }

  onFaultEffect(effect: FaultEffect, original?: Message): void {
    this.counts.onFaultEffect += 1;
    const { faultEffect } = this;
    for (let index = 0; index < faultEffect.length; index += 1) faultEffect[index]!.onFaultEffect(effect, original);
  }

  onTimeout(node: NodeId, timer: string, setUs?: Microseconds): void {
    this.counts.onTimeout += 1;
    const { timeout } = this;
    for (let index = 0; index < timeout.length; index += 1) timeout[index]!.onTimeout(node, timer, setUs);
  }

  onCell(node: NodeId, name: string, value: unknown): void {
    this.counts.onCell += 1;
    const { cell } = this;
    for (let index = 0; index < cell.length; index += 1) cell[index]!.onCell(node, name, value);
  }

  onAppend(node: NodeId, name: string, index: number, entry: unknown, forced: boolean): void {
    this.counts.onAppend += 1;
    const { append } = this;
    for (let at = 0; at < append.length; at += 1) append[at]!.onAppend(node, name, index, entry, forced);
  }

  onTruncate(node: NodeId, name: string, length: number): void {
    this.counts.onTruncate += 1;
    const { truncate } = this;
    for (let index = 0; index < truncate.length; index += 1) truncate[index]!.onTruncate(node, name, length);
  }

  onCompact(node: NodeId, name: string, firstKept: number): void {
    this.counts.onCompact += 1;
    const { compact } = this;
    for (let index = 0; index < compact.length; index += 1) compact[index]!.onCompact(node, name, firstKept);
  }

  onMap(node: NodeId, name: string, key: string | number, value: unknown): void {
    this.counts.onMap += 1;
    const { map } = this;
    for (let index = 0; index < map.length; index += 1) map[index]!.onMap(node, name, key, value);
  }

  onDurable(node: NodeId, writes: number, released: boolean): void {
    this.counts.onDurable += 1;
    const { durable } = this;
    for (let index = 0; index < durable.length; index += 1) durable[index]!.onDurable(node, writes, released);
  }

  get readsStderr(): boolean {
    return this.stderr.length > 0;
  }

  onStderr(node: NodeId, text: string, original: string): void {
    this.counts.onStderr += 1;
    for (const listener of this.stderr) listener.onStderr(node, text, original);
  }

  onLate(client: NodeId, response: LateResponse): void {
    this.counts.onLate += 1;
    const listeners: readonly Listener[] = this.listenerIndex.implementers('onLate');
    for (const listener of listeners) listener.onLate!(client, response);
  }

  onSecondResponse(client: NodeId, response: SecondResponse): void {
    this.counts.onSecondResponse += 1;
    const listeners: readonly Listener[] = this.listenerIndex.implementers('onSecondResponse');
    for (const listener of listeners) listener.onSecondResponse!(client, response);
  }

  onObservation(node: NodeId, observation: Observation): void {
    const { observation: listeners } = this;
    for (let index = 0; index < listeners.length; index += 1) listeners[index]!.onObservation(node, observation);
  }

  onEnd(): void {
    for (const listener of this.end) listener.onEnd();
  }

  /**
   * Returns the number of events so far, keyed by the name of the listener callback that receives them.
   *
   * @param sent the number of messages sent, which the transport counts
   */
  eventCounts(sent: number): ReadonlyMap<string, number> {
    const kinds = [...this.kinds.items()];
    const observed = kinds.reduce((sum, { count }) => sum + count, 0);
    const counts = new Map(Object.entries({ onSend: sent, ...this.counts, onObservation: observed }));
    for (const { callback, count } of kinds) counts.set(callback, (counts.get(callback) ?? 0) + count);
    return counts;
  }

  kind(name: string): ObservationKind {
    return this.kinds.of(name);
  }
}

function unknownKind(name: unknown): string {
  return `unknown observation kind ${JSON.stringify(name)}: a custom kind must contain a colon, as in 'lock:granted'`;
}
