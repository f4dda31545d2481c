// Decides when generated clients end a run with reads from every server, and what those reads must show.
import { conservation } from '../../checkers/conservation.js';
import { linearizable } from '../../checkers/linearizable.js';
import { progress } from '../../checkers/liveness/progress.js';
import { readsConverge } from '../../checkers/liveness/reads-converge.js';
import { readYourWrites } from '../../checkers/session-guarantees.js';
import type { Document } from '../../scenario/index.js';
import type { Scenario } from '../../scenario/scenario.js';
import { finalReadOf } from '../../workloads/workload.js';
import type { BaseScenario } from './base-scenario.js';

/**
 * Whether the protocol declares `reads-converge`, or has guarantees that imply it. Linearizability implies it too, but
 * is a stronger check of the same reads.
 */
export function mustConvergeOnReads({ protocol, options, expect }: Scenario): boolean {
  const liveness = [...(protocol.promisesEventually?.(options) ?? protocol.liveness)];
  if (liveness.includes(readsConverge.name)) return true;
  const checks = ({ name }: { readonly name: string }) => expect.always.some(({ property }) => property === name);
  if (!liveness.includes(progress.name) || checks(linearizable)) return false;
  return checks(conservation) || (checks(readYourWrites) && protocol.convergesOn !== undefined);
}

/** Returns null if the workload cannot only read, or if the user has decided how the clients end. */
export function withFinalReads(document: Document, { clients }: Scenario, base: BaseScenario): Document | null {
  const isFixed = ['finalReads', 'until', 'maelstrom'].some((field) => base.sets('clients', field));
  if (isFixed || clients.count === 0 || finalReadOf(clients.workload!) === undefined) return null;
  return { ...document, clients: { ...(document.clients as Document), finalReads: true } };
}
