// Clients that retry on another server hide a server that has stopped responding.

import type { NodeId } from '../../../sim/message.ts';
import { givesOnlyNote } from '../../liveness/judge.ts';
import type { Answer } from '../../liveness/ledger.ts';
import type { Obligation, ObligationEvidence } from '../../liveness/obligation.ts';
import type { Interruptible } from '../../turns.ts';
import type { ExtraTime } from '../extra-time.ts';
import { continueUntil } from '../goal.ts';
import { typesOf } from '../operations/groups.ts';
import { retry } from '../operations/retries.ts';
import { continuedUntil, explanationOf, waiverOf } from '../stop-wording.ts';

/** Sends requests to each running server that has not responded since a request to it timed out. */
export function* checkSilentServers(run: ExtraTime, obligation: Obligation): Interruptible<readonly Answer[]> {
  const { simulation, scenario, contacts } = run;
  const { recoveryPeriodUs, giveUpUs } = run.limits;
  const answers: Answer[] = [];
  for (const server of runningAmong(run, contacts.silent)) {
    if ((yield* responds(run, server, recoveryPeriodUs)) || !run.canContinue) continue;
    const isDeclared = run.waivers.coversNode('servers', server);
    const tolerance = run.toleranceFor(obligation.property);
    const evidence: ObligationEvidence[] = [{ kind: 'stopped', isDeclared, tolerance, isUnconfirmed: true }];
    const record = { obligation, evidence };
    if (!givesOnlyNote(record) && (yield* hasRoleThatIgnoresClients(yield* run.control())))
      evidence.push({ kind: 'control-ignores-clients' });
    const furtherUs = givesOnlyNote(record) ? 0 : giveUpUs - recoveryPeriodUs;
    if ((yield* responds(run, server, furtherUs)) || !run.canContinue) continue;

    const name = simulation.nameOf(server);
    const { appointingRole, leaderRole } = scenario.protocol;
    const onlyRedirects = scenario.nodes[server]!.role === appointingRole;
    const duty = onlyRedirects ? `redirect clients to the ${leaderRole}` : 'respond to clients';
    const account = `${name} is running but does not ${duty}, although the run was ${continuedUntil(run)}`;
    // Declaring `progress` would not make this a failure, so an implied one gets the usual remedy.
    const promised: Obligation = { ...obligation, source: 'promised' };
    const explanation = explanationOf(run, { obligation: promised, evidence }, [{ servers: [name] }]);
    const message = waiverOf(run, record, name) ?? [account, ...explanation].join('. ');
    answers.push({ ...record, report: { symptom: 'silent-server', message } });
    // A waiver that is not declared applies to the other servers too.
    if (givesOnlyNote(record) && !isDeclared) break;
  }
  return answers;
}

function runningAmong({ observers: { remaining }, contacts }: ExtraTime, servers: Iterable<NodeId>): readonly NodeId[] {
  return [...servers].filter(
    (server) => contacts.servers.has(server) && remaining.isUp(server) && remaining.members.includes(server),
  );
}

function responds(run: ExtraTime, server: NodeId, withinUs: number): Interruptible<boolean> {
  const types = typesOf(run.observers.history.latestOperations);
  const ask = () =>
    retry(run, run.draws.pick(run.observers.remaining.clients), { f: run.draws.pick(types), key: undefined, server });
  return continueUntil(run, { isReached: () => !run.contacts.silent.has(server), retry: ask }, withinUs);
}

/**
 * Some protocols ignore clients in some roles. Faults change roles, so any server of the control can show that. A server
 * that has served clients and then falls silent without a fault has hung, and shows no such role.
 */
function* hasRoleThatIgnoresClients(control: ExtraTime | null): Interruptible<boolean> {
  if (control === null) return true;
  const { servers, serving, silent } = control.contacts;
  for (const server of runningAmong(control, servers)) {
    if (serving.has(server)) continue;
    silent.add(server);
    if (!(yield* responds(control, server, control.limits.recoveryPeriodUs))) return true;
  }
  return false;
}
