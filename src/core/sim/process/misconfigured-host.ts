import type { Core } from '../core.ts';
import type { Message, NodeId } from '../message.ts';
import type { HostServices } from './host-services.ts';
import { LocalHost } from './local-host.ts';
import type { Machine } from './machine.ts';

/** Creates the host for a node's next process. */
export function createHost(machine: Machine, simulation: HostServices, core: Core): LocalHost {
  const isWrong = machine.versions.some(({ identity, addresses }) => identity !== null || addresses.size > 0);
  return new (isWrong ? MisconfiguredHost : LocalHost)(machine, simulation, core);
}

/** The host of a misconfigured process, which has another node's identity or wrong addresses for its peers. */
class MisconfiguredHost extends LocalHost {
  private readonly addresses: ReadonlyMap<NodeId, NodeId>;

  constructor(machine: Machine, simulation: HostServices, core: Core) {
    const { id, versions } = machine;
    super(machine, simulation, core, versions.findLast(({ identity }) => identity !== null)?.identity ?? id);
    this.addresses = new Map(versions.flatMap(({ addresses }) => [...addresses]));
  }

  override send(to: NodeId, message: Message): void {
    super.send(this.addressOf(to), message);
  }

  override sendUnforced(to: NodeId, message: Message): void {
    super.sendUnforced(this.addressOf(to), message);
  }

  private addressOf(node: NodeId): NodeId {
    return this.addresses.get(node) ?? node;
  }
}
