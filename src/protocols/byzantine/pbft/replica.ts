import type { Reply, Request } from '../../../core/models/client.ts';
import { ReplicatedMachine } from '../../../core/protocol/replicated-machine.ts';
import type { Handlers, Microseconds, NodeId, Timeouts } from '../../../core/sim/message.ts';
import { Node } from '../../../core/sim/node.ts';
import type { Signed } from '../../../core/sim/signatures.ts';
import { Tally } from '../../../core/sim/tally.ts';
import type { Status } from '../../../core/sim/world.ts';
import { CatchUp } from './catch-up.ts';
import {
  digestOf,
  isOpening,
  isProposal,
  isSound,
  liarsAmong,
  type Notary,
  type Place,
  placesFrom,
  quorumOf,
} from './certificates.ts';
import { Checkpoints } from './checkpoints.ts';
import type {
  Certificate,
  Change,
  Checkpoint,
  Commit,
  Digest,
  Executed,
  Forward,
  NewView,
  Opening,
  Order,
  PbftMessage,
  PrePrepare,
  Prepare,
  Progress,
  StableCheckpoint,
  State,
  Statement,
  ViewChange,
} from './messages.ts';
import type { PbftOptions } from './options.ts';
import { tallyOf } from './tallies.ts';

/**
 * The replica's current view, or the view that it has requested. During a view change, the replica does not participate
 * in any view.
 */
export interface ViewHeld {
  readonly number: number;
  readonly isEntered: boolean;
}

const NO_CHECKPOINT: StableCheckpoint = { number: 0, digest: 0, proof: [], state: null };

/**
 * A PBFT replica. There are n = 3f + 1 replicas, of which f may be Byzantine. This class implements normal-case
 * operation and view changes; checkpoints and catch-up are in separate classes. Section numbers refer to Castro &
 * Liskov 1999.
 */
