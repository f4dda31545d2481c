import type { NodeId } from '../message.ts';
import type { World } from '../world.ts';
import {
  DELIVERY,
  DISCONNECT,
  EXIT,
  FAULT,
  RESET,
  SHUTDOWN,
  type SimulationEvent,
  START,
  SYNC,
  TIMEOUT,
  WORK,
} from './event.ts';

/** What a program sees of each TCP segment. The segments' own names appear nowhere in its code. */
const SEGMENTS: ReadonlyMap<string, string> = new Map([
  ['TcpOpen', 'receives a connection from'],
  ['TcpAccept', 'connects to'],
  ['TcpData', 'receives data from'],
  ['TcpEnd', 'reaches the end of the data from'],
  ['TcpReset', 'has a connection refused or reset by'],
]);

/** Describes an event in one line, such as `n2 handles RequestVote from n1`. */
export function describeEvent(event: SimulationEvent, world: World): string {
  const node = world.nameOf(event.node as NodeId);
  switch (event.kind) {
    case DELIVERY: {
      const { name } = event.type!;
      return `${node} ${SEGMENTS.get(name) ?? `handles ${name} from`} ${world.nameOf(event.from as NodeId)}`;
    }
    case TIMEOUT:
      // A program's own timers are all named `Timer`.
      if (event.timer!.name === 'Timer') return `${node} continues after a timer`;
      return `${node} handles the expiry of its timer ${event.timer!.name}`;
    case SYNC:
      return `${node} completes a disk sync`;
    case DISCONNECT:
      return `${node} notices that its connection to ${world.nameOf(event.from as NodeId)} broke`;
    case RESET:
      return `${node} handles a connection reset by ${world.nameOf(event.from as NodeId)}`;
    case SHUTDOWN:
      return `${node} handles the signal to stop`;
    case EXIT:
      return `${node} exits`;
    case WORK:
      return `${node} finishes job ${event.message!.type}`;
    case START:
      return `${node} starts`;
    default:
      return `fault ${event.node} of the schedule`;
  }
}

/**
 * Describes what a simulation is doing. A start has no event of its own: nodes start before the first event, and
 * restart during the event that ends a fault.
 */
export function describeCurrentEvent(
  world: World & { readonly current: SimulationEvent | null; readonly active: { readonly id: NodeId } | null },
): string {
  const { current, active } = world;
  if (current === null) return `${active === null ? 'the run' : world.nameOf(active.id)} starts`;
  const isRestart = current.kind === FAULT && active !== null && world.isUp(active.id);
  return isRestart ? `${world.nameOf(active.id)} restarts` : describeEvent(current, world);
}
