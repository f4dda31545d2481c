import { register } from '../../../../src/core/models/register.ts';
import { NodeDisk } from '../../../../src/core/sim/disk/node-disk.ts';
import type { Message, NodeId } from '../../../../src/core/sim/message.ts';
import { uniform } from '../../../../src/core/sim/random/distributions.ts';
import type { Status } from '../../../../src/core/sim/world.ts';
import type { Command, MultiPaxosMessage, SlotVote } from '../../../../src/protocols/consensus/multi-paxos/messages.ts';
import { MultiPaxos } from '../../../../src/protocols/consensus/multi-paxos/multi-paxos.ts';
import { type MultiPaxosOptions, multiPaxosOptions } from '../../../../src/protocols/consensus/multi-paxos/options.ts';
import type { Ballot } from '../../../../src/protocols/consensus/shared/ballot.ts';
import { FakeHost } from '../../fake-host.ts';

const OPTIONS = {
  leaderTimeout: uniform(150_000, 300_000),
  heartbeat: 50_000,
  batch: 3,
  pipeline: 2,
  catchUp: 4,
  snapshotEvery: 0,
  model: register,
};

/** The ID of a client, outside the range of replica IDs. */
export const CLIENT = 9 as NodeId;

export function id(node: number): NodeId {
  return node as NodeId;
}

export function ballot(round: number, node: number): Ballot {
  return { round, node: id(node) };
}

export function command(sequence: number) {
  const operation = { f: 'write', key: 'x1', value: sequence };
  return { type: 'Request', session: 7, sequence, operation } as const;
}

export interface Reported {
  readonly first?: number;
  readonly chosen?: readonly Command[];
  readonly votes?: readonly SlotVote[];
}

/** Replica n1 of five, which a test drives one event at a time. Its disk syncs either on request or immediately. */
export class ReplicaByHand {
  readonly disk: NodeDisk;
  host!: FakeHost;
  replica!: MultiPaxos;
  private readonly options: object;

  constructor({ instant = true, ...options }: Partial<MultiPaxosOptions> & { readonly instant?: boolean } = {}) {
    this.disk = new NodeDisk(instant);
    this.options = { ...OPTIONS, ...options };
    this.restart();
  }

  /** Restarts the process with the same disk. */
  restart(): this {
    const nodes = [0, 1, 2, 3, 4].map(id);
    this.host = new FakeHost({ id: id(0), nodes, declared: multiPaxosOptions, options: this.options, disk: this.disk });
    this.replica = new MultiPaxos(this.host);
    this.replica.onStart();
    return this;
  }

  sync(): this {
    this.disk.journal.startSync(this.disk.files);
    this.disk.journal.endSync(this.disk.files);
    this.replica.onDurable();
    return this;
  }

  receive(from: number, message: MultiPaxosMessage): this {
    const handlers = this.replica as unknown as Record<string, (from: NodeId, message: MultiPaxosMessage) => void>;
    handlers[`on${message.type}`]!(id(from), message);
    return this;
  }

  ask(...sequences: readonly number[]): this {
    for (const sequence of sequences) this.replica.onRequest(CLIENT, command(sequence));
    return this;
  }

  /**
   * Makes the replica leader of ballot (1, n1) with the given reports from n2 and n3, and discards the messages sent so
   * far.
   */
  elected(...reports: readonly Reported[]): this {
    this.replica.onLeaderTimeout();
    for (const from of [1, 2]) {
      const { first = 1, chosen = [], votes = [] } = reports[from - 1] ?? {};
      this.receive(from, { type: 'Promise', ballot: ballot(1, 0), first, chosen, votes });
    }
    return this;
  }

  votes(first: number, ...voters: readonly number[]): this {
    for (const from of voters) this.receive(from, { type: 'Accepted', ballot: ballot(1, 0), first });
    return this;
  }

  /** Returns the messages of one type sent to a node since the last call. */
  taken<T extends Message>(type: T['type'], to = 1): T[] {
    const sent = this.host.sent.splice(0);
    return sent.flatMap((each) => (each.message.type === type && each.to === to ? [each.message as T] : []));
  }

  /** The applied slots, in order. */
  get applied(): number[] {
    return this.host.observed.flatMap((each) => (each.kind === 'apply' ? [each.index] : []));
  }

  marked(name: string): boolean {
    return this.host.observed.some((each) => each.kind === 'mark' && each.name === name);
  }

  get status(): Status {
    return this.replica.status();
  }
}