export class Replica
  extends Node<PbftMessage | Reply, PbftOptions>
  implements Notary, Handlers<PbftMessage | Request>, Timeouts<'Patience' | 'Progress'>
{
  // Persistent state
  readonly view = this.disk.cell<ViewHeld>('view', { number: 0, isEntered: true });
  /** The pre-prepare from the latest view for each sequence number. */
  readonly accepted = this.disk.map<PrePrepare, number>('accepted');
  /** The prepared certificate from the latest view for each sequence number. */
  protected readonly prepared = this.disk.map<Certificate, number>('prepared');
  readonly executed = this.disk.log<{ readonly order: Order | null }>('executed');
  readonly checkpoint = this.disk.cell('checkpoint', NO_CHECKPOINT);

  // Volatile state
  readonly machine = new ReplicatedMachine(this.host);
  /** Requests that have been received but not executed. */
  readonly waiting = new Map<Digest, Order>();
  /** The requests that have been assigned a sequence number in the current view. */
  protected readonly numbered = new Set<Digest>();
  /** The highest sequence number in use. */
  last = 0;

  /** The prepare and commit messages of each replica, by sequence number. */
  readonly prepares = new Map<number, Tally<Signed<Statement>>>();
  readonly commits = new Map<number, Tally<Commit>>();
  /** Committed requests that cannot be executed until a request with a lower sequence number has been executed. */
  readonly committed = new Map<number, Order | null>();
  private equivocationView = -1;

  /**
   * The new-view message of the latest view. The message is kept on disk so that it can be resent to replicas that
   * missed it.
   */
  readonly opening = this.disk.cell<Signed<Opening> | null>('opening', null);
  /** When the view-change timer started; null while it is not running. */
  protected waitingSince: Microseconds | null = null;
  /** The request that the view-change timer is waiting for. Executing other requests does not stop the timer. */
  private awaited: Digest | undefined;
  /** The number of times that the view-change timeout has doubled. */
  protected doublings = 0;
  /** The latest view-change message of each replica. */
  protected readonly changes = new Tally<Signed<Change>>();

  readonly checkpoints = new Checkpoints(this, this.host);
  private readonly catchUp = new CatchUp(this, this.host);

  /** f, the number of Byzantine replicas that are tolerated. */
  readonly faulty = liarsAmong(this.nodes.length);

  get quorum(): number {
    return quorumOf(this.nodes.length);
  }

  primaryOf(view: number): NodeId {
    return this.nodes[view % this.nodes.length]!;
  }

  signerOf(signed: Signed<unknown>): NodeId | null {
    return this.signedBy(signed);
  }

  protected get isPrimary(): boolean {
    const { number, isEntered } = this.view.value;
    return isEntered && this.primaryOf(number) === this.id;
  }

  override onStart(): void {
    const { number, state } = this.checkpoint.value;
    if (number > 0) this.machine.restore(number, state);
    for (let next = number + 1; next <= this.executed.length; next += 1)
      this.apply(next, this.executed.at(next)!.order);
    this.last = this.executed.length;
    for (const each of this.accepted.keys()) this.noteNumber(this.accepted.get(each)!);
    this.announce();
    if (!this.view.value.isEntered) this.askForView();
    this.setTimer('Progress', this.options.progress);
  }

  // === Requests (section 4.1) ========================================================================================

  onRequest(client: NodeId, request: Request): void {
    if (this.machine.answersAgain(client, request)) return;
    const order = { client, request };
    this.track(order);
    this.forward(order);
  }

  onForward(_from: NodeId, { order }: Forward): void {
    if (!this.machine.answersAgain(order.client, order.request)) this.track(order);
  }

  /**
   * The primary assigns a sequence number to the request, and a backup starts its view-change timer. During a view
   * change, the timer starts only after a quorum of view-change messages has arrived (section 4.5.2). Otherwise, an
   * isolated replica would keep advancing to later views on its own.
   */
  protected track(order: Order): void {
    this.waiting.set(digestOf(order), order);
    if (this.isPrimary) this.propose(order);
    else if (this.view.value.isEntered) this.waitForPrimary();
  }

  protected forward(order: Order): void {
    const { number, isEntered } = this.view.value;
    if (isEntered && !this.isPrimary) this.send(this.primaryOf(number), { type: 'Forward', order });
  }

  // === Normal case (section 4.2) =====================================================================================

  protected propose(order: Order): void {
    const digest = digestOf(order);
    const number = this.last + 1;
    if (this.numbered.has(digest) || !this.isWithinReach(number)) return;
    const proposal = this.proposalOf({ number, order });
    this.broadcast(proposal);
    this.accept(proposal);
  }

  protected proposalOf({ number, order }: Place): PrePrepare {
    const view = this.view.value.number;
    const statement = this.sign<Statement>({ phase: 'pre-prepare', view, number, digest: digestOf(order) });
    return { type: 'PrePrepare', statement, order };
  }

  /** The low and high water marks keep a faulty primary from exhausting the sequence numbers. */
  protected isWithinReach(number: number): boolean {
    const { number: stable } = this.checkpoint.value;
    return number > stable && number <= stable + 2 * this.options.checkpoint;
  }

  /** Any replica may relay a pre-prepare, because the primary signed it. */
  onPrePrepare(_from: NodeId, proposal: PrePrepare): void {
    const { view, number, digest } = proposal.statement.content;
    if (!this.isIn(view) || !this.isWithinReach(number) || !isProposal(this, proposal)) return;
    const known = this.accepted.get(number)?.statement.content;
    if (known?.view !== view) this.accept(proposal);
    else if (known.digest !== digest) this.noteEquivocation(view);
  }

  /** Reports equivocation at most once per view. */
  private noteEquivocation(view: number): void {
    if (this.equivocationView !== view) this.mark('equivocation-seen');
    this.equivocationView = view;
  }

  isIn(view: number): boolean {
    return this.view.value.isEntered && this.view.value.number === view;
  }

  protected accept(proposal: PrePrepare): void {
    const { content } = proposal.statement;
    this.accepted.set(content.number, proposal);
    this.noteNumber(proposal);
    if (this.isPrimary) this.prepareIfAgreed(content.number);
    else this.multicast({ type: 'Prepare', statement: this.sign<Statement>({ ...content, phase: 'prepare' }) });
  }

  protected noteNumber({ statement }: PrePrepare): void {
    const { view, number, digest } = statement.content;
    if (view !== this.view.value.number) return;
    this.numbered.add(digest);
    this.last = Math.max(this.last, number);
  }

  /** Sends a message to all replicas, including this one. */
  private multicast(message: Prepare | Commit): void {
    this.broadcast(message);
    if (message.type === 'Prepare') this.onPrepare(this.id, message);
    else this.onCommit(this.id, message);
  }

  onPrepare(from: NodeId, { statement }: Prepare): void {
    const { phase, view, number } = statement.content;
    if (phase !== 'prepare' || !this.isWithinReach(number) || this.signerOf(statement) !== from) return;
    const said = tallyOf(this.prepares, number);
    if ((said.get(from)?.content.view ?? 0) > view) return;
    said.set(from, statement);
    this.prepareIfAgreed(number);
  }

  /**
   * Once a replica has the pre-prepare and 2f matching prepares, no other request can be prepared with this sequence
   * number in this view.
   */
  protected prepareIfAgreed(number: number): void {
    const proposal = this.accepted.get(number);
    if (proposal === undefined || !this.isIn(proposal.statement.content.view)) return;
    const { view, digest } = proposal.statement.content;
    if (this.prepared.get(number)?.proposal.statement.content.view === view) return;
    const heard = tallyOf(this.prepares, number);
    if (heard.size < this.quorum - 1) return;
    const prepares = [...heard.values()].filter(({ content, by }) => {
      const isDurable = by !== this.id || this.accepted.durable(number)?.statement.content.view === view;
      return content.view === view && content.digest === digest && by !== this.primaryOf(view) && isDurable;
    });
    if (prepares.length < this.quorum - 1) return;
    this.prepared.set(number, { proposal, prepares });
    this.multicast({ type: 'Commit', view, number, digest });
  }

  onCommit(from: NodeId, commit: Commit): void {
    if (!this.isWithinReach(commit.number)) return;
    const said = tallyOf(this.commits, commit.number);
    if ((said.get(from)?.view ?? 0) > commit.view) return;
    said.set(from, commit);
    this.commitIfAgreed(commit.number);
  }

  /** Once a replica has 2f + 1 matching commits, the request keeps its sequence number in all later views. */
  protected commitIfAgreed(number: number): void {
    const proposal = number > this.executed.length ? this.prepared.get(number)?.proposal : undefined;
    if (proposal === undefined) return;
    const { view, digest } = proposal.statement.content;
    const heard = tallyOf(this.commits, number);
    if (heard.size < this.quorum) return;
    const commits = [...heard].filter(([by, commit]) => {
      const isDurable = by !== this.id || this.prepared.durable(number)?.proposal.statement.content.view === view;
      return commit.view === view && commit.digest === digest && isDurable;
    });
    if (commits.length < this.quorum) return;
    this.committed.set(number, proposal.order);
    this.execute();
  }

  /**
   * A replica counts its own vote only once the vote is durable, because the vote is not sent to the other replicas
   * before then.
   */
  override onDurable(): void {
    for (let number = this.checkpoint.value.number + 1; number <= this.last; number += 1) {
      this.prepareIfAgreed(number);
      this.commitIfAgreed(number);
    }
  }

  execute(): void {
    for (let number = this.executed.length + 1; this.committed.has(number); number += 1) {
      const order = this.committed.get(number)!;
      this.committed.delete(number);
      this.executed.append({ order });
      this.observe({ kind: 'commit', index: number, epoch: this.view.value.number });
      if (order !== null) this.machine.answerWhenApplied(number, order.client);
      this.apply(number, order);
      if (order !== null) this.isServed(digestOf(order));
    }
  }

  protected apply(number: number, order: Order | null): void {
    this.machine.apply(number, order?.request ?? null);
    if (number % this.options.checkpoint !== 0) return;
    const message: Checkpoint = { type: 'Checkpoint', position: this.checkpoints.take(number) };
    this.broadcast(message);
    this.onCheckpoint(this.id, message);
  }

  // === View changes (sections 4.4 and 4.5.2) =========================================================================

  protected announce(): void {
    this.becomes(this.isPrimary ? 'primary' : 'backup', { epoch: this.view.value.number });
  }

  protected waitForPrimary(): void {
    if (this.waitingSince === null) this.startWaiting();
  }

  protected startWaiting(): void {
    this.waitingSince = this.now();
    [this.awaited] = this.waiting.keys();
    this.setTimer('Patience', this.patience());
  }

  protected stopWaiting(): void {
    this.waitingSince = null;
    this.cancelTimer('Patience');
  }

  /** The timeout doubles after each view change, so it eventually exceeds the network delay. */
  protected patience(): Microseconds {
    let timeout = this.options.viewChangeTimeout;
    for (let count = 0; count < this.doublings; count += 1) timeout *= 2;
    return timeout;
  }

  isServed(digest: Digest): void {
    this.numbered.delete(digest);
    if (!this.waiting.delete(digest) || this.isPrimary || digest !== this.awaited) return;
    // A replica that catches up during a view change must not start its timer without a quorum; see `track`.
    if (!this.view.value.isEntered && this.waitingSince === null) return;
    if (this.waitingSince !== null && this.now() - this.waitingSince < this.patience() / 4) {
      this.doublings = Math.max(0, this.doublings - 1);
    }
    this.stopWaiting();
    if (this.waiting.size > 0) this.startWaiting();
  }

  onPatienceTimeout(): void {
    const { number } = this.view.value;
    this.observe({ kind: 'suspect', suspect: this.primaryOf(number) });
    this.changeTo(number + 1);
  }

  protected changeTo(view: number): void {
    this.stopWaiting();
    this.doublings += 1;
    this.view.value = { number: view, isEntered: false };
    this.announce();
    this.askForView();
  }

  protected askForView(): void {
    const { number, digest, proof } = this.checkpoint.value;
    const view = this.view.value.number;
    const change = this.sign({ view, stable: { number, digest }, proof, prepared: this.certificates() });
    this.broadcast({ type: 'ViewChange', change });
    this.onViewChange(this.id, { type: 'ViewChange', change });
  }

  /** The prepared certificates cover every request that this replica may have helped to commit. */
  protected certificates(): readonly Certificate[] {
    return [...this.prepared.keys()].map((number) => this.prepared.get(number)!);
  }

  onViewChange(from: NodeId, { change }: ViewChange): void {
    const { view } = change.content;
    const { number, isEntered } = this.view.value;
    if (view < number || (view === number && isEntered) || this.signerOf(change) !== from) return;
    if ((this.changes.get(from)?.content.view ?? -1) >= view) return;
    if (!isSound(this, change)) {
      this.mark('forgery-refused');
      return;
    }
    this.changes.set(from, change);
    this.joinOthers();
    this.openView();
  }

  /**
   * If f + 1 replicas request later views, at least one of them is correct, so this replica joins the view change
   * without waiting for its timer.
   */
  protected joinOthers(): void {
    const later = [...this.changes.values()].map(({ content }) => content.view);
    const views = later.filter((view) => view > this.view.value.number);
    if (views.length > this.faulty) this.changeTo(Math.min(...views));
  }

  protected openView(): void {
    const { number: view, isEntered } = this.view.value;
    // The view-change timer starts once a quorum has requested this view. Replicas that have already moved to a later
    // view also count, because they no longer resend their view-change message for this view.
    const left = [...this.changes.values()].filter(({ content }) => content.view >= view);
    if (isEntered || left.length < this.quorum) return;
    this.waitForPrimary();
    const changes = left.filter(({ content }) => content.view === view);
    if (changes.length < this.quorum || this.primaryOf(view) !== this.id) return;
    const opening = this.sign({ view, changes, proposals: placesFrom(changes).map((place) => this.proposalOf(place)) });
    this.broadcast({ type: 'NewView', opening });
    this.enter(opening);
  }

  onNewView(_from: NodeId, { opening }: NewView): void {
    const { view } = opening.content;
    const { number, isEntered } = this.view.value;
    if (view < number || (view === number && isEntered)) return;
    if (isOpening(this, opening)) this.enter(opening);
    else this.mark('forgery-refused');
  }

  protected enter(opening: Signed<Opening>): void {
    const { view, changes, proposals } = opening.content;
    // The new-view message is written before the view number, because only the first of the two writes may survive a
    // crash.
    this.opening.value = opening;
    this.view.value = { number: view, isEntered: true };
    this.announce();
    this.numbered.clear();
    this.last = Math.max(...changes.map(({ content }) => content.stable.number));
    for (const proposal of proposals) {
      if (this.isWithinReach(proposal.statement.content.number)) this.accept(proposal);
      else this.noteNumber(proposal);
    }
    this.stopWaiting();
    for (const order of this.waiting.values()) {
      this.track(order);
      this.forward(order);
    }
  }

  // === Checkpoints and catching up (section 4.3) =====================================================================

  onCheckpoint(from: NodeId, message: Checkpoint): void {
    this.checkpoints.onCheckpoint(from, message);
  }

  /** Discards all protocol messages up to the sequence number of a stable checkpoint. */
  stabilise(checkpoint: StableCheckpoint): void {
    this.checkpoint.value = checkpoint;
    this.executed.compact(checkpoint.number + 1);
    const { accepted, prepared, prepares, commits, committed, checkpoints, catchUp } = this;
    const { positions, states } = checkpoints;
    for (const byNumber of [accepted, prepared, prepares, commits, committed, positions, states, catchUp.witnesses]) {
      for (const number of [...byNumber.keys()]) if (number <= checkpoint.number) byNumber.delete(number);
    }
    if (this.isPrimary) for (const order of this.waiting.values()) this.propose(order);
  }

  /** Periodically reports this replica's progress, and repeats messages that may have been lost. */
  onProgressTimeout(): void {
    const { number: view, isEntered } = this.view.value;
    this.broadcast({
      type: 'Progress',
      view,
      isEntered,
      executed: this.executed.length,
      stable: this.checkpoint.value.number,
    });
    if (!isEntered) this.broadcast({ type: 'ViewChange', change: this.changes.get(this.id)! });
    if (this.waitingSince !== null && this.now() - this.waitingSince >= this.options.progress) {
      for (const order of this.waiting.values()) this.forward(order);
    }
    this.setTimer('Progress', this.options.progress);
  }

  onProgress(from: NodeId, progress: Progress): void {
    this.catchUp.onProgress(from, progress);
  }

  onExecuted(from: NodeId, message: Executed): void {
    this.catchUp.onExecuted(from, message, this.enoughWitnesses());
  }

  /** Among f + 1 replicas with matching reports, at least one is correct. */
  protected enoughWitnesses(): number {
    return this.faulty + 1;
  }

  onState(_from: NodeId, { checkpoint }: State): void {
    this.catchUp.onState(checkpoint);
  }

  override status(): Status {
    const { number, isEntered } = this.view.value;
    return {
      view: number,
      isEntered,
      executed: this.executed.length,
      stable: this.checkpoint.value.number,
      waiting: this.waiting.size,
    };
  }
}
