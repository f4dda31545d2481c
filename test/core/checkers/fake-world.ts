import type { Moment, PropertyContext, PropertyDefinition } from '../../../src/core/checkers/property.ts';
import type { Model } from '../../../src/core/models/model.ts';
import { NodeDisk } from '../../../src/core/sim/disk/node-disk.ts';
import type { Listener } from '../../../src/core/sim/listening/listener.ts';
import type { NodeId } from '../../../src/core/sim/message.ts';
import type { Status, World } from '../../../src/core/sim/world.ts';

export function id(node: number): NodeId {
  return node as NodeId;
}

/** A fake simulation of servers and clients whose state the test sets directly. */
export class FakeWorld implements World {
  readonly servers: readonly NodeId[];
  readonly clients: readonly NodeId[];
  members: readonly NodeId[];
  time = 0;
  readonly down = new Set<NodeId>();
  readonly paused = new Set<NodeId>();
  readonly liars = new Set<NodeId>();
  /** The time for which a disk blocks each running node. */
  readonly held = new Map<NodeId, number>();
  /** The blocked links, as `from-to` node IDs. */
  readonly blocked = new Set<string>();
  readonly roles = new Map<NodeId, { readonly role: string; readonly epoch: number }>();
  /** The role that the scenario gives each server. */
  declaredRoles: readonly string[] = [];
  /** The status of each node. */
  readonly statuses = new Map<NodeId, Status>();
  /** The number of messages sent, by type. */
  readonly messages = new Map<string, number>();
  private readonly disks: readonly NodeDisk[];

  constructor({ servers = 3, clients = 2, instantDisks = false } = {}) {
    const all = Array.from({ length: servers + clients }, (_, index) => id(index));
    this.servers = all.slice(0, servers);
    this.clients = all.slice(servers);
    this.members = this.servers;
    this.disks = all.map(() => new NodeDisk(instantDisks));
  }

  get membersAndLearners(): readonly NodeId[] {
    return this.members;
  }

  now(): number {
    return this.time;
  }

  nameOf(node: NodeId): string {
    return node < this.servers.length ? `n${node + 1}` : `c${node - this.servers.length + 1}`;
  }

  isUp(node: NodeId): boolean {
    return !this.down.has(node) && !this.paused.has(node);
  }

  isDown(node: NodeId): boolean {
    return this.down.has(node);
  }

  isPaused(node: NodeId): boolean {
    return this.paused.has(node);
  }

  hasLied(node: NodeId): boolean {
    return this.liars.has(node);
  }

  isLying(): boolean {
    return false;
  }

  lyingSince(): null {
    return null;
  }

  isBlocked(from: NodeId, to: NodeId): boolean {
    return this.blocked.has(`${from}-${to}`);
  }

  heldFor(node: NodeId): number {
    return this.isUp(node) ? (this.held.get(node) ?? 0) : Number.POSITIVE_INFINITY;
  }

  silentFor(from: NodeId, to: NodeId): number {
    return this.isBlocked(from, to) ? Number.POSITIVE_INFINITY : 0;
  }

  cut(a: number, b: number): void {
    this.blocked.add(`${a}-${b}`).add(`${b}-${a}`);
  }

  plays(node: NodeId, role: string): boolean {
    return this.declaredRoles[node] === role;
  }

  roleOf(node: NodeId): string {
    return this.roles.get(node)?.role ?? 'follower';
  }

  epochOf(node: NodeId): number {
    return this.roles.get(node)?.epoch ?? 0;
  }

  diskOf(node: NodeId): NodeDisk {
    return this.disks[node]!;
  }

  /** Makes a node's writes durable. */
  sync(node: number): void {
    const { journal, files } = this.diskOf(id(node));
    journal.startSync(files);
    journal.endSync(files);
  }

  statusOf(node: NodeId): Status {
    return this.statuses.get(node) ?? {};
  }

  sent(type: string): number {
    return this.messages.get(type) ?? 0;
  }
}

/** Runs one property on events that a test supplies, and collects its violations. */
export class Trial {
  readonly world: FakeWorld;
  readonly violations: { readonly nodes: readonly NodeId[]; readonly message: string }[] = [];
  /** The events that the trace of each violation would highlight, such as `n2 at 1000`. */
  readonly evidence: string[][] = [];
  readonly undecided: string[] = [];
  /** What the property says that it has not checked. */
  readonly leftOut: string[] = [];
  readonly doubts: string[] = [];
  /** Whether the property has met a case in which it could fail. */
  hasCompared = false;
  readonly listeners: readonly Listener[];

  constructor(
    property: PropertyDefinition,
    world = new FakeWorld(),
    model: Model | null = null,
    options: PropertyContext['options'] = {},
  ) {
    this.world = world;
    const shared = new Map<string, Listener>();
    const context: PropertyContext = {
      world,
      model,
      leaderRole: 'leader',
      options,
      history: [],
      shared: <T extends Listener>(name: string, create: (world: World) => T): T => {
        const made = shared.get(name) ?? create(world);
        shared.set(name, made);
        return made as T;
      },
      violate: (nodes, message, _atUs, evidence = () => []) => {
        this.violations.push({ nodes, message });
        this.evidence.push(evidence().map((moment) => this.describe(moment)));
      },
      compared: () => {
        this.hasCompared = true;
      },
      leavesOut: (what) => this.leftOut.push(what),
      doubts: (what) => this.doubts.push(what),
      inconclusive: (why) => this.undecided.push(why),
    };
    const own = property.create(context);
    this.listeners = [...shared.values(), own];
  }

  private describe({ node, atUs }: Moment): string {
    const hasHappened = Number.isInteger(node) && atUs <= this.world.now();
    if (!hasHappened) throw new Error(`The evidence is not an event of the run: node ${node} at ${atUs}.`);
    return `${this.world.nameOf(node)} at ${atUs}`;
  }

  /** Sets the time of the following events. */
  when(timeUs: number): this {
    this.world.time = timeUs;
    return this;
  }

  /** Sends an event to every listener that implements it, as the kernel would. */
  tell<K extends keyof Listener>(feed: K, ...values: Parameters<NonNullable<Listener[K]>>): this {
    return this.emit(feed, ...values);
  }

  /** Like `tell`, but also accepts a protocol's own observations. */
  emit(feed: string, ...values: unknown[]): this {
    for (const listener of this.listeners) {
      const method = listener[feed as keyof Listener] as ((...values: unknown[]) => void) | undefined;
      method?.apply(listener, values);
    }
    return this;
  }

  get messages(): string[] {
    return this.violations.map(({ message }) => message);
  }
}
