import { DOMException, Event, EventTarget } from '../events.ts';
import { current } from '../state.ts';
import { timers } from '../timers.ts';
import { structuredClone } from './clone.ts';

interface MessageEventInit {
  readonly data?: unknown;
  readonly origin?: string;
  readonly lastEventId?: string;
  readonly bubbles?: boolean;
}

export class MessageEvent extends Event {
  readonly data: unknown;
  readonly origin: string;
  readonly lastEventId: string;
  readonly source = null;
  readonly ports = [];

  constructor(type: string, init?: MessageEventInit) {
    super(type, init);
    this.data = init?.data ?? null;
    this.origin = String(init?.origin ?? '');
    this.lastEventId = String(init?.lastEventId ?? '');
  }
}

/** A channel reaches the other open channels of its name in the same process. As in Node, it keeps the process alive. */
export class BroadcastChannel extends EventTarget {
  readonly name: string;
  onmessage: ((event: MessageEvent) => void) | null = null;
  onmessageerror = null;

  constructor(name: string) {
    super();
    this.name = String(name);
    current.handles.add(this);
  }

  postMessage(message: unknown): void {
    if (!current.handles.has(this)) throw new DOMException('BroadcastChannel is closed.', 'InvalidStateError');
    for (const other of current.handles) {
      if (other === this || !(other instanceof BroadcastChannel) || other.name !== this.name) continue;
      const event = new MessageEvent('message', { data: structuredClone(message) });
      timers.setImmediate(() => other.#deliver(event));
    }
  }

  #deliver(event: MessageEvent): void {
    if (!current.handles.has(this)) return;
    event.target = this;
    this.onmessage?.(event);
    this.dispatchEvent(event);
  }

  close(): void {
    current.handles.delete(this);
  }

  ref(): this {
    current.unreferenced.delete(this);
    return this;
  }

  unref(): this {
    current.unreferenced.add(this);
    return this;
  }
}
