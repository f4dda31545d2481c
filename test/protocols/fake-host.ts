import type { Fields } from '../../src/core/options/fields.ts';
import { defaultOf } from '../../src/core/scenario/fields/leaf.ts';
import { NodeDisk } from '../../src/core/sim/disk/node-disk.ts';
import type { Observation } from '../../src/core/sim/listening/observation.ts';
import type { Message, NodeId } from '../../src/core/sim/message.ts';
import type { Host } from '../../src/core/sim/node.ts';
import { type RandomStream, randomStream } from '../../src/core/sim/random/random.ts';
import { Signatures, type Signed } from '../../src/core/sim/signatures.ts';

/** Where a node's effects end up that is driven by hand: one event in, effects out. */
export class FakeHost implements Host {
  readonly id: NodeId;
  readonly nodes: readonly NodeId[];
  readonly initialMembers: readonly NodeId[];
  readonly disk: NodeDisk;
  readonly options: unknown;
  private readonly roles: Readonly<Record<string, readonly NodeId[]>>;
  /** What left or waits for the disk, in order. */
  readonly sent: { to: NodeId; message: Message }[] = [];
  /** Those of them that wait for no disk. */
  readonly unforced: { to: NodeId; message: Message }[] = [];
  readonly observed: Observation[] = [];
  /** Delays of the timers that are set, by name. */
  readonly timers = new Map<string, number>();
  role = '';
  time = 0;
  /** The number of the last write that a message has had to wait for. */
  private awaitedWrite = 0;
  private readonly signatures = new Signatures('1');
  private readonly stream: RandomStream = randomStream('1', 'fake host');

  constructor(given: {
    id: NodeId;
    nodes: readonly NodeId[];
    options: object;
    /** The protocol's options. Those that the test omits have their defaults, so a new option breaks no test. */
    declared?: Fields;
    disk?: NodeDisk;
    members?: readonly NodeId[];
    /** Who plays which role; all nodes play those that are not named. */
    roles?: Readonly<Record<string, readonly NodeId[]>>;
  }) {
    this.id = given.id;
    this.nodes = given.nodes;
    this.initialMembers = given.members ?? given.nodes;
    const defaults = Object.entries(given.declared ?? {}).map(([name, field]) => [name, defaultOf(field)]);
    this.options = { ...Object.fromEntries(defaults), ...given.options };
    this.roles = given.roles ?? {};
    this.disk = given.disk ?? new NodeDisk(true);
  }

  nodesOf(role = ''): readonly NodeId[] {
    return this.roles[role] ?? this.nodes;
  }

  now(): number {
    return this.time;
  }

  wallClock(): number {
    return this.time;
  }

  random(): number {
    return this.stream();
  }

  /** Cuts the power just after the last message has left. Only the writes that a message waited for survive. */
  losePower(): void {
    this.disk.crash(Math.max(0, this.awaitedWrite - this.disk.journal.durable));
  }

  send(to: NodeId, message: Message): void {
    this.awaitedWrite = this.disk.journal.forced;
    this.sent.push({ to, message });
  }

  sendUnforced(to: NodeId, message: Message): void {
    this.unforced.push({ to, message });
    this.sent.push({ to, message });
  }

  setTimer(name: string, delayUs: number): void {
    this.timers.set(name, delayUs);
  }

  cancelTimer(name: string): void {
    this.timers.delete(name);
  }

  work(name: string, durationUs: number): boolean {
    this.timers.set(name, durationUs);
    return true;
  }

  sign<Content>(content: Content): Signed<Content> {
    return this.signatures.sign(this.id, content);
  }

  signedBy(signed: Signed<unknown>): NodeId | null {
    return this.signatures.signerOf(signed);
  }

  openWork(): number {
    return 0;
  }

  observe(observation: Observation): void {
    this.observed.push(observation);
  }

  mark(name: string): void {
    this.observe({ kind: 'mark', name });
  }

  becomes(role: string, epoch: number): void {
    this.role = role;
    this.observe({ kind: 'role', role, epoch });
  }
}
