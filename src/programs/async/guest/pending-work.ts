// The work that the body of a simulation has started and that has not ended.
import type { ClientRequest } from 'node:http';
import type { Socket } from 'node:net';
import type { ProgramInfo } from '../port.js';
import { chainsOfCalls } from './async-call.js';
import { ownPlaceOf, placesOf } from './failure.js';
import { isOpenEnded } from './progress.js';
import type { ProcessState } from './state.js';
import type { System } from './system.js';

const RESPONSE_EVENTS = ['response', 'upgrade', 'connect'];

export interface PendingWork {
  /** The request, listener, timer or promise. It identifies the work for as long as that makes no progress. */
  readonly subject: object;
  readonly name: string;
  /** False for an interval or a loop, for work that Node does not wait for, and for work whose checks are in other work. */
  readonly mustEnd: boolean;
}

/** Whether a request is one of the module `http`, and not of `fetch`. */
export const isOfHttp = (request: object): boolean => 'socket' in request;

/** A request learns only later that its socket has been destroyed. */
export function openRequests(state: ProcessState, requests: System['pendingRequests']): readonly PendingWork[] {
  const isUnreferenced = (socket?: object | null) => socket != null && state.unreferenced.has(socket);
  return (
    [...requests]
      .filter(([{ socket }]) => !socket?.destroyed)
      // A request of `http` has listeners, whereas only a `then` or an `await` can check the result of `fetch`.
      .map(([subject, name]) => ({ subject, name, mustEnd: isOfHttp(subject) && !isUnreferenced(subject.socket) }))
  );
}

/** Returns the requests of `http` that have no response, although a listener waits for one. */
export function awaitedRequests(open: readonly PendingWork[]): readonly PendingWork[] {
  const isAwaited = (request: ClientRequest) => RESPONSE_EVENTS.some((event) => request.listenerCount(event) > 0);
  return open.filter(({ subject, mustEnd }) => mustEnd && isAwaited(subject as ClientRequest));
}

/**
 * Returns the client sockets that have sent data and wait for a response: those that listen but have received nothing,
 * and those with a `once` listener. Any other listener may belong to an idle connection.
 */
export function awaitedSockets(state: ProcessState, requests: System['pendingRequests']): readonly PendingWork[] {
  const ofHttp = new Set<unknown>([...requests.keys()].map(({ socket }) => socket));
  return [...state.handles].flatMap((handle) => {
    const socket = handle as Socket & { readonly server?: object | null };
    if (socket.server !== null || state.unreferenced.has(socket) || ofHttp.has(socket)) return [];
    if (socket.bytesWritten === 0 || socket.readableEnded) return [];
    const listeners = [...socket.rawListeners('data'), ...socket.rawListeners('readable')];
    const subject = listeners.find((each) => socket.bytesRead === 0 || 'listener' in each);
    return subject === undefined ? [] : [{ subject, name: 'a request on a socket', mustEnd: true }];
  });
}

/** Returns the timers, the results of `then` that nothing waits for, and the awaits in the program's own code. */
export function ownPendingWork(state: ProcessState, program: ProgramInfo): readonly PendingWork[] {
  const work = (what: string, subject: object, place: string | undefined, mustEnd: boolean) =>
    place === undefined ? [] : [{ subject, name: `the ${what} at ${place}`, mustEnd }];
  const timers = [...state.timers.values()]
    .filter((timer) => !state.unreferenced.has(timer))
    .flatMap((timer) =>
      work('timer', timer, ownPlaceOf(state.timerOrigins?.get(timer), program), !state.intervals.has(timer)),
    );
  const promises = [...(state.floatingPromises ?? [])].flatMap(([promise, caller]) =>
    work('promise', promise, ownPlaceOf(caller, program), true),
  );
  const awaits = chainsOfCalls(state)
    .filter((chain) => chain.length > 0)
    .flatMap((chain) => {
      const places = chain.flatMap(({ site }) => placesOf(site, program));
      const place = places.find((each) => !each.includes('node_modules/'));
      return work('await', chain[0]!.awaited!, place, !isOpenEnded(chain));
    });
  return [...timers, ...promises, ...awaits];
}
