import { canonicalText } from '../../../core/models/json.ts';
import type { KeyWrite } from '../../../core/sim/disk/key-write.ts';
import { copyToKernel, copyToProgram } from '../../os/data.ts';
import type { Envelope, Port } from '../port.ts';
import type { AsyncNode, AsyncResult, CallOptions } from './api.ts';
import { inspect } from './console.ts';
import { timeoutError } from './events.ts';
import { giveUp } from './state.ts';
import { delayOf, startTimer, stopTimer, timers } from './timers.ts';

const DEFAULT_TIMEOUT_MS = 1000;
const OUTCOMES = ['ok', 'fail', 'unknown', 'redirect'];

/** The program's `node` argument, and the engine events that it handles. */
export interface NodeEndpoint {
  readonly node: AsyncNode;
  onMessage(from: number, message: Envelope): void;
  onDurable(): void;
  /** Whether a message or a disk write can still resume the program. */
  expectsEvents(): boolean;
  hasHandlers(): boolean;
}

interface Handler {
  readonly handle: (body: unknown, from: string) => unknown;
  /** Computed once, because the engine would have to hash a new string for every response. */
  readonly replyType: string;
}

export function createNode(port: Port, http: AsyncNode['http']): NodeEndpoint {
  const names = [...port.names];
  const handlers = new Map<string, Handler>();
  const calls = new Map<unknown, (body: unknown) => void>();
  let serve: Parameters<AsyncNode['serve']>[0] | null = null;
  let servesHttp = false;
  // Call IDs start at a random value, so that a late response to an earlier incarnation does not match a new call.
  let lastCall = Math.floor(port.random() * 2 ** 30);
  const { disk, onDurable, isSyncing } = createDisk(port);

  function idOf(name: string): number {
    const id = names.indexOf(name);
    if (id < 0) throw new TypeError(`There is no node '${name}'. Nodes: ${names.join(', ')}.`);
    return id;
  }

  function call(to: string, type: string, body: unknown, options?: CallOptions): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const signal = options?.signal;
      const timeout = options?.timeout ?? DEFAULT_TIMEOUT_MS;
      signal?.throwIfAborted();
      const id = ++lastCall;
      port.call(idOf(to), type, id, body);
      const end = (settle: (value: unknown) => void, value: unknown) => {
        calls.delete(id);
        stopTimer('Call', timer);
        signal?.removeEventListener('abort', onAbort);
        settle(value);
      };
      const onAbort = () => end(reject, signal!.reason);
      const timer = startTimer('Call', delayOf(Math.min(timeout, 2 ** 31 - 1)), () =>
        end(reject, timeoutError(`${to} did not respond to ${type} within ${timeout} ms`)),
      );
      signal?.addEventListener('abort', onAbort);
      calls.set(id, (value) => end(resolve, value));
    });
  }

  function replyOf(result: AsyncResult): object {
    if (!OUTCOMES.includes(result?.outcome)) {
      const expected = "{ outcome: 'ok', value }, or the outcome 'fail', 'unknown' or 'redirect'";
      throw new TypeError(`The handler of node.serve returned ${inspect(result, 1)}. Expected ${expected}.`);
    }
    if (result.outcome === 'ok') return { outcome: 'ok', value: result.value ?? null };
    return result.outcome === 'redirect' ? { ...result, hint: result.hint == null ? null : idOf(result.hint) } : result;
  }

  function onRequest(client: number, { operation, session, sequence }: Envelope): void {
    if (serve === null) return;
    Promise.resolve(serve(copyToProgram(operation) as never, `${session}/${sequence}`)).then((result) =>
      port.send(client, { type: 'Reply', session, sequence, result: replyOf(result) }),
    );
  }

  function onMessage(from: number, message: Envelope): void {
    const { type, $call, $replyTo, body } = message;
    if ($replyTo !== undefined) calls.get($replyTo)?.(copyToProgram(body));
    else if (message.operation !== undefined) onRequest(from, message);
    else {
      const handler = handlers.get(type);
      if (handler === undefined) return;
      const { handle, replyType } = handler;
      const result = handle(copyToProgram(body), names[from]!);
      if ($call === undefined) return;
      Promise.resolve(result).then((body) => port.respond(from, replyType, $call, body));
    }
  }

  function report(record: object): void {
    const problem = port.report(JSON.stringify(copyToKernel({ ...record })));
    if (problem !== null) throw new TypeError(`node.report cannot read ${inspect(record, 1)}: ${problem}.`);
  }

  function warnOfSecondHandler(registration: string): void {
    port.warn(`a second call of ${registration} replaces the first handler. Register one handler that does both jobs`);
  }

  const node: AsyncNode = {
    name: names[port.id]!,
    nodes: [...names],
    peers: names.filter((_, id) => id !== port.id),
    incarnation: port.incarnation,
    options: { ...(copyToProgram(port.options) as object), ...port.draws },
    nodesOf: (role) => [...port.nodesOf(role)].map((id) => names[id]!),
    handle(type, handle) {
      if (handlers.has(type)) warnOfSecondHandler(`node.handle('${type}')`);
      handlers.set(type, { handle, replyType: `${type}Reply` });
    },
    send: (to, type, body) => port.send(idOf(to), { type, body }),
    call,
    serve(handler) {
      if (serve !== null) warnOfSecondHandler('node.serve');
      serve = handler;
    },
    http(handler) {
      if (servesHttp) warnOfSecondHandler('node.http');
      servesHttp = true;
      http(handler);
    },
    disk,
    becomes: (role, epoch) => port.becomes(role, epoch),
    applied(index: number, command: unknown = null) {
      if (!Number.isSafeInteger(index) || index < 0)
        throw new TypeError(`node.applied takes a log index and a command, but the index is ${inspect(index, 1)}.`);
      const text = canonicalText(JSON.parse(JSON.stringify(copyToKernel(command))));
      port.observe({ kind: 'apply', index, session: -1, sequence: 0, duplicate: false, command: text });
    },
    report,
    mark: (name) => port.observe({ kind: 'mark', name }),
    observe: (observation) => port.observe(observation),
  };
  const hasHandlers = () => handlers.size > 0 || serve !== null;
  return { node, onMessage, onDurable, hasHandlers, expectsEvents: () => hasHandlers() || isSyncing() };
}

