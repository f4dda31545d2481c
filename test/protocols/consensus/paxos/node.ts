import { NodeDisk } from '../../../../src/core/sim/disk/node-disk.ts';
import type { Message, NodeId } from '../../../../src/core/sim/message.ts';
import { constant, uniform } from '../../../../src/core/sim/random/distributions.ts';
import type { Status } from '../../../../src/core/sim/world.ts';
import type { PaxosMessage } from '../../../../src/protocols/consensus/paxos/messages.ts';
import { paxosOptions } from '../../../../src/protocols/consensus/paxos/options.ts';
import { Paxos } from '../../../../src/protocols/consensus/paxos/paxos.ts';
import type { Ballot } from '../../../../src/protocols/consensus/shared/ballot.ts';
import { FakeHost } from '../../fake-host.ts';

const OPTIONS = {
  proposers: 2,
  start: constant(1000),
  timeout: 100_000,
  backoff: uniform(10_000, 100_000),
  backoffGrowth: 8,
  learnTimeout: 200_000,
};

export function id(node: number): NodeId {
  return node as NodeId;
}

export function ballot(round: number, node: number): Ballot {
  return { round, node: id(node) };
}

/** Proposer n1 of five, which a test drives one event at a time. A restart loses the writes that no message waited for. */
export class PaxosNode {
  readonly disk = new NodeDisk(false);
  host!: FakeHost;
  paxos!: Paxos;
  private readonly self: number;
  private readonly options: typeof OPTIONS;

  constructor(self = 0, given: Partial<typeof OPTIONS> = {}) {
    this.self = self;
    this.options = { ...OPTIONS, ...given };
    this.restart();
  }

  /** Restarts the process with the same disk. */
  restart(): this {
    this.host?.losePower();
    const nodes = [0, 1, 2, 3, 4].map(id);
    this.host = new FakeHost({
      id: id(this.self),
      nodes,
      declared: paxosOptions,
      options: this.options,
      roles: { proposer: nodes.slice(0, this.options.proposers) },
      disk: this.disk,
    });
    this.paxos = new Paxos(this.host);
    this.paxos.onStart();
    return this;
  }

  receive(from: number, message: PaxosMessage): this {
    const handlers = this.paxos as unknown as Record<string, (from: NodeId, message: PaxosMessage) => void>;
    handlers[`on${message.type}`]!(id(from), message);
    return this;
  }

  /** Returns the messages of one type sent since the last call. */
  taken<T extends Message>(type: T['type']): T[] {
    return this.host.sent.splice(0).flatMap(({ message }) => (message.type === type ? [message as T] : []));
  }

  /** Delivers promises for the first ballot from n1, n2 and n3, which report the given votes. */
  promisedBy(votes: readonly (readonly [Ballot, string] | null)[]): this {
    this.paxos.onProposeTimeout();
    const mine = this.status.ballot as Ballot;
    votes.forEach((vote, from) => {
      const accepted = vote === null ? null : { ballot: vote[0], value: vote[1] };
      this.receive(from, { type: 'Promise', ballot: mine, accepted });
    });
    return this;
  }

  get status(): Status {
    return this.paxos.status();
  }
}
