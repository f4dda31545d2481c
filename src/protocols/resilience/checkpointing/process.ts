import type { Reply, Request } from '../../../core/models/client.ts';
import type { NodeId, Timeouts } from '../../../core/sim/message.ts';
import { Node } from '../../../core/sim/node.ts';
import type { Status } from '../../../core/sim/world.ts';
import { Channels } from './channels.ts';
import type { Checkpoint } from './checkpoint.ts';
import type { ChannelMessage, CheckpointingMessage, Confirm, Marker, Payment, Saved } from './messages.ts';
import type { CheckpointingOptions } from './options.ts';
import { initialWallet, pay, processOf, receive, type Wallet } from './payments.ts';

/** A checkpoint in progress. */
export interface Recording {
  readonly number: number;
  readonly checkpoint: Checkpoint;
  /** The peers whose marker message has not arrived. Messages from these peers are recorded as channel state. */
  readonly open: Set<NodeId>;
  readonly underWay: ChannelMessage[][];
}

/** A reply that is withheld until its result can no longer be rolled back (output commit). */
interface Output {
  readonly client: NodeId;
  readonly reply: Reply;
  /** The reply can be sent once this checkpoint is complete. */
  readonly heldBy: number;
}

/** An external event that changes the state. Execution between inputs is deterministic. */
export type Input = { readonly request: Request } | { readonly from: NodeId; readonly payment: Payment };

type Phase = 'running' | 'saving' | 'stopped' | 'loading';

/**
 * A process that holds money, pays other processes and takes checkpoints. The process delays each reply until no crash
 * can undo the result. Rollback is implemented in `recovery.ts`.
 */
