import type { PropertyDefinition } from '../../../../core/checkers/property.ts';
import type { Observations } from '../../../../core/sim/listening/observation.ts';
import type { Message, NodeId } from '../../../../core/sim/message.ts';
import type { Ping } from '../messages.ts';
import { Chains, type Entered } from './chains.ts';

/**
 * Checks each update when it first commits. Every server must have the update, because any one server may be the only
 * survivor of a failure.
 */
class HeldByAll extends Chains {
  private done = 0;
  private hashOfDone = 0;
  /**
   * This list records the first commit in each configuration: the node that committed, and the updates that were
   * already committed at that time.
   */
  private readonly firstCommits: {
    readonly number: number;
    readonly node: NodeId;
    readonly done: number;
    readonly hashOfDone: number;
  }[] = [];
  /** The length of the committed prefix that each server is known to hold. */
  private readonly held = new Map<NodeId, number>();

  onCommit(node: NodeId, { index }: Observations['commit']): void {
    const own = this.entered.get(node);
    if (index <= this.done || own === undefined) return;
    if (own.number > (this.firstCommits.at(-1)?.number ?? 0))
      this.firstCommits.push({ number: own.number, node, done: this.done, hashOfDone: this.hashOfDone });
    this.done = index;
    const expected = this.historyOf(node).prefixHash(index);
    this.hashOfDone = expected;
    // A server that has moved to a later configuration may have truncated its history.
    const members = own.chain.filter((server) => (this.entered.get(server)?.number ?? 0) <= own.number);
    const lacking = members.filter((server) => {
      const history = this.historyOf(server);
      return history.survivingLength < index || history.prefixHash(index) !== expected;
    });
    for (const server of members) if (!lacking.includes(server)) this.held.set(server, index);
    if (lacking.length === 0) return;
    const { world } = this.context;
    this.context.violate(
      [node, ...lacking],
      `${world.nameOf(node)} committed update ${index} in the chain ${this.namesOf(own.chain)}, but the update is not durable on ${this.namesOf(lacking)}.`,
      world.now(),
      undefined,
      index,
    );
  }

  /** A new head must have every committed update, because it has no predecessor from which to fetch them. */
  override onChainEntered(node: NodeId, entered: Entered): void {
    super.onChainEntered(node, entered);
    if (entered.chain[0] !== node || this.isOutdated(entered)) return;
    const history = this.historyOf(node);
    if (this.done === 0 || history.prefixHash(this.done) === this.hashOfDone) return;
    const { world } = this.context;
    this.context.violate(
      [node],
      `${world.nameOf(node)} became the head of the chain ${this.namesOf(entered.chain)}, ` +
        `but lacks some of the ${this.done} committed updates.`,
    );
  }

  /**
   * If a server crashes before persisting its new configuration, no other node can have seen the updates that it
   * committed under that configuration.
   */
  override onCrash(node: NodeId): void {
    super.onCrash(node);
    const durable = this.entered.get(node)?.number ?? 0;
    const { firstCommits } = this;
    // The server may have entered several configurations that it had not persisted before the crash.
    while (firstCommits.at(-1)?.node === node && firstCommits.at(-1)!.number > durable) {
      ({ done: this.done, hashOfDone: this.hashOfDone } = firstCommits.pop()!);
      for (const [server, held] of this.held) this.held.set(server, Math.min(held, this.done));
    }
  }

  onTruncate(node: NodeId, name: string, length: number): void {
    const held = this.held.get(node) ?? 0;
    if (name !== 'history' || length >= held) return;
    this.held.set(node, length);
    // A removed server may truncate committed updates, because it may sync from a new tail that has not caught up.
    if (!this.entered.get(node)?.chain.includes(node)) return;
    this.context.violate(
      [node],
      `${this.context.world.nameOf(node)} discarded all updates after update ${length}, ` +
        `although ${held - length} of them had committed.`,
    );
  }

  /** A new tail may receive reads as soon as it reports that it has caught up. */
  onSend(from: NodeId, _to: NodeId, message: Message, type = message.type): void {
    if (type !== 'Ping' || !(message as Ping).isCaughtUp) return;
    const own = this.entered.get(from);
    if (own?.number !== (message as Ping).number || own.chain.at(-1) !== from) return;
    const { survivingLength } = this.historyOf(from);
    if (survivingLength >= this.done) return;
    if (this.isOutdated(own)) return;
    this.context.violate(
      [from],
      `${this.context.world.nameOf(from)} reported that it had caught up, ` +
        `but its disk holds only ${survivingLength} of the ${this.done} committed updates.`,
    );
  }

  /**
   * Returns true if any server has entered a later configuration. The head and tail of this configuration are then
   * obsolete.
   */
  private isOutdated({ number }: Entered): boolean {
    return [...this.entered.values()].some((other) => other.number > number);
  }
}

export const heldByAll: PropertyDefinition = {
  name: 'held-by-all',
  about: 'Every update that is acknowledged or read is durable on every server in the chain.',
  source: 'van Renesse & Schneider 2004: the tail replies only after all servers have processed an update',
  create: (context) => new HeldByAll(context),
};
