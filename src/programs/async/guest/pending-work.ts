// The work that the body of a simulation has started and that has not ended.
import type { ProgramInfo } from '../port.ts';
import { chainsOfCalls } from './async-call.ts';
import { ownPlaceOf, placesOf } from './failure.ts';
import { isOpenEnded } from './progress.ts';
import type { ProcessState } from './state.ts';
import type { System } from './system.ts';

export interface PendingWork {
  /** The request or promise. It identifies the work for as long as that makes no progress. */
  readonly subject: object;
  readonly name: string;
  /** False for a loop, for work that Node does not wait for, and for work whose checks are in other work. */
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

/** Whether the program's own code has a referenced timer. */
export function hasOwnTimer(state: ProcessState, program: ProgramInfo): boolean {
  return [...state.timers.values()].some(
    (timer) => !state.unreferenced.has(timer) && ownPlaceOf(state.timerOrigins?.get(timer), program) !== undefined,
  );
}

/** Returns the results of `then` that nothing waits for, and the awaits in the program's own code, if they are watched. */
export function ownPromises(state: ProcessState, program: ProgramInfo): readonly PendingWork[] {
  if (state.floatingPromises === null) return [];
  const work = (what: string, subject: object, place: string | undefined, mustEnd: boolean) =>
    place === undefined ? [] : [{ subject, name: `the ${what} at ${place}`, mustEnd }];
  const promises = [...state.floatingPromises].flatMap(([promise, caller]) =>
    work('promise', promise, ownPlaceOf(caller, program), true),
  );
  const awaits = chainsOfCalls(state)
    .filter((chain) => chain.length > 0)
    .flatMap((chain) => {
      const places = chain.flatMap(({ site }) => placesOf(site, program));
      const place = places.find((each) => !each.includes('node_modules/'));
      return work('await', chain[0]!.awaited!, place, !isOpenEnded(chain));
    });
  return [...promises, ...awaits];
}
