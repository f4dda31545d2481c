import type { Scenario } from '../../core/scenario/scenario.ts';
import type { FaultEffect, Listener } from '../../core/sim/listening/listener.ts';
import type { Observations } from '../../core/sim/listening/observation.ts';
import type { Message, NodeId } from '../../core/sim/message.ts';
import type { Simulation } from '../../core/sim/simulation.ts';
import { isRead } from '../../core/workloads/workload.ts';

export function waivesExits({ faults, nemesis }: Scenario): boolean {
  return [...faults, ...(nemesis?.entries ?? [])].some(({ modifiers }) => modifiers['may-exit'] === true);
}

interface Update {
  readonly client: NodeId;
  /** The nodes that have sent data to the client since the update began. */
  readonly responders: Set<NodeId>;
}

/**
 * Ends the waiver of `may-exit` once a program has completed an update that began after the disk error. Reads do not
 * count, because other threads may serve them while a program shuts down.
 */
export class ExitWaivers implements Listener {
  private readonly simulation: () => Simulation;
  private readonly workload: Scenario['clients']['workload'];
  /** The updates in flight that began after the last disk error, by process. */
  private readonly updates = new Map<number, Update>();
  private sender: NodeId | null = null;

  constructor({ clients }: Scenario, simulation: () => Simulation) {
    this.workload = clients.workload;
    this.simulation = simulation;
  }

  onFaultEffect(effect: FaultEffect): void {
    if (effect === 'io-error') this.updates.clear();
  }

  onDeliver(from: NodeId, to: NodeId, message: Message): void {
    this.sender = from;
    // A packet without data, such as a TCP acknowledgement, comes from the kernel.
    if (!('data' in message)) return;
    for (const { client, responders } of this.updates.values()) if (client === to) responders.add(from);
  }

  onInvoke(client: NodeId, { process, f }: Observations['invoke']): void {
    if (!isRead(this.workload, f)) this.updates.set(process, { client, responders: new Set() });
  }

  onOk(client: NodeId, { process }: Observations['ok']): void {
    const update = this.updates.get(process);
    if (update === undefined) return;
    this.updates.delete(process);
    const { serviceManager } = this.simulation();
    serviceManager.endExitWaiver(client);
    const servers = this.possibleServers(update);
    if (servers.length === 1) serviceManager.endExitWaiver(servers[0]!);
    else for (const server of servers) serviceManager.doubtExitWaiver(server);
  }

  onFail(_client: NodeId, { process }: Observations['fail']): void {
    this.updates.delete(process);
  }

  onInfo(_client: NodeId, { process }: Observations['info']): void {
    this.updates.delete(process);
  }

  /** A program that reports its own operations does not say which server has responded, but its traffic may. */
  private possibleServers({ client, responders }: Update): readonly NodeId[] {
    const { servers, clients, programs } = this.simulation();
    if (!servers.includes(client)) return [this.sender!];
    if (responders.size === 0) return [...programs.servers];
    // Replicas that report their own operations exchange data for other reasons too.
    const isPeer = (node: NodeId) => programs.servers.has(client) && clients.includes(node);
    return [...responders].filter((node) => programs.servers.has(node) && !isPeer(node));
  }
}
