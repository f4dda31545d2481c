// Of Node's own modules, only `node:http` publishes.
import { system } from './support.ts';

type Name = string | symbol;
type Subscriber = (message: unknown, name: Name) => void;
type Action = (...args: unknown[]) => unknown;

const PHASES = ['start', 'end', 'asyncStart', 'asyncEnd', 'error'] as const;
const SILENT = /^(net\.|udp\.|console\.|tracing:(net|module)\.)/;
const channels = new Map<Name, Channel>();

class Channel {
  readonly name: Name;
  #subscribers: readonly Subscriber[] = [];

  constructor(name: Name) {
    this.name = name;
  }

  get hasSubscribers(): boolean {
    return this.#subscribers.length > 0;
  }

  subscribe(subscriber: Subscriber): void {
    if (SILENT.test(String(this.name))) system.unsupported(`The diagnostics channel ${String(this.name)}`);
    this.#subscribers = [...this.#subscribers, subscriber];
  }

  unsubscribe(subscriber: Subscriber): boolean {
    const before = this.#subscribers;
    this.#subscribers = before.filter((each) => each !== subscriber);
    return this.#subscribers.length < before.length;
  }

  publish(message: unknown): void {
    for (const subscriber of this.#subscribers) subscriber(message, this.name);
  }

  runStores(message: unknown, action: Action, receiver: unknown, ...args: unknown[]): unknown {
    this.publish(message);
    return action.apply(receiver, args);
  }
}

export function channel(name: Name): Channel {
  if (!channels.has(name)) channels.set(name, new Channel(name));
  return channels.get(name)!;
}

/** Subscribing to a tracing channel is not simulated, so tracing only calls the function. */
function tracingChannel(name: string): object {
  const call = (action: Action, _context: unknown, receiver: unknown, ...args: unknown[]) =>
    action.apply(receiver, args);
  const phases = Object.fromEntries(PHASES.map((phase) => [phase, channel(`tracing:${name}:${phase}`)]));
  const traceCallback = (action: Action, _position: number, ...rest: [unknown, unknown]) => call(action, ...rest);
  const members = { ...phases, hasSubscribers: false, traceSync: call, tracePromise: call, traceCallback };
  return system.complete(members, 'TracingChannel', { names: 'subscribe unsubscribe' }, 'node:diagnostics_channel');
}

export default {
  Channel,
  channel,
  tracingChannel,
  hasSubscribers: (name: Name) => channel(name).hasSubscribers,
  subscribe: (name: Name, subscriber: Subscriber) => channel(name).subscribe(subscriber),
  unsubscribe: (name: Name, subscriber: Subscriber) => channel(name).unsubscribe(subscriber),
};
