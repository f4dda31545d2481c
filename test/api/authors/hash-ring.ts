// Consistent hashing with virtual nodes (Karger et al. 1997; DeCandia et al. 2007): keys move when a node joins or leaves.

import type {
  Fields,
  Handlers,
  Listener,
  NodeId,
  Numbered,
  PropertyContext,
  Reconfigure,
  Reply,
  Request,
  Timeouts,
  ValuesOf,
} from '../../../src/api/index.ts';
import { defineProtocol, hashOf, Node, Retransmitter } from '../../../src/api/index.ts';

interface Entry {
  readonly value: unknown;
  readonly version: number;
}
interface Ring {
  readonly epoch: number;
  readonly members: readonly NodeId[];
}
export interface View extends Ring {
  readonly type: 'View';
}
export interface Store {
  readonly type: 'Store';
  readonly key: string;
  readonly entry: Entry;
}
export interface Stored {
  readonly type: 'Stored';
  readonly number: number;
}

const options = {
  places: { kind: 'count', about: 'Places of a node on the ring.', default: 16, atLeast: 1 },
  copies: { kind: 'count', about: 'Nodes that hold a key.', default: 3, atLeast: 1 },
  retry: { kind: 'duration', about: 'How long a copy waits for its answer.', default: '30ms' },
} as const satisfies Fields;
type Options = ValuesOf<typeof options>;

/** Returns the replicas of a key: the next distinct nodes on the ring. */
function holdersOf(key: string, members: readonly NodeId[], { places, copies }: Options): readonly NodeId[] {
  const ring = members.flatMap((node) =>
    Array.from({ length: places }, (_, place) => ({ at: hashOf(`${node} ${place}`), node })),
  );
  const start = hashOf(key);
  const inOrder = ring.toSorted((a, b) => Number(a.at < start) - Number(b.at < start) || a.at - b.at);
  return [...new Set(inOrder.map(({ node }) => node))].slice(0, copies);
}

export class Member
  extends Node<View | Store | Stored | Reply, Options>
  implements Handlers<Request | View | Numbered<Store> | Stored | Reconfigure>, Timeouts<'Retry' | 'Tell'>
{
  protected readonly ring = this.disk.cell<Ring>('ring', { epoch: 1, members: this.initialMembers });
  protected readonly entries = this.disk.map<Entry>('entries');
  protected readonly copies = new Retransmitter<Store>(this.host, 'Retry', this.options.retry);

  override onStart(): void {
    this.broadcast({ type: 'View', ...this.ring.value });
    this.setTimer('Tell', 100_000);
  }
  onTellTimeout(): void {
    this.onStart();
  }
  onRetryTimeout(): void {
    this.copies.sendAgain();
  }
  onReconfigure(_from: NodeId, { change, node }: Reconfigure): void {
    const { epoch, members } = this.ring.value;
    const others = members.filter((member) => member !== node);
    this.adopt({ epoch: epoch + 1, members: change === 'add' ? [...others, node] : others });
  }
  onView(_from: NodeId, { epoch, members }: View): void {
    if (epoch > this.ring.value.epoch) this.adopt({ epoch, members });
  }
  protected adopt(ring: Ring): void {
    this.ring.value = ring;
    this.observe({ kind: 'configuration', index: ring.epoch, members: ring.members });
    for (const key of this.entries.keys()) this.copy(key);
  }
  protected copy(key: string): void {
    const entry = this.entries.get(key)!;
    for (const node of holdersOf(key, this.ring.value.members, this.options)) {
      if (node !== this.id) this.copies.send(node, { type: 'Store', key, entry });
    }
  }
  onStore(from: NodeId, { key, entry, number }: Numbered<Store>): void {
    if ((this.entries.get(key)?.version ?? -1) < entry.version) this.entries.set(key, entry);
    this.send(from, { type: 'Stored', number });
  }
  onStored(_from: NodeId, { number }: Stored): void {
    this.copies.answered(number);
  }
  onRequest(client: NodeId, { session, sequence, operation: { f, key, value } }: Request): void {
    const reply = { type: 'Reply', session, sequence } as const;
    const [first] = holdersOf(key, this.ring.value.members, this.options);
    if (first !== this.id) {
      this.send(client, { ...reply, result: { outcome: 'redirect', hint: first! } });
      return;
    }
    if (f === 'write') {
      this.entries.set(key, { value, version: this.now() });
      this.copy(key);
    }
    const read = f === 'read' ? (this.entries.get(key)?.value ?? null) : null;
    this.send(client, { ...reply, result: { outcome: 'ok', value: read } });
  }
}

/** Checks that every key is on all its replicas at the end of the run. */
class WellPlaced implements Listener {
  private readonly context: PropertyContext;

  constructor(context: PropertyContext) {
    this.context = context;
  }

  onEnd(): void {
    const { world } = this.context;
    const held = (node: (typeof world.members)[number]) => world.diskOf(node).map<Entry>('entries');
    const keys = new Set(world.members.flatMap((node) => [...held(node).keys()]));
    for (const key of keys) {
      for (const node of holdersOf(key, world.members, { places: 16, copies: 3, retry: 0 })) {
        if (!held(node).has(key)) this.context.violate([node], `${world.nameOf(node)} does not hold ${key}.`);
      }
    }
  }
}

/** A planted bug: keys are never transferred to new members. */
class Sedentary extends Member {
  protected override adopt(ring: Ring): void {
    this.ring.value = ring;
    this.observe({ kind: 'configuration', index: ring.epoch, members: ring.members });
  }
}

export default defineProtocol<Request | View | Numbered<Store> | Stored | Reconfigure, 'Retry' | 'Tell'>({
  name: 'hash-ring',
  about: 'Keys are spread over a ring of virtual nodes, and move when nodes join or leave.',
  node: Member,
  nodes: 5,
  receives: { Request: true, View: true, Store: true, Stored: true, Reconfigure: true },
  timers: { Retry: true, Tell: true },
  options,
  disk: ['ring', 'entries'],
  workloads: ['register'],
  promises: () => ['well-placed'],
  properties: [
    {
      name: 'well-placed',
      about: 'Every key is held by all who are to hold it.',
      source: 'DeCandia et al. 2007, section 4.2',
      create: (context) => new WellPlaced(context),
    },
  ],
  bugs: [
    {
      name: 'keys-stay',
      about: 'Keys stay where they are when the ring changes.',
      source: 'DeCandia et al. 2007, section 4.2',
      caughtBy: 'well-placed',
      node: Sedentary,
    },
  ],
  liveness: ['progress'],
  survives: ['pause', 'link', 'reconfigure', 'message'],
  cooperates: ['reconfigure'],
});
