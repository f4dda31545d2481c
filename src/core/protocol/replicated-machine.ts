import type { Reply, Request, Result } from '../models/client.ts';
import type { Json } from '../models/model.ts';
import type { NodeId } from '../sim/message.ts';
import type { Host } from '../sim/node.ts';
import {
  applyCommand,
  earlierResult,
  emptyState,
  fromJson,
  type ReplicatedOptions,
  type ReplicatedState,
  readOnlyResult,
  toJson,
} from './state-machine.ts';

/**
 * A replica's state machine and the clients that are waiting for it. The protocol decides the order of commands. This
 * class then applies each command exactly once, even if the client retried it, and sends the reply.
 *
 *     machine = new ReplicatedMachine(this.host);
 */
export class ReplicatedMachine {
  /** The coverage marks that this class can record. Include them in the `marks` field of the protocol definition. */
  static readonly marks = {
    'duplicate-suppressed': 'a command appeared twice in the log but took effect only once',
  } as const;

  /** The index of the last applied command, or 0 if there is none. */
  applied = 0;
  protected readonly host: Host;
  private state: ReplicatedState = emptyState();
  /** The client waiting for the command at each index. */
  private readonly waiting = new Map<number, NodeId>();

  /** @param host the host of the owning node, whose protocol must list `workloads` */
  constructor(host: Host) {
    this.host = host;
  }

  private get model() {
    return (this.host.options as ReplicatedOptions).model!;
  }

  // --- Requests ---

  /** If the request is a retry of a command that was already applied, resends the reply and returns true. */
  answersAgain(client: NodeId, request: Request): boolean {
    const earlier = this.resultOf(request);
    if (earlier === undefined) return false;
    this.reply(client, request, earlier);
    return true;
  }

  /** Redirects a client to the node in `hint`, or to any other node if `hint` is null. */
  redirect(client: NodeId, request: Request, hint: NodeId | null): void {
    this.reply(client, request, { outcome: 'redirect', hint });
  }

  /** Replies to the client once the command at this index is applied. */
  answerWhenApplied(index: number, client: NodeId): void {
    this.waiting.set(index, client);
  }

  /**
   * Forgets the waiting clients, because this replica no longer controls which commands end up at their log indexes.
   * The clients will retry at a different replica.
   */
  forgetClients(): void {
    this.waiting.clear();
  }

  isRead({ operation }: Request): boolean {
    return this.model.operations[operation.f]?.readOnly === true;
  }

  /** Serves a read from the local state, without a log entry or any state change. */
  answerRead(client: NodeId, request: Request): void {
    this.reply(client, request, readOnlyResult(this.model, this.state, request));
  }

  reply(client: NodeId, { session, sequence }: Request, result: Result): void {
    const answer: Reply = { type: 'Reply', session, sequence, result };
    this.host.send(client, answer);
  }

  // --- Applying commands ---

  /**
   * Applies the command at an index, reports it, and replies to the waiting client. A null command is an internal no-op
   * entry.
   */
  apply(index: number, command: Request | null): Result | null {
    this.applied = index;
    if (command === null) {
      this.host.observe({ kind: 'apply', index, session: -1, sequence: 0, duplicate: false });
      return null;
    }
    const { session, sequence } = command;
    const earlier = this.resultOf(command);
    if (earlier !== undefined) this.host.mark('duplicate-suppressed');
    this.host.observe({ kind: 'apply', index, session, sequence, duplicate: earlier !== undefined });
    const result = earlier ?? applyCommand(this.model, this.state, command);
    const client = this.waiting.size === 0 ? undefined : this.waiting.get(index);
    if (client !== undefined) {
      this.waiting.delete(index);
      this.reply(client, command, result);
    }
    return result;
  }

  /**
   * Returns the stored result of an already applied command, or undefined if it is new (Ongaro's thesis, section 6.3).
   */
  protected resultOf(request: Request): Result | undefined {
    return earlierResult(this.state, request);
  }

  // --- Snapshots ---

  /** Returns the applied state as JSON data. */
  snapshot(): Json {
    return toJson(this.state);
  }

  /**
   * Replaces the state with a snapshot that covers entries up to `index`. A null snapshot resets to the empty state.
   */
  restore(index: number, snapshot: Json | null): void {
    this.state = snapshot === null ? emptyState() : fromJson(snapshot);
    this.applied = index;
    this.host.observe({ kind: 'restore', index });
  }
}