export abstract class Process
  extends Node<CheckpointingMessage | Reply, CheckpointingOptions>
  implements Timeouts<'Checkpoint' | 'Save' | 'Retry'>
{
  // === State =========================================================================================================

  // Persistent state
  /** The recovery epoch, or null before the first start. */
  protected readonly epoch = this.disk.cell<number | null>('epoch', null);
  protected readonly checkpoints = this.disk.map<Checkpoint, number>('checkpoints');
  /** With `method: logging`, the inputs received since the last checkpoint. */
  protected readonly inputs = this.disk.log<Input>('inputs');

  // Volatile state
  protected phase: Phase = 'stopped';
  protected till: Wallet = initialWallet;
  protected readonly channels = new Channels(this.host);
  /** The number of the most recently started checkpoint, and the application state when that checkpoint started. */
  protected latest = 0;
  protected tillThen: Wallet = initialWallet;
  protected recording: Recording | null = null;
  /** This process will never roll back past this checkpoint. */
  protected complete = 0;
  /** The processes that have saved their part of each checkpoint. */
  protected readonly saved = new Map<number, Set<NodeId>>();
  protected isDue = false;
  /** Queued requests and pending replies, keyed by session. */
  protected readonly requests = new Map<number, { readonly client: NodeId; readonly request: Request }>();
  protected readonly outputs = new Map<number, Output>();
  private isRetrying = false;

  protected get isCoordinated(): boolean {
    return this.options.method === 'coordinated';
  }

  protected get isLogging(): boolean {
    return this.options.method === 'logging';
  }

  /** Resumes work, starting with the messages and requests that were queued. */
  protected run(): void {
    this.phase = 'running';
    this.becomes('running', { epoch: this.epoch.value! });
    this.setTimer('Checkpoint', this.draw(this.options.interval));
    this.processQueued();
  }

  private processQueued(): void {
    for (const peer of this.peers) this.takeFrom(peer);
    for (const [session, { client, request }] of this.requests) {
      if (this.phase !== 'running') return;
      this.requests.delete(session);
      this.serve(client, request);
    }
    this.beginIfDue();
  }

  // === Clients =======================================================================================================

  onRequest(client: NodeId, request: Request): void {
    this.requests.set(request.session, { client, request });
    if (this.phase === 'running') this.processQueued();
  }

  private serve(client: NodeId, request: Request): void {
    const { session, sequence, operation } = request;
    const { f, key: account } = operation;
    const process = processOf(account, this.nodes);
    if (process !== this.id) {
      this.send(client, { type: 'Reply', session, sequence, result: { outcome: 'redirect', hint: process } });
    } else if (f === 'read') {
      const heldBy = this.till === this.tillThen ? this.latest : this.latest + 1;
      this.replyWhenFinal(client, request, this.till.payments[account] ?? 0, heldBy);
    } else {
      const before = this.till.receipts[session];
      if (before !== undefined && before.sequence > sequence) return;
      if (before?.sequence === sequence) {
        this.mark('duplicate-suppressed');
      } else {
        if (this.isLogging) this.log({ request });
        this.carryOut(request);
      }
      const { number, heldBy } = this.till.receipts[session]!;
      this.replyWhenFinal(client, request, number, heldBy);
    }
  }

  /** Appends an input to the log. Outgoing messages are then delayed until the log entry is durable. */
  protected log(input: Input): void {
    this.inputs.append(input);
  }

  protected carryOut(request: Request): void {
    const { till, to, amount } = pay(this.till, request, this.latest + 1);
    this.till = till;
    const payee = processOf(to, this.nodes);
    if (payee === this.id) this.till = receive(this.till, amount);
    else this.payTo(payee, amount);
  }

  protected payTo(to: NodeId, amount: number): void {
    this.observe({ kind: 'money:paid', to, amount });
    this.put(to, { type: 'Payment', epoch: this.epoch.value!, number: this.channels.nextNumber(to), amount });
  }

  /** Clients cannot roll back, so a reply is held until its result is permanent (output commit). */
  private replyWhenFinal(client: NodeId, { session, sequence }: Request, value: number, heldBy: number): void {
    const reply: Reply = { type: 'Reply', session, sequence, result: { outcome: 'ok', value } };
    this.outputs.set(session, { client, reply, heldBy });
    this.release();
  }

  private release(): void {
    for (const [session, { client, reply, heldBy }] of this.outputs) {
      if (!this.isFinal(heldBy)) continue;
      this.outputs.delete(session);
      this.send(client, reply);
    }
  }

  /**
   * With message logging, every result is final: replay reproduces the result, and replies are sent only after the log
   * is durable.
   */
  protected isFinal(heldBy: number): boolean {
    return this.isLogging || heldBy <= this.complete;
  }

  // === Channels ======================================================================================================

  onPayment(from: NodeId, message: Payment): void {
    this.arrives(from, message);
  }

  onMarker(from: NodeId, message: Marker): void {
    this.arrives(from, message);
  }

  onSaved(from: NodeId, message: Saved): void {
    this.arrives(from, message);
  }

  private put(to: NodeId, message: ChannelMessage): void {
    this.channels.send(to, message);
    this.retryLater();
  }

  private arrives(from: NodeId, message: ChannelMessage): void {
    if (!this.isOfNow(message)) {
      this.mark('old-message-refused');
      return;
    }
    if (this.phase === 'stopped' || this.phase === 'loading') return;
    this.channels.keep(from, message);
    if (this.phase === 'running') this.processQueued();
    this.channels.confirm(from);
  }

  /**
   * Returns false for a message from a different recovery epoch, because a rollback has undone the sending of that
   * message.
   */
  protected isOfNow({ epoch }: { readonly epoch: number }): boolean {
    return epoch === this.epoch.value;
  }

  private takeFrom(peer: NodeId): void {
    while (this.phase === 'running') {
      const message = this.channels.next(peer);
      if (message === undefined) return;
      this.take(peer, message);
    }
  }

  protected take(from: NodeId, message: ChannelMessage): void {
    // Begin the checkpoint before counting the marker as received, so that the marker is not part of the recorded
    // state.
    if (message.type === 'Marker' && message.checkpoint > this.latest) this.begin(message.checkpoint);
    this.channels.taken(from);
    const { recording } = this;
    if (message.type === 'Marker') {
      recording?.open.delete(from);
      this.saveIfComplete();
      return;
    }
    if (recording?.open.has(from)) this.noteUnderWay(recording.underWay[from]!, message);
    if (message.type === 'Saved') {
      this.hasSaved(from, message.checkpoint);
      return;
    }
    if (this.isLogging) this.log({ from, payment: message });
    this.receive(from, message);
  }

  protected noteUnderWay(underWay: ChannelMessage[], message: ChannelMessage): void {
    underWay.push(message);
    if (message.type === 'Payment') this.mark('payment-under-way');
  }

  protected receive(from: NodeId, { amount }: Payment): void {
    this.observe({ kind: 'money:received', from, amount });
    this.till = receive(this.till, amount);
  }

  onConfirm(from: NodeId, message: Confirm): void {
    if (this.isOfNow(message)) this.channels.confirmed(from, message.upTo);
  }

  /** Retransmits unanswered recovery requests. Returns true if this process is leading a recovery. */
  protected abstract askAgain(): boolean;

  protected retryLater(): void {
    if (this.isRetrying) return;
    this.isRetrying = true;
    this.setTimer('Retry', this.options.retry);
  }

  onRetryTimeout(): void {
    this.isRetrying = false;
    if (this.phase === 'running' || this.phase === 'saving') this.channels.sendAgain();
    const isAsking = this.askAgain();
    if (isAsking || !this.channels.isConfirmed) this.retryLater();
  }

  // === Checkpoints ===================================================================================================

  onCheckpointTimeout(): void {
    this.isDue = true;
    this.beginIfDue();
  }

  private beginIfDue(): void {
    const isIdle = this.phase === 'running' && this.recording === null && this.complete === this.latest;
    // Before the first payment, a crash cannot lose any work. After the first payment, all the time that the process
    // runs counts as work, even if it receives no requests.
    const hasWorked = this.latest > 0 || this.till !== this.tillThen;
    if (this.isDue && isIdle && hasWorked) this.begin(this.latest + 1);
  }

  /**
   * Starts a checkpoint. Several processes may start the same checkpoint concurrently. Every other process starts the
   * checkpoint when it receives the first marker message.
   */
  protected begin(number: number): void {
    this.isDue = false;
    this.cancelTimer('Checkpoint');
    this.latest = number;
    this.tillThen = this.till;
    const underWay = this.nodes.map((): ChannelMessage[] => []);
    const open = new Set(this.isCoordinated ? this.peers : []);
    this.recording = { number, checkpoint: this.copy(underWay), open, underWay };
    this.observe({ kind: 'checkpoint:recorded', number });
    for (const peer of open) this.announceCheckpoint('Marker', number, peer);
    this.saveIfComplete();
  }

  private announceCheckpoint(type: 'Marker' | 'Saved', checkpoint: number, peer: NodeId): void {
    this.put(peer, { type, epoch: this.epoch.value!, number: this.channels.nextNumber(peer), checkpoint });
  }

  /**
   * Copies the process state. In-flight messages are recorded by the receiver in coordinated checkpoints, and by the
   * sender otherwise.
   */
  protected copy(underWay: readonly (readonly ChannelMessage[])[]): Checkpoint {
    const { position } = this.channels;
    const unconfirmed = this.isCoordinated ? this.nodes.map(() => []) : position.unconfirmed;
    return { till: this.till, position: { ...position, unconfirmed }, underWay, logged: this.inputs.length };
  }

  protected saveIfComplete(): void {
    if (this.recording === null || this.recording.open.size > 0) return;
    this.phase = 'saving';
    this.becomes('saving', { epoch: this.epoch.value! });
    this.setTimer('Save', this.draw(this.options.save));
  }

  onSaveTimeout(): void {
    const { number } = this.recording!;
    this.checkpoints.set(number, this.contentOf(this.recording!));
    this.recording = null;
    if (this.isCoordinated) {
      for (const peer of this.peers) this.announceCheckpoint('Saved', number, peer);
      this.hasSaved(this.id, number);
    } else {
      this.completes(number);
    }
    this.run();
  }

  protected contentOf({ checkpoint }: Recording): Checkpoint {
    return checkpoint;
  }

  private hasSaved(process: NodeId, number: number): void {
    if (number <= this.complete) return;
    const savers = this.saved.get(number) ?? new Set();
    this.saved.set(number, savers.add(process));
    if (savers.size === this.nodes.length) this.completes(number);
  }

  private completes(number: number): void {
    this.complete = number;
    this.saved.delete(number);
    // Any uncoordinated checkpoint may be needed for a recovery line, so all of them are kept.
    if (this.options.method !== 'uncoordinated') this.drop((other) => other < number);
    if (this.isLogging) this.inputs.compact(this.checkpoints.get(number)!.logged + 1);
    this.release();
  }

  protected drop(isOver: (checkpoint: number) => boolean): void {
    for (const number of [...this.checkpoints.keys()]) if (isOver(number)) this.checkpoints.delete(number);
  }

  override status(): Status {
    return {
      phase: this.phase,
      epoch: this.epoch.value,
      money: this.till.money,
      payments: this.till.payments,
      checkpoint: this.complete,
    };
  }
}
