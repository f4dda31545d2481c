// The responses that a process waits for with a listener. Such a listener may have an assertion.
import type { ClientRequest } from 'node:http';
import type { Socket } from 'node:net';
import type { AwaitedResponse } from '../../../sim/process/programs.js';
import type { PendingWork } from './pending-work.js';
import type { ProcessState } from './state.js';
import type { System } from './system.js';

const RESPONSE_EVENTS = ['response', 'upgrade', 'connect'];
const DATA_EVENTS = ['data', 'readable'];
const ON_SOCKET = 'a request on a socket';

type AnySocket = Socket & { readonly server?: object | null };

/** Each receipt is a new object, so it identifies the wait that follows it. */
interface Receipt {
  readonly bytesWritten: number;
}

export class Responses {
  /** The callbacks that have had a response. */
  private readonly answered = new Set<string>();
  private readonly latestReceipts = new WeakMap<object, Receipt>();
  private readonly state: ProcessState;
  private readonly requests: System['pendingRequests'];

  constructor(state: ProcessState, requests: System['pendingRequests']) {
    this.state = state;
    this.requests = requests;
  }

  /** Ends a request of `http`, whose listeners are about to get its response. */
  noteResponse(request: object): void {
    const listeners = listenersFor(request as ClientRequest, RESPONSE_EVENTS);
    this.answered.add(callbackOf(this.requests.get(request) ?? '', listeners));
    this.requests.delete(request);
  }

  noteData(receiver: object): void {
    const socket = receiver as AnySocket;
    if (socket.server !== null) return;
    this.answered.add(callbackOf(ON_SOCKET, listenersFor(socket, DATA_EVENTS)));
    this.latestReceipts.set(socket, { bytesWritten: socket.bytesWritten });
  }

  /** Returns the requests of `http` that have no response, although a listener waits for one. */
  ofRequests(open: readonly PendingWork[]): readonly AwaitedResponse[] {
    return open.flatMap(({ subject, name, mustEnd }) =>
      mustEnd ? this.awaited(subject, name, listenersFor(subject as ClientRequest, RESPONSE_EVENTS)) : [],
    );
  }

  /** Returns the client sockets that have a listener and sent last, or that have sent and have a `once` listener. */
  ofSockets(): readonly AwaitedResponse[] {
    const { handles, unreferenced } = this.state;
    const ofHttp = new Set<unknown>([...this.requests.keys()].map(({ socket }) => socket));
    return [...handles].flatMap((handle) => {
      const socket = handle as AnySocket;
      if (socket.server !== null || unreferenced.has(socket) || ofHttp.has(socket)) return [];
      if (socket.bytesWritten === 0 || socket.readableEnded) return [];
      const receipt = this.latestReceipts.get(socket);
      const hasSentLast = socket.bytesWritten > (receipt?.bytesWritten ?? 0);
      const listensOnce = DATA_EVENTS.some((event) => socket.rawListeners(event).some((each) => 'listener' in each));
      if (!hasSentLast && !listensOnce) return [];
      return this.awaited(receipt ?? socket, ON_SOCKET, listenersFor(socket, DATA_EVENTS));
    });
  }

  private awaited(subject: object, name: string, listeners: readonly unknown[]): readonly AwaitedResponse[] {
    if (listeners.length === 0) return [];
    const callback = callbackOf(name, listeners);
    return [{ subject, name, callback, hasCallbackRun: this.answered.has(callback) }];
  }
}

function listenersFor(emitter: ClientRequest | Socket, events: readonly string[]): readonly unknown[] {
  return events.flatMap((event) => emitter.listeners(event));
}

/**
 * A helper or a library has one listener for all requests, so the request's name also tells callbacks apart. Its words
 * with digits are left out, because they are usually the IDs that vary in a loop.
 */
function callbackOf(request: string, listeners: readonly unknown[]): string {
  return [request.replace(/\w*\d\w*/g, ''), ...listeners].join('\n');
}
