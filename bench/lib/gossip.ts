import type * as Library from '../../src/api/index.ts';
import type { NodeId } from '../../src/api/index.ts';

interface Rumour {
  readonly type: 'Rumour';
}

/** A protocol file of a few lines, for a given build: each node passes every rumour on to anybody. Nearly all of it is the kernel. */
export function gossip({ defineProtocol, Node }: typeof Library): Library.ProtocolDefinition {
  class Gossiper extends Node<Rumour, { readonly rumours: number }> {
    override onStart(): void {
      for (let count = 0; count < this.options.rumours; count += 1) this.onRumour();
    }

    onRumour(): void {
      this.send(Math.floor(this.random() * this.nodes.length) as NodeId, { type: 'Rumour' });
    }
  }

  return defineProtocol<Rumour, never>({
    name: 'gossip',
    about: 'Every rumour goes on to anybody.',
    nodes: 100,
    node: Gossiper,
    receives: { Rumour: true },
    timers: {},
    options: { rumours: { kind: 'count', about: 'With how many each node begins.', default: 5 } },
  });
}
