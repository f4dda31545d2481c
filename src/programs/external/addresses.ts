import type { NodeId } from '../../core/sim/message.ts';
import type { Host } from '../../core/sim/node.ts';
import { services } from './services/services.ts';

/** Translates between node IDs and the names in the `src` and `dest` fields of Maelstrom messages. */
export class Addresses {
  /** The names of the servers, in order. */
  readonly servers: readonly string[];
  private readonly names: readonly string[];
  private readonly ids: ReadonlyMap<string, NodeId>;

  constructor(host: Host) {
    // The simulation numbers the servers first, then the clients, and then the services.
    const last = Math.max(...Object.keys(services).map((name) => host.nodesOf(name)[0]!));
    const serviceAt = new Map(Object.keys(services).map((name) => [host.nodesOf(name)[0], name]));
    this.names = Array.from(
      { length: last + 1 },
      (_, id) => serviceAt.get(id as NodeId) ?? host.nodeName!(id as NodeId),
    );
    this.ids = new Map(this.names.map((name, id) => [name, id as NodeId]));
    this.servers = host.nodes.map((node) => this.nameOf(node));
  }

  nameOf(node: NodeId): string {
    return this.names[node]!;
  }

  idOf(name: string): NodeId | null {
    return this.ids.get(name) ?? null;
  }
}
