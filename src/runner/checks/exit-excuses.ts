import type { Scenario } from '../../scenario/scenario.js';
import type { FaultEffect, Listener } from '../../sim/listening/listener.js';
import type { Observations } from '../../sim/listening/observation.js';
import type { NodeId } from '../../sim/message.js';
import type { Simulation } from '../../sim/simulation.js';
import { isRead } from '../../workloads/workload.js';

export function excusesExits({ faults, nemesis }: Scenario): boolean {
  return [...faults, ...(nemesis?.entries ?? [])].some(({ modifiers }) => modifiers['may-exit'] === true);
}

/**
 * Ends the excuse of `may-exit` once a program has completed an update that began after the disk error. Reads do not
 * count, because other threads may serve them while a program shuts down.
 */
export class ExitExcuses implements Listener {
  private readonly simulation: () => Simulation;
  private readonly workload: Scenario['clients']['workload'];
  /** The processes that have invoked an update since the last disk error. */
  private readonly invoked = new Set<number>();
  private sender: NodeId | null = null;

  constructor({ clients }: Scenario, simulation: () => Simulation) {
    this.workload = clients.workload;
    this.simulation = simulation;
  }

  onFaultEffect(effect: FaultEffect): void {
    if (effect === 'io-error') this.invoked.clear();
  }

  onDeliver(from: NodeId): void {
    this.sender = from;
  }

  onInvoke(_client: NodeId, { process, f }: Observations['invoke']): void {
    if (isRead(this.workload, f)) this.invoked.delete(process);
    else this.invoked.add(process);
  }

  onOk(client: NodeId, { process }: Observations['ok']): void {
    if (!this.invoked.has(process)) return;
    for (const node of this.serversOf(client)) this.simulation().serviceManager.endExitExcuse(node);
  }

  /** A program that reports its own operations does not say which server has responded, unless there is only one. */
  private serversOf(client: NodeId): readonly NodeId[] {
    const { servers, programs } = this.simulation();
    if (!servers.includes(client)) return [this.sender!];
    return programs.servers.size === 1 ? [client, ...programs.servers] : [client];
  }
}
