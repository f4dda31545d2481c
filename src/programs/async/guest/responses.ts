// The responses that a process waits for with a listener. Such a listener may have an assertion.
import type { EventEmitter } from 'node:events';
import type { ClientRequest, IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import type { AwaitedResponse } from '../../../core/sim/process/programs.ts';
import type { ProgramInfo } from '../port.ts';
import { callerOf } from './context.ts';
import { isOwnCall, ownPlaceOf } from './failure.ts';
import type { PendingWork } from './pending-work.ts';
import type { ProcessState } from './state.ts';
import type { System } from './system.ts';
import { hasAssertion } from './timers.ts';

const RESPONSE_EVENTS = ['response', 'upgrade', 'connect'];
const DATA_EVENTS = ['data', 'readable'];
const END_EVENTS = ['end', 'close'];
const ON_SOCKET = 'a request on a socket';
const SOCKET = 'a socket';
const FETCHED_BODY = 'the body of a response to fetch';

type AnySocket = Socket & { readonly server?: object | null };

/** Each receipt or write gets a new mark, which identifies the wait that follows it. */
interface Mark {
  readonly bytesWritten: number;
}

/** The response of `http` that a socket is reading. */
interface Body {
  readonly response: IncomingMessage;
  readonly name: string;
  /** The listener that `http` itself has for the end. */
  readonly release: unknown;
}

export class Responses {
  /** The number of chunks that client sockets have received. */
  receipts = 0;
  /** The callbacks that have had a response. */
  private readonly answered = new Set<string>();
  private readonly latestReceipts = new WeakMap<object, Mark>();
  private readonly latestWrites = new WeakMap<object, Mark>();
  private readonly bodies = new WeakMap<object, Body>();
  /** The calls that have added listeners for the end of a socket. */
  private readonly callers = new WeakMap<object, object>();
  /** The calls that have passed a socket to a function that waits for its end, such as `finished`. */
  private readonly endWaits = new WeakMap<object, object>();
  /** The calls that have connected the sockets. */
  private readonly origins = new WeakMap<object, Error>();
  private readonly state: ProcessState;
  private readonly program: ProgramInfo;
  private readonly requests: System['pendingRequests'];

  constructor(state: ProcessState, program: ProgramInfo, requests: System['pendingRequests']) {
    this.state = state;
    this.program = program;
    this.requests = requests;
  }

  /** Ends a request of `http`, whose listeners are about to get its response. */
  noteResponse(request: object, release: unknown): void {
    const name = this.requests.get(request) ?? '';
    this.answered.add(callbackOf(name, listenersFor(request as ClientRequest, RESPONSE_EVENTS)));
    this.requests.delete(request);
    const { res: response } = request as { readonly res: IncomingMessage };
    if (!(response as { readonly upgrade?: boolean }).upgrade)
      this.bodies.set(response.socket, { response, name: `the response to ${name}`, release });
  }

  noteConnect(socket: object, origin: Error): void {
    this.origins.set(socket, origin);
  }

  /** Records which code has called `method` to listen on a socket. */
  noteListener(event: unknown, listener: unknown, method: (...args: never[]) => unknown): void {
    if (END_EVENTS.includes(event as string) && typeof listener === 'function')
      this.callers.set(listener, callerOf(method));
  }

  /** Records which code has called `wait`, if that waits for the end of a socket. */
  noteEndWait(source: unknown, wait: (...args: never[]) => unknown, event: unknown = 'end'): void {
    if (END_EVENTS.includes(event as string) && this.state.handles.has(source as object))
      this.endWaits.set(source as object, callerOf(wait));
  }

  /** Ends a socket, whose listeners are about to run. */
  noteEnd(receiver: object): void {
    const socket = receiver as AnySocket;
    if (socket.server === null) this.answered.add(callbackOf(SOCKET, listenersFor(socket, END_EVENTS)));
  }

  /** Ends the response that a socket has read, whose listeners are about to run. */
  noteEndOfBody(socket: object): void {
    const body = this.bodies.get(socket);
    if (body !== undefined) this.answered.add(callbackOf(body.name, listenersOfBody(body)));
    this.bodies.delete(socket);
  }

  noteData(receiver: object): void {
    const socket = receiver as AnySocket;
    if (socket.server !== null) return;
    this.answered.add(callbackOf(ON_SOCKET, listenersFor(socket, DATA_EVENTS)));
    this.receipts += 1;
    this.latestReceipts.set(socket, { bytesWritten: socket.bytesWritten });
  }

  /** Returns the requests of `http` that have no response, although a listener waits for one. */
  ofRequests(open: readonly PendingWork[]): readonly AwaitedResponse[] {
    return open.flatMap(({ subject, name, mustEnd }) =>
      mustEnd ? this.awaited(subject, name, listenersFor(subject as ClientRequest, RESPONSE_EVENTS)) : [],
    );
  }

  /** Returns what the listeners of the client sockets, and of the responses that those are reading, wait for. */
  ofSockets(): readonly AwaitedResponse[] {
    return this.openSockets().flatMap((socket) => {
      const receipt = this.latestReceipts.get(socket) ?? socket;
      return [...this.awaitedData(receipt, socket), ...this.awaitedEnd(receipt, socket)];
    });
  }

  /** Returns the bodies whose whole content the program has asked for. */
  ofFetch(): readonly AwaitedResponse[] {
    const read = { name: FETCHED_BODY, callback: FETCHED_BODY, hasCallbackRun: false, isEnd: true };
    return [...this.state.bodiesInReading].map((subject) => ({ subject, ...read }));
  }

  /** Whether a client socket may still receive something, which any of its listeners may check. */
  hasOpenSocket(): boolean {
    return this.openSockets().length > 0;
  }

  /** Like `hasOpenSocket`, but without the connections of packages, unless they are reading a response of `http`. */
  hasOwnSocket(): boolean {
    return this.openSockets().some((each) => this.bodies.has(each) || isOwnCall(this.origins.get(each), this.program));
  }

  /** Returns the client sockets that keep Node running, except those that wait for the start of a response of `http`. */
  private openSockets(): readonly AnySocket[] {
    const { handles, unreferenced } = this.state;
    const ofHttp = new Set<unknown>([...this.requests.keys()].map(({ socket }) => socket));
    return ([...handles] as AnySocket[]).filter(
      (socket) => socket.server === null && !unreferenced.has(socket) && !ofHttp.has(socket) && !socket.readableEnded,
    );
  }

  private awaitedData(receipt: object, socket: Socket): readonly AwaitedResponse[] {
    if (!this.awaitsData(socket)) return [];
    const listeners = listenersFor(socket, DATA_EVENTS);
    // A socket that keeps sending may have a heartbeat that needs no response, so each write begins a new wait.
    const subject = listeners.some(hasAssertion) ? receipt : this.latestWriteAfter(receipt, socket);
    return this.awaited(subject, ON_SOCKET, listeners);
  }

  private latestWriteAfter(receipt: object, { bytesWritten }: Socket): Mark {
    if (this.latestWrites.get(receipt)?.bytesWritten !== bytesWritten) this.latestWrites.set(receipt, { bytesWritten });
    return this.latestWrites.get(receipt)!;
  }

  /** Whether a socket has sent last, or has sent and has a `once` listener. */
  private awaitsData(socket: Socket): boolean {
    if (socket.bytesWritten === 0) return false;
    const hasSentLast = socket.bytesWritten > (this.latestReceipts.get(socket)?.bytesWritten ?? 0);
    const listensOnce = DATA_EVENTS.some((event) => socket.rawListeners(event).some((each) => 'listener' in each));
    return hasSentLast || listensOnce;
  }

  private awaitedEnd(receipt: object, socket: Socket): readonly AwaitedResponse[] {
    const body = this.bodies.get(socket);
    const listeners = body === undefined ? this.listenersOfEnd(socket) : listenersOfBody(body);
    // A stream that is still fed may be meant to stay open, but an assertion on its end must run.
    const subject = listeners.some(hasAssertion) ? (body ?? socket) : receipt;
    return this.awaited(subject, body?.name ?? SOCKET, listeners).map((each) => ({ ...each, isEnd: true }));
  }

  private listenersOfEnd(socket: Socket): readonly unknown[] {
    // A socket need not end. A library listens for the end of an idle one, and a program often logs that it has closed.
    const listeners = [...socket.listeners('end'), ...socket.listeners('close').filter(hasAssertion)];
    const callers = [...listeners.map((listener) => this.callers.get(listener)), this.endWaits.get(socket)];
    const mayCheck = callers.some((caller) => ownPlaceOf(caller, this.program) !== undefined);
    return mayCheck ? listenersFor(socket, END_EVENTS) : [];
  }

  private awaited(subject: object, name: string, listeners: readonly unknown[]): readonly AwaitedResponse[] {
    if (listeners.length === 0) return [];
    const callback = callbackOf(name, listeners);
    return [{ subject, name, callback, hasCallbackRun: this.answered.has(callback) }];
  }
}

function listenersOfBody({ response, release }: Body): readonly unknown[] {
  return listenersFor(response, END_EVENTS).filter((each) => each !== release);
}

function listenersFor(emitter: EventEmitter, events: readonly string[]): readonly unknown[] {
  return events.flatMap((event) => emitter.listeners(event));
}

/**
 * A helper or a library has one listener for all requests, so the request's name also tells callbacks apart. Its words
 * with digits are left out, because they are usually the IDs that vary in a loop.
 */
function callbackOf(request: string, listeners: readonly unknown[]): string {
  return [request.replace(/\w*\d\w*/g, ''), ...listeners].join('\n');
}
