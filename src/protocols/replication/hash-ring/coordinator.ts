import type { Numbered } from '../../../core/protocol/retransmitter.ts';
import type { Reconfigure } from '../../../core/sim/membership.ts';
import type { Handlers, NodeId, Timeouts } from '../../../core/sim/message.ts';
import { Node } from '../../../core/sim/node.ts';
import type { Status } from '../../../core/sim/world.ts';
import { Arrivals } from '../../detection/shared/arrivals.ts';
import { type Layout, NO_LAYOUT, type Ping, type Range, type Ready, type RingMessage } from './messages.ts';
import type { HashRingOptions } from './options.ts';
import { type Placement, placementOf } from './placement.ts';

/**
 * Assigns key ranges to nodes. The coordinator is the only source of membership changes, so all nodes see the changes
 * in the same order. A range moves to its target replicas in steps, and its owner changes only after the new owner has
 * the data.
 */
export class Coordinator
  extends Node<RingMessage, HashRingOptions>
  implements Handlers<Ping | Numbered<Ready> | Reconfigure>, Timeouts<'Check'>
{
  // Persistent state
  protected readonly layout = this.disk.cell<Layout>('layout', NO_LAYOUT);

  // Volatile state
  private readonly arrivals = new Arrivals(this.host, this.nodesOf('replica'), {
    period: this.options.pingInterval,
    window: 10,
  });
  /** The replicas on which each range should be placed, given the nodes that are currently available. */
  private targets: readonly (readonly NodeId[])[] = [];
  private targetsFor = '';
  private isSettled = false;

  override onStart(): void {
    this.becomes('coordinator', { epoch: this.layout.value.number });
    if (this.layout.value.number === 0) this.createLayout();
    this.setTimer('Check', this.options.pingInterval);
  }

  /** Creates the first layout. No data exists yet, so no range needs a handover. */
  private createLayout(): void {
    const members = this.initialMembers.filter((node) => node !== this.id);
    this.layout.value = { ...NO_LAYOUT, members, present: members, salt: Math.floor(this.random() * 2 ** 32) };
    const targets = this.place(members, members);
    this.write({ ranges: targets.map((holders) => ({ epoch: 1, holders, from: null, isWhole: true })) });
    this.announceLayout();
  }

  private announceLayout(): void {
    for (const node of this.nodesOf('replica')) this.tell(node);
  }

  /**
   * Sends the layout to a node. The message is held until the layout is durable, so a crash cannot cause an epoch to be
   * assigned twice.
   */
  protected tell(node: NodeId): void {
    this.send(node, { type: 'News', layout: this.layout.value });
  }

  // === Placement =====================================================================================================

  /**
   * Chooses distinct replicas for each range. Members that are suspected of having failed are used only if too few
   * other nodes are available.
   */
  private place(present: readonly NodeId[], members: readonly NodeId[]): readonly (readonly NodeId[])[] {
    const [first, second] = [this.placementOn(present), this.placementOn(members)];
    return Array.from({ length: this.options.ranges }, (_, range) => {
      const replicas: NodeId[] = [];
      this.choose(first(range), replicas);
      this.choose(second(range), replicas);
      return replicas;
    });
  }

  protected placementOn(nodes: readonly NodeId[]): Placement {
    return placementOf(this.options, nodes, this.layout.value.salt);
  }

  private choose(nodes: Iterable<NodeId>, replicas: NodeId[]): void {
    for (const node of nodes) {
      if (replicas.length === this.options.replicas) return;
      if (this.mayHoldToo(node, replicas)) replicas.push(node);
    }
  }

  /**
   * Consecutive virtual nodes may belong to one machine. If each of them held a replica, a crash of that machine would
   * lose several replicas (DeCandia et al. 2007, section 4.3).
   */
  protected mayHoldToo(node: NodeId, replicas: readonly NodeId[]): boolean {
    return !replicas.includes(node);
  }

  // === Membership ====================================================================================================

  onPing(from: NodeId, { number, sentUs }: Ping): void {
    this.arrivals.noticeOwnPause();
    if (!this.arrivals.takeIn(from, sentUs)) return;
    this.arrivals.suspicions.trust(from);
    if (number < this.layout.value.number) this.tell(from);
  }

  private isSilent(node: NodeId): boolean {
    return this.arrivals.suspicions.has(node);
  }

  onCheckTimeout(): void {
    this.arrivals.noticeOwnPause();
    for (const [node, { lastUs }] of this.arrivals.windows) {
      if (this.now() - lastUs >= this.options.deadAfter) this.arrivals.suspicions.suspect(node);
    }
    this.review();
    this.setTimer('Check', this.options.pingInterval);
  }

  onReconfigure(_from: NodeId, { change, node }: Reconfigure): void {
    const { members, leaving } = this.layout.value;
    const others = leaving.filter((other) => other !== node);
    if (change === 'add') {
      if (!members.includes(node)) this.write({ members: [...members, node] });
      else if (others.length < leaving.length) this.write({ leaving: others });
    } else if (change === 'remove' && members.includes(node) && others.length + 1 < members.length) {
      if (others.length === leaving.length) this.write({ leaving: [...leaving, node] });
    }
    this.review();
  }

  private write(changes: Partial<Layout>): void {
    this.layout.value = { ...this.layout.value, ...changes, number: this.layout.value.number + 1 };
  }

  // === Rebalancing ===================================================================================================

  private review(): void {
    const { members: all, leaving, present: before, ranges } = this.layout.value;
    const members = all.filter((member) => !leaving.includes(member));
    const present = members.filter((member) => !this.isSilent(member));
    if (present.length === 0) return;
    const nodes = `${present} of ${members}`;
    if (nodes !== this.targetsFor) this.targets = this.place(present, members);
    this.targetsFor = nodes;
    const next = ranges.map((range, index) => this.next(range, this.targets[index]!));
    const gone = leaving.filter((node) => ranges.every((range) => !this.isNeeded(node, range)));
    if (!isSame(present, before) || gone.length > 0 || next.some((range, index) => range !== ranges[index])) {
      const isLeft = (node: NodeId) => !gone.includes(node);
      this.write({ members: all.filter(isLeft), leaving: leaving.filter(isLeft), present, ranges: next });
      this.isSettled = false;
      this.announceLayout();
    } else if (!this.isSettled && ranges.every(({ from, isWhole }) => from === null && isWhole)) {
      this.isSettled = true;
      this.observe({ kind: 'ring:settled', number: this.layout.value.number, present });
    }
  }

  /** A node cannot leave while it may hold data that other nodes lack. */
  protected isNeeded(node: NodeId, { holders, from, isWhole }: Range): boolean {
    return holders.includes(node) || !isWhole || (from?.includes(node) ?? false);
  }

  /**
   * Returns the next assignment of a range on the way to its target replicas, or the unchanged assignment if no change
   * is needed yet.
   */
  private next(range: Range, target: readonly NodeId[]): Range {
    // Let a handover in progress finish, unless one of the replicas involved is suspected of having failed.
    if (range.from !== null && !range.holders.some((holder) => this.isSilent(holder))) return range;
    if (range.holders === target) return range;
    const owner = this.nextOwner(range, target);
    const holders = owner === target[0] ? target : [owner, ...target.filter((node) => node !== owner)];
    if (isSame(holders, range.holders)) return range;
    return { epoch: this.epochAfter(range), holders, from: this.sourcesOf(range), isWhole: false };
  }

  protected epochAfter(_range: Range): number {
    return this.layout.value.number + 1;
  }

  /**
   * Returns the replicas of the last epoch in which the range served clients. Replicas of later epochs may not have the
   * data.
   */
  protected sourcesOf({ holders, from }: Range): readonly NodeId[] {
    return from ?? holders;
  }

  /**
   * The intended owner takes over the range once it has all the data. Until then, the current owner or another live
   * replica owns the range.
   */
  private nextOwner(range: Range, target: readonly NodeId[]): NodeId {
    const [wanted] = target;
    const { holders } = range;
    if (this.mayOwn(wanted!, range)) return wanted!;
    if (!this.isSilent(holders[0]!)) return holders[0]!;
    return [...target, ...holders].find((node) => holders.includes(node) && !this.isSilent(node)) ?? wanted!;
  }

  protected mayOwn(node: NodeId, { holders, isWhole }: Range): boolean {
    return holders[0] === node || (isWhole && holders.includes(node));
  }

  onReady(from: NodeId, { range: index, epoch, isWhole, number }: Numbered<Ready>): void {
    const { ranges } = this.layout.value;
    const range = ranges[index]!;
    if (!this.isOfNow(range, epoch)) return;
    if (range.from !== null || (isWhole && !range.isWhole)) {
      const ready = { ...range, from: null, isWhole: isWhole || range.isWhole };
      this.write({ ranges: ranges.with(index, ready) });
    }
    this.send(from, { type: 'Noted', number });
  }

  /** A report from an earlier epoch does not describe the current replicas. */
  protected isOfNow(range: Range, epoch: number): boolean {
    return range.epoch === epoch;
  }

  override status(): Status {
    const { number, members, present, ranges } = this.layout.value;
    const moving = ranges.filter(({ from, isWhole }) => from !== null || !isWhole).length;
    return { number, members, present, moving, suspected: this.arrivals.suspicions.all };
  }
}

function isSame(some: readonly NodeId[], others: readonly NodeId[]): boolean {
  return some.length === others.length && some.every((node, index) => node === others[index]);
}
