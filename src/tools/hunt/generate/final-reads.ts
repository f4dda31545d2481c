// Decides when generated clients end a run with reads from every server, and what those reads must show.
import { conservation } from '../../../core/checkers/conservation.ts';
import { linearizable } from '../../../core/checkers/linearizable.ts';
import { progress } from '../../../core/checkers/liveness/progress.ts';
import { readsConverge } from '../../../core/checkers/liveness/reads-converge.ts';
import { readYourWrites } from '../../../core/checkers/session-guarantees.ts';
import type { Document } from '../../../core/scenario/index.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import { finalReadOf } from '../../../core/workloads/workload.ts';
import type { BaseScenario } from './base-scenario.ts';

function checks({ expect }: Scenario, { name }: { readonly name: string }): boolean {
  return expect.always.some(({ property }) => property === name);
}

/** Whether the user or the protocol requires `reads-converge`, or the protocol has guarantees that imply it. */
export function mustConvergeOnReads(scenario: Scenario, base: BaseScenario): boolean {
  return base.declares(readsConverge.name, scenario) || (readsShowUpdates(scenario, base) && !abortsByChance(scenario));
}

/** With a probability such as `voteYes`, a correct commit protocol may abort any number of reads in a row. */
function abortsByChance({ protocol, options }: Scenario): boolean {
  if (protocol.transactions === undefined) return false;
  return Object.entries(protocol.options).some(([name, { kind }]) => kind === 'share' && options[name] !== 1);
}

/** Whether the protocol's guarantees imply that a read which succeeds shows every finished update. */
function readsShowUpdates(scenario: Scenario, base: BaseScenario): boolean {
  const { protocol } = scenario;
  if (!base.checksOf(scenario).promised.includes(progress.name)) return false;
  const convergesWithSessions = checks(scenario, readYourWrites) && protocol.convergesOn !== undefined;
  return checks(scenario, linearizable) || checks(scenario, conservation) || convergesWithSessions;
}

/** Whether only final reads can reveal a lost update. With linearizability, any read can, unless conflicts abort it. */
export function needsFinalReads(scenario: Scenario, base: BaseScenario): boolean {
  return (
    (base.declares(readsConverge.name, scenario) || readsShowUpdates(scenario, base)) &&
    (scenario.protocol.transactions !== undefined || !checks(scenario, linearizable))
  );
}

/**
 * Returns null if the workload has no operation for final reads, or if the user has configured how the clients finish.
 */
export function withFinalReads(document: Document, { clients }: Scenario, base: BaseScenario): Document | null {
  const isFixed = ['finalReads', 'until', 'maelstrom', 'from'].some((field) => base.sets('clients', field));
  if (isFixed || clients.count === 0 || finalReadOf(clients.workload!) === undefined) return null;
  return { ...document, clients: { ...(document.clients as Document), finalReads: true } };
}
