import type { PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import { eachOf } from '../../../../core/sim/each-of.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Message, NodeId } from '../../../../core/sim/message.ts';
import type { Push } from '../messages.ts';
import type { MultiPrimaryOptions } from '../options.ts';
import type { Vector } from '../vectors.ts';

interface Arrived {
  readonly from: NodeId;
  readonly vector: Vector;
}

/**
 * Checks that, after each event handler, a replica has applied every received update whose dependencies are satisfied.
 */
class PromptDelivery implements Listener {
  private readonly context: PropertyContext;
  /** The updates that each node has received but not applied. */
  private readonly arrived: Arrived[][];
  /** The node whose handler ran last. */
  private latest: NodeId | null = null;

  constructor(context: PropertyContext) {
    this.context = context;
    this.arrived = eachOf(context.world.servers, () => []);
  }

  onCrash(node: NodeId): void {
    if (node < this.arrived.length) this.arrived[node] = [];
  }

  // A handler's effects are checked just before the next handler runs.
  onDeliver(from: NodeId, to: NodeId, message: Message, type = message.type): void {
    this.checkLastHandler(to);
    if (type === 'Push') this.arrived[to]!.push({ from, vector: (message as Push).vector });
  }

  onTimeout(node: NodeId): void {
    this.checkLastHandler(node);
  }

  onEnd(): void {
    this.checkLastHandler(null);
  }

  private checkLastHandler(next: NodeId | null): void {
    const node = this.latest;
    this.latest = next;
    const arrived = node === null ? undefined : this.arrived[node];
    if (arrived === undefined || arrived.length === 0) return;
    const { world } = this.context;
    const own = world.diskOf(node!).cell<Vector>('vector', []).value;
    const left = arrived.filter(({ from, vector }) => vector[from]! > (own[from] ?? 0));
    this.arrived[node!] = left;
    const ready = left.find((each) => this.isReady(own, each));
    if (ready === undefined) return;
    const { from, vector } = ready;
    this.context.violate(
      [node!, from],
      `${world.nameOf(node!)} received update ${vector[from]} from ${world.nameOf(from)} and all its dependencies, but did not apply it.`,
      world.now(),
      () => [{ node: node!, atUs: world.now() }],
    );
  }

  private isReady(own: Vector, { from, vector }: Arrived): boolean {
    const { causal } = this.context.options as Pick<MultiPrimaryOptions, 'causal'>;
    if (vector[from] !== (own[from] ?? 0) + 1) return false;
    return !causal || vector.every((count, node) => node === from || (own[node] ?? 0) >= count);
  }
}

export const promptDelivery: PropertyDefinition = {
  name: 'prompt-delivery',
  about: 'A received update is applied as soon as all its dependencies have been applied.',
  source: 'Birman, Schiper & Stephenson, "Lightweight Causal and Atomic Group Multicast", 1991: causal delivery',
  create: (context) => new PromptDelivery(context),
};
