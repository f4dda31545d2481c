// Clients that retry on another server hide a server that has stopped responding.

import type { NodeId } from '../../sim/message.js';
import { instant } from '../../text/quantities.js';
import type { Interruptible } from '../turns.js';
import { isExcused, kindOfStop } from '../verdict/stops.js';
import type { Continuation } from './continuation.js';
import { budgetOf, furtherRetriesUs, pursue } from './goal.js';
import { typesOf } from './operation-groups.js';
import type { Question } from './question.js';
import { retry } from './retries.js';
import { explanationOf } from './stop-wording.js';

/** Sends requests to each running server that has not responded since a request to it timed out. */
export function* checkSilentServers(run: Continuation, { property }: Question): Interruptible<void> {
  const { simulation, observers, scenario, contacts } = run;
  const budget = budgetOf(scenario);
  for (const server of runningAmong(run, contacts.silent)) {
    if (yield* responds(run, server, budget.recoveryPeriodUs)) continue;
    if (!run.canContinue) return;
    const name = simulation.nameOf(server);
    const stop = {
      isDeclared: run.excuses.coversNode('servers', server),
      tolerance: run.tolerance,
      // Some protocols ignore clients in some roles. Faults change roles, so every server must respond in the control.
      hasDeadline: false,
      worksWithoutFaults: yield* allRespond(yield* run.control(), budget.controlUs),
      isUnconfirmed: true,
    };
    if ((yield* responds(run, server, furtherRetriesUs(stop, budget))) || !run.canContinue) continue;
    const { appointingRole, leaderRole } = scenario.protocol;
    const onlyRedirects = scenario.nodes[server]!.role === appointingRole;
    const duty = onlyRedirects ? `redirect clients to the ${leaderRole}` : 'respond to clients';
    const message =
      `${name} is running but does not ${duty}, although the run was continued until ` +
      `${instant(simulation.now())}. ${explanationOf(run, stop, [{ servers: [name] }])}`;
    observers.judge.report({ kind: kindOfStop(stop), symptom: 'silent-server', property, message });
    // An excuse that is not declared applies to the other servers too.
    if (isExcused(stop) && !stop.isDeclared) return;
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
  const ask = () =>
    retry(run, run.draws.pick(run.observers.remaining.clients), { f: run.draws.pick(types), key: undefined, server });
  const goal = { isReached: () => !run.contacts.silent.has(server), retry: ask };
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