function createDisk(port: Port): { readonly disk: AsyncNode['disk']; onDurable(): void; isSyncing(): boolean } {
  const stored = new Map<string, unknown>();
  const syncing: { readonly index: number; readonly resolve: () => void }[] = [];
  const apply = ({ key, value }: KeyWrite) => (value === undefined ? stored.delete(key) : stored.set(key, value));
  for (const write of port.stored) apply(write);

  function write(key: string, value?: unknown): Promise<void> {
    if (typeof key !== 'string') throw new TypeError(`A disk key must be a string, not ${inspect(key, 1)}.`);
    apply({ key, value: copyToKernel(value) });
    const index = port.write({ key, value });
    // If the disk has no sync latency, the engine never calls `onDurable`, so the callback is scheduled here.
    if (port.durableWrites() >= index) timers.setImmediate(onDurable);
    return new Promise((resolve) => syncing.push({ index, resolve }));
  }

  function onDurable(): void {
    const durable = port.durableWrites();
    while (syncing[0] !== undefined && syncing[0].index <= durable) syncing.shift()!.resolve();
  }

  function readable(key?: string): typeof stored {
    if (port.hasLostDisk && (key === undefined || !stored.has(key)))
      giveUp("A driver's node.disk does not survive a restart. Keep this state in the server, or in a role of its own");
    return stored;
  }

  const get = <Value>(key: string) => copyToProgram(readable(key).get(key)) as Value | undefined;
  const disk = { get, keys: () => [...readable().keys()], set: write, delete: (key: string) => write(key) };
  return { disk, onDurable, isSyncing: () => syncing.length > 0 };
}
