import type { Request } from '../../../../src/core/models/client.ts';
import type { Operation } from '../../../../src/core/models/model.ts';
import { register } from '../../../../src/core/models/register.ts';
import { NodeDisk } from '../../../../src/core/sim/disk/node-disk.ts';
import type { Reconfigure } from '../../../../src/core/sim/membership.ts';
import type { Message, NodeId } from '../../../../src/core/sim/message.ts';
import { uniform } from '../../../../src/core/sim/random/distributions.ts';
import type { Status } from '../../../../src/core/sim/world.ts';
import type {
  AppendEntries,
  Entry,
  RaftMessage,
  RequestVote,
} from '../../../../src/protocols/consensus/raft/messages.ts';
import { raftOptions } from '../../../../src/protocols/consensus/raft/options.ts';
import { Raft } from '../../../../src/protocols/consensus/raft/raft.ts';
import { FakeHost } from '../../fake-host.ts';

/** Options that disable all extensions to Figure 2. */
const OPTIONS = {
  electionTimeout: uniform(150_000, 300_000),
  heartbeat: 50_000,
  batch: 64,
  preVote: false,
  checkQuorum: false,
  reads: 'log',
  clockDrift: 0.01,
  pipeline: false,
  maxInflight: 16,
  handOver: true,
  catchUpRounds: 10,
  snapshotEvery: null,
  snapshotChunk: 4096,
  model: register,
};

export type Options = Partial<Record<keyof typeof raftOptions, unknown>>;

/** The ID of a client, outside the range of server IDs. */
export const CLIENT = 9 as NodeId;

export function id(node: number): NodeId {
  return node as NodeId;
}

export function entry(term: number, value?: number): Entry {
  return { term, command: value === undefined ? null : request(value) };
}

export function request(sequence: number, operation: Partial<Operation> = {}) {
  const asked = { f: 'write', key: 'x1', value: sequence, ...operation };
  return { type: 'Request', session: 7, sequence, operation: asked } as const;
}

/** Server n1 of up to five, which a test drives one event at a time. Its disk syncs only on request. */
export class Server {
  readonly disk: NodeDisk;
  host!: FakeHost;
  raft!: Raft;

  private readonly members: readonly number[];
  private readonly options: Options;

  constructor({
    term = 0,
    log = [] as readonly Entry[],
    votedFor = null as number | null,
    instant = true,
    members = [0, 1, 2, 3, 4] as readonly number[],
    options = {} as Options,
  } = {}) {
    this.members = members;
    this.options = options;
    this.disk = new NodeDisk(instant);
    this.disk.cell('currentTerm', 0).value = term;
    this.disk.cell<number | null>('votedFor', null).value = votedFor;
    for (const each of log) this.disk.log<Entry>('log').append(each);
    if (!instant) this.settle();
    this.restart();
  }

  /** Restarts the process with the same disk. */
  restart(): this {
    const nodes = [0, 1, 2, 3, 4].map(id);
    const options = { ...OPTIONS, ...this.options };
    this.host = new FakeHost({
      id: id(0),
      nodes,
      declared: raftOptions,
      options,
      disk: this.disk,
      members: this.members.map(id),
    });
    this.raft = new Raft(this.host);
    this.raft.onStart();
    return this;
  }

  /** Restarts the server with only the writes that its messages waited for. */
  losePower(): this {
    this.host.losePower();
    return this.restart();
  }

  at(timeUs: number): this {
    this.host.time = timeUs;
    return this;
  }

  /** Syncs the disk without notifying the server. */
  settle(): void {
    if (this.disk.journal.written === this.disk.journal.durable) return;
    this.disk.journal.startSync(this.disk.files);
    this.disk.journal.endSync(this.disk.files);
  }

  sync(): this {
    this.settle();
    this.raft.onDurable();
    return this;
  }

  /** Returns the messages sent since the last call. */
  take(): { to: NodeId; message: Message }[] {
    return this.host.sent.splice(0);
  }

  /** Like `take`, but returns only messages of one type, without their receivers. */
  taken<T extends Message>(type: T['type']): T[] {
    return this.take().flatMap(({ message }) => (message.type === type ? [message as T] : []));
  }

  receive(from: number, message: RaftMessage | Reconfigure | Request): this {
    const handlers = this.raft as unknown as Record<string, (from: NodeId, message: Message) => void>;
    handlers[`on${message.type}`]!.call(this.raft, id(from), message);
    return this;
  }

  /** Elects the server in the next term with votes from n2 and n3, and discards the messages sent so far. */
  elected(): this {
    this.raft.onElectionTimeout();
    this.sync();
    const { term } = this.status;
    for (const voter of [1, 2]) this.receive(voter, { type: 'RequestVoteReply', term: term as number, granted: true });
    this.sync();
    this.take();
    return this;
  }

  get status(): Status {
    return this.raft.status();
  }

  get terms(): number[] {
    const log = this.disk.log<Entry>('log');
    return log.slice(log.firstIndex, log.length).map(({ term }) => term);
  }
}

/** A configuration entry with the given members. */
export function configuration(term: number, ...members: readonly number[]): Entry {
  return { term, command: null, members: members.map(id) };
}

export function requestVote(term: number, lastLogIndex = 0, lastLogTerm = 0): RequestVote {
  return { type: 'RequestVote', term, lastLogIndex, lastLogTerm, transfer: false };
}

export function appendEntries(
  term: number,
  [prevLogIndex, prevLogTerm]: readonly [number, number],
  entries: readonly Entry[] = [],
  leaderCommit = 0,
): AppendEntries {
  return { type: 'AppendEntries', term, prevLogIndex, prevLogTerm, entries, ahead: false, leaderCommit, round: 0 };
}

/** A follower's reply that its log matches up to `index`. */
export function stored(term: number, index: number, round = 0) {
  return { type: 'AppendEntriesReply', term, prevLogIndex: index - 1, success: true, index, round } as const;
}
