// Clients that retry on another server hide a server that has stopped responding.
import { seconds } from '../../checkers/wording.js';
import type { NodeId } from '../../sim/message.js';
import type { Interruptible } from '../turns.js';
import type { Continuation } from './continuation.js';
import type { Controls } from './control.js';
import { budgetOf, pursue } from './goal.js';
import { typesOf } from './operation-groups.js';
import { retrying } from './retries.js';

/** Sends requests to each running server that has not responded since a request to it timed out. */
export function* checkSilentServers(run: Continuation, controls: Controls, property: string): Interruptible<void> {
  const { simulation, observers, scenario, contacts } = run;
  const { deadlineUs, retriesUs } = budgetOf(scenario);
  for (const server of runningAmong(run, contacts.silent)) {
    if (yield* responds(run, server, deadlineUs)) continue;
    if (!run.canContinue) return;
    const name = simulation.nameOf(server);
    // Faults change roles, and some protocols ignore clients in some roles, so every server must respond in the control.
    if (!(yield* allRespond(yield* controls.withPermanentFaults(), deadlineUs))) {
      const message = `${name} does not respond to clients. Some servers do not respond ${controls.name} either`;
      observers.judge.report({ kind: 'same-in-control', property, message });
      return;
    }
    if ((yield* responds(run, server, retriesUs - deadlineUs)) || !run.canContinue) continue;
    const message =
      `${name} is running but no longer responds to clients, although the run was continued until ` +
      `${seconds(simulation.now())}. Every server responds in the same seed ${controls.name}`;
    observers.judge.report({ kind: 'silent-server', property, message });
    return;
  }
}

function runningAmong(
  { observers: { remaining }, contacts }: Continuation,
  servers: Iterable<NodeId>,
): readonly NodeId[] {
  return [...servers].filter(
    (server) => contacts.servers.has(server) && remaining.isUp(server) && remaining.members.includes(server),
  );
}

function responds(run: Continuation, server: NodeId, withinUs: number): Interruptible<boolean> {
  const types = typesOf(run.observers.history.latestOperations);
  const goal = { isReached: () => !run.contacts.silent.has(server), retry: retrying(run, { types, server }) };
  return pursue(run, goal, withinUs);
}

function* allRespond(control: Continuation | null, withinUs: number): Interruptible<boolean> {
  if (control === null) return false;
  for (const server of runningAmong(control, control.contacts.servers)) {
    control.contacts.silent.add(server);
    if (!(yield* responds(control, server, withinUs))) return false;
  }
  return true;
}
