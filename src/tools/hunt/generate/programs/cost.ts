// A published library can cost as much as a real server. Its load is limited by the work that the probe counted.

import { capabilitiesOf } from '../../../../core/plugin/capabilities-of.ts';
import type { ProtocolDefinition } from '../../../../core/protocol/definition.ts';
import { COSTLY_WORK } from '../../../../core/runner/work.ts';
import type { Document } from '../../../../core/scenario/index.ts';
import type { Microseconds } from '../../../../core/sim/message.ts';
import type { BaseScenario } from '../base-scenario.ts';
import type { Profile } from '../profile.ts';
import { perTime } from '../timing.ts';

/** Nodes are costly if a virtual second takes this much work under the probe's load. */
const COSTLY_SECOND_WORK = COSTLY_WORK / 10;
/** The work that the operations of one fault phase may take. */
const LOAD_WORK = COSTLY_WORK;
/** With fewer operations per client and timeout, most faults would meet none. */
const LEAST_PER_TIMEOUT = 1;
const SECOND_US = 1_000_000;

/** Follows the work of a probe, one virtual second at a time. */
export class CostWatch {
  cost: Profile['cost'];
  private second = { startUs: 0, earlierWork: 0, responses: 0 };

  noteResponse(): void {
    this.second.responses += 1;
  }

  /** @param work the work of the whole probe so far. One busy second does not make a cheap probe costly. */
  isCostlyAt(nowUs: Microseconds, work: number): boolean {
    const { startUs, earlierWork, responses } = this.second;
    if (nowUs - startUs < SECOND_US) return false;
    this.second = { startUs: nowUs, earlierWork: work, responses: 0 };
    const recentWork = work - earlierWork;
    if (work < COSTLY_WORK || (recentWork * SECOND_US) / (nowUs - startUs) < COSTLY_SECOND_WORK) return false;
    this.cost = { operationWork: Math.round(recentWork / Math.max(1, responses)) };
    return true;
  }
}

/** Whether a seed takes about a second or more. The start of an executable is costly even if it has few events. */
export function hasCostlySeeds(protocol: ProtocolDefinition, profile: Pick<Profile, 'cost'> | null): boolean {
  return capabilitiesOf(protocol).runsExecutables || profile?.cost !== undefined;
}

/** Lowers the generated rate of the clients until the fault phase is affordable. */
export function withAffordableLoad(document: Document, base: BaseScenario, { cost, timeoutUs }: Profile): Document {
  if (cost === undefined || !base.generatesClients || base.sets('clients', 'rate')) return document;
  const [scenario] = base.load(document).scenarios;
  if (scenario === undefined) return document;
  const { clients, run } = scenario;
  const clientSeconds = (clients.count * run.forUs) / SECOND_US;
  const affordable = LOAD_WORK / cost.operationWork / clientSeconds;
  const perSecond = Math.max(affordable, (LEAST_PER_TIMEOUT * SECOND_US) / timeoutUs);
  if (clients.ratePerSecond === null || clients.ratePerSecond <= perSecond) return document;
  return { ...document, clients: { ...(document.clients as Document), rate: perTime(perSecond) } };
}
