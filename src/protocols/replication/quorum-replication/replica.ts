import type { Reply, Request, Result } from '../../../core/models/client.ts';
import { majorityOf } from '../../../core/protocol/quorum.ts';
import type { Handlers, NodeId, Timeouts } from '../../../core/sim/message.ts';
import { Node } from '../../../core/sim/node.ts';
import type { Status } from '../../../core/sim/world.ts';
import type { Claim, HandedOff, HandOff, Held, Query, QuorumMessage, Store, Stored } from './messages.ts';
import { hintName } from './on-disk.ts';
import type { QuorumOptions } from './options.ts';
import { preferenceList } from './preference-list.ts';
import { compareVersions, type Entry } from './versions.ts';

/**
 * The number of times that a node polls for the version that another coordinator is choosing, before the node reports
 * an unknown outcome.
 */
const MAX_POLLS = 3;

/** The coordinator's state for one client operation. */
interface Operation {
  readonly number: number;
  readonly client: NodeId;
  readonly request: Request;
  /**
   * Maps each contacted node to the replica that it represents. A fallback node represents an unresponsive replica, and
   * every other node represents itself.
   */
  readonly asked: Map<NodeId, NodeId>;
  /** The responses received in the current phase, keyed by replica. */
  readonly answers: Map<NodeId, Held | Stored>;
  /** The entry that phase 2 stores, or null during phase 1. */
  entry: Entry | null;
  /** The number of unsuccessful polls for the version that another coordinator is choosing. */
  looks: number;
  /**
   * The entry that a completed read returned, which is used for read repair. The field is null until the read
   * completes.
   */
  repairs: Entry | null;
}

/** A write that a fallback node stores for an unresponsive replica. */
export interface Hint {
  readonly replica: NodeId;
  readonly key: string;
  readonly entry: Entry;
}

/**
 * Implements one leaderless replicated register per key (Attiya, Bar-Noy & Dolev 1995; Lynch & Shvartsman 1997). Any
 * node can coordinate an operation. The coordinator first queries a read quorum. It then stores a value on a write
 * quorum: the new value for a write, or the latest value that it found for a read.
 */
export class Replica
  extends Node<QuorumMessage | Reply, QuorumOptions>
  implements Handlers<QuorumMessage | Request>, Timeouts<'Patience', number>, Timeouts<'HandOff'>
{
  // === State =========================================================================================================

  // Persistent state
  protected readonly registers = this.disk.map<Entry>('registers');
  /** For each session's latest write, the record of which coordinator may choose the version. */
  protected readonly claims = this.disk.map<Claim, number>('claims');
  /** Writes stored on behalf of unresponsive replicas. */
  protected readonly hints = this.disk.map<Hint>('hints');

  // Volatile state
  protected readonly open = new Map<number, Operation>();
  protected latest = 0;

  override onStart(): void {
    if (this.hints.size > 0) this.onHandOffTimeout();
  }

  // === The coordinator: first phase ==================================================================================

  onRequest(client: NodeId, request: Request): void {
    const { session, sequence, operation } = request;
    for (const { request: known } of this.open.values()) {
      if (known.session === session && known.sequence === sequence) return;
    }
    const replicas = this.replicasOf(operation.key);
    this.latest = this.nextOperation();
    const begun: Operation = {
      number: this.latest,
      client,
      request,
      asked: new Map(replicas.map((replica) => [replica, replica])),
      answers: new Map(),
      entry: null,
      looks: 0,
      repairs: null,
    };
    this.open.set(begun.number, begun);
    this.ask(begun);
  }

  /**
   * Operation numbers are derived from the clock so that they keep increasing across restarts. Responses to earlier
   * operations may still be in flight.
   */
  protected nextOperation(): number {
    return Math.max(this.latest + 1, this.now());
  }

  protected replicasOf(key: string): readonly NodeId[] {
    return preferenceList(key, this.nodes).slice(0, this.options.replicas);
  }

  /** Sends the current phase's request to every replica that has not responded. */
  protected ask(operation: Operation): void {
    for (const [node, replica] of operation.asked) {
      if (!operation.answers.has(replica)) this.send(node, this.requestTo(node, replica, operation));
    }
    this.setTimer('Patience', this.options.retryTimeout, operation.number);
  }

  private requestTo(node: NodeId, replica: NodeId, { number, request, entry }: Operation): Query | Store {
    const { key } = request.operation;
    const common = { operation: number, key };
    if (entry !== null) return { type: 'Store', ...common, entry, inPlaceOf: node === replica ? null : replica };
    const { session, sequence } = request;
    return { type: 'Query', ...common, write: isRead(request) ? null : { session, sequence } };
  }

  onPatienceTimeout(number: number): void {
    const operation = this.open.get(number)!;
    if (operation.repairs !== null) {
      this.close(operation);
      return;
    }
    if (this.hasLostClaim(operation)) {
      operation.looks += 1;
      if (operation.looks > MAX_POLLS) {
        this.mark('outcome-unknown');
        this.finish(operation, { outcome: 'unknown' });
        return;
      }
      operation.answers.clear();
    }
    if (this.options.sloppy) this.chooseFallbacks(operation);
    this.ask(operation);
  }

  /** Assigns the next unused node in the preference list to each unresponsive replica. */
  private chooseFallbacks({ request, asked, answers }: Operation): void {
    const others = preferenceList(request.operation.key, this.nodes).filter((node) => !asked.has(node));
    for (const replica of this.replicasOf(request.operation.key)) {
      const next = answers.has(replica) ? undefined : others.shift();
      if (next !== undefined) asked.set(next, replica);
    }
  }

  onHeld(from: NodeId, answer: Held): void {
    const operation = this.open.get(answer.operation);
    const replica = operation?.asked.get(from);
    if (operation === undefined || replica === undefined) return;
    if (operation.repairs !== null) {
      this.repair(operation, from, answer);
    } else if (operation.entry === null) {
      operation.answers.set(replica, answer);
      if (isRead(operation.request)) this.read(operation);
      else this.write(operation);
    }
  }

  // === Reads =========================================================================================================

  private read(operation: Operation): void {
    const { read, write } = this.quorums(operation);
    const answers = answersTo(operation);
    if (answers.length < read) return;
    const newest = newestOf(answers);
    const holders = answers.filter(({ entry }) => compareVersions(entry, newest) === 0).length;
    if (newest !== null && holders < write && this.mustWriteBack()) {
      this.mark('written-back');
      this.store(operation, newest);
    } else {
      this.answer(operation, { outcome: 'ok', value: newest?.value ?? null });
      this.repairAll(operation, newest);
    }
  }

  /** Write-back ensures that later reads see this result, even if it has not yet reached a write quorum. */
  protected mustWriteBack(): boolean {
    return this.options.writeBack;
  }

  /**
   * Read repair: sends the result to every replica that reports an older version, including those that respond late.
   */
  private repairAll(operation: Operation, newest: Entry | null): void {
    operation.repairs = newest;
    if (newest === null || this.options.writeBack) this.close(operation);
    for (const [node, replica] of operation.asked) {
      const answer = operation.answers.get(replica);
      if (answer !== undefined) this.repair(operation, node, answer as Held);
    }
  }

  protected repair({ number, request, repairs }: Operation, to: NodeId, { entry }: Held): void {
    if (compareVersions(entry, repairs) >= 0) return;
    this.mark('repaired');
    this.send(to, { type: 'Store', operation: number, key: request.operation.key, entry: repairs!, inPlaceOf: null });
  }

  // === Writes ========================================================================================================

  /**
   * A client that times out retries its write at a different node. If both coordinators chose a version, the write
   * would take effect twice, so a coordinator may choose the version only if a majority of the replicas has granted it
   * a claim on the write. The other coordinator completes the write once it finds the chosen version. If the replicas
   * never report a version, the first coordinator may have crashed, and the outcome is unknown.
   */
  private write(operation: Operation): void {
    const { session, sequence, operation: asked } = operation.request;
    const answers = answersTo(operation);
    const claims = answers.map(({ claim }) => claim!);
    const { read } = this.quorums(operation);
    const known = claims.find((claim) => claim.sequence === sequence && claim.number !== null);
    if (known !== undefined) {
      this.mark('write-finished');
      this.store(operation, { number: known.number!, session, sequence, value: asked.value });
    } else if (
      answers.length >= read &&
      claims.length - this.claimsOfOthers(operation) >= this.claimsNeeded(operation)
    ) {
      this.store(operation, { number: this.nextNumber(answers), session, sequence, value: asked.value });
    }
  }

  /** A majority of the replicas can grant the claim on a write to only one coordinator. */
  protected claimsNeeded(operation: Operation): number {
    return this.quorums(operation).majority;
  }

  private claimsOfOthers(operation: Operation): number {
    const claims = answersTo(operation).map(({ claim }) => claim!);
    return claims.filter(({ coordinator, operation: number }) => {
      return coordinator !== this.id || number !== operation.number;
    }).length;
  }

  /**
   * Returns true if so many replicas have granted the claim on this write to other coordinators that this node cannot
   * obtain a majority.
   */
  private hasLostClaim(operation: Operation): boolean {
    if (operation.entry !== null || isRead(operation.request)) return false;
    const { replicas, majority } = this.quorums(operation);
    return this.claimsOfOthers(operation) > replicas - majority;
  }

  protected nextNumber(answers: readonly Held[]): number {
    return (newestOf(answers)?.number ?? 0) + 1;
  }

  // === The coordinator: second phase =================================================================================

  protected store(operation: Operation, entry: Entry): void {
    operation.entry = entry;
    operation.answers.clear();
    this.ask(operation);
  }

  onStored(from: NodeId, answer: Stored): void {
    const operation = this.open.get(answer.operation);
    const replica = operation?.asked.get(from);
    if (operation === undefined || replica === undefined || operation.entry === null) return;
    operation.answers.set(replica, answer);
    if (operation.answers.size < this.quorums(operation).write) return;
    this.finish(operation, { outcome: 'ok', value: isRead(operation.request) ? operation.entry.value : null });
  }

  private finish(operation: Operation, result: Result): void {
    this.close(operation);
    this.answer(operation, result);
  }

  private answer({ client, request }: Operation, result: Result): void {
    const { session, sequence } = request;
    this.send(client, { type: 'Reply', session, sequence, result });
  }

  private close({ number }: Operation): void {
    this.open.delete(number);
    this.cancelTimer('Patience', number);
  }

  /** Returns the quorum sizes, capped at the number of replicas. */
  protected quorums({ request }: Operation) {
    const replicas = this.replicasOf(request.operation.key).length;
    const { read, write } = this.options;
    return {
      replicas,
      majority: majorityOf(replicas),
      read: Math.min(read, replicas),
      write: Math.min(write, replicas),
    };
  }

  // === Replicas ======================================================================================================

  onQuery(from: NodeId, { operation, key, write }: Query): void {
    const claim = write === null ? null : this.claim(from, operation, write);
    this.send(from, { type: 'Held', operation, entry: this.newestUnder(key), claim, session: write?.session ?? null });
  }

  /** Grants this coordinator the right to choose the write's version, unless that right has already been granted. */
  protected claim(coordinator: NodeId, operation: number, write: NonNullable<Query['write']>): Claim {
    const { session, sequence } = write;
    const known = this.claims.get(session);
    if (known !== undefined && known.sequence >= sequence) return known;
    const claim = { sequence, coordinator, operation, number: null };
    this.claims.set(session, claim);
    return claim;
  }

  /** Returns the newest entry for a key, including hints. */
  private newestUnder(key: string): Entry | null {
    let newest = this.registers.get(key) ?? null;
    for (const name of this.hints.keys()) {
      const hint = this.hints.get(name)!;
      if (hint.key === key && compareVersions(hint.entry, newest) > 0) newest = hint.entry;
    }
    return newest;
  }

  onStore(from: NodeId, { operation, key, entry, inPlaceOf }: Store): void {
    this.noteVersion(from, operation, entry);
    if (inPlaceOf === null) this.keep(key, entry);
    else this.keepFor(inPlaceOf, key, entry);
    this.send(from, { type: 'Stored', operation });
  }

  /** Records the version, so that a later coordinator of this write does not choose a different one. */
  protected noteVersion(coordinator: NodeId, operation: number, { session, sequence, number }: Entry): void {
    const known = this.claims.get(session);
    if (known !== undefined && known.sequence > sequence) return;
    const claim = known?.sequence === sequence ? known : { sequence, coordinator, operation };
    this.claims.set(session, { ...claim, number });
  }

  protected keep(key: string, entry: Entry): void {
    if (this.isNewer(entry, this.registers.get(key))) this.registers.set(key, entry);
  }

  protected isNewer(entry: Entry, than: Entry | undefined): boolean {
    return compareVersions(entry, than) > 0;
  }

  // === Hinted handoff ================================================================================================

  private keepFor(replica: NodeId, key: string, entry: Entry): void {
    const name = hintName(key, replica);
    if (compareVersions(entry, this.hints.get(name)?.entry) <= 0) return;
    this.mark('stood-in');
    if (this.hints.size === 0) this.setTimer('HandOff', this.options.retryTimeout);
    this.hints.set(name, { replica, key, entry });
  }

  onHandOffTimeout(): void {
    for (const name of this.hints.keys()) {
      const { replica, key, entry } = this.hints.get(name)!;
      this.send(replica, { type: 'HandOff', hint: name, key, entry });
    }
    if (this.hints.size > 0) this.setTimer('HandOff', this.options.retryTimeout);
  }

  onHandOff(from: NodeId, { hint, key, entry }: HandOff): void {
    this.keep(key, entry);
    this.send(from, { type: 'HandedOff', hint, entry });
  }

  onHandedOff(_from: NodeId, { hint, entry }: HandedOff): void {
    if (compareVersions(this.hints.get(hint)?.entry, entry) !== 0) return;
    this.mark('handed-off');
    this.hints.delete(hint);
  }

  override status(): Status {
    const held = [...this.registers.keys()].sort().map((key) => [key, this.registers.get(key)]);
    return { ...Object.fromEntries(held), coordinates: this.open.size };
  }
}

function isRead({ operation }: Request): boolean {
  return operation.f === 'read';
}

/** Returns the phase 1 responses. */
function answersTo({ answers }: Operation): readonly Held[] {
  return [...answers.values()] as Held[];
}

function newestOf(answers: readonly Held[]): Entry | null {
  return answers.reduce<Entry | null>((newest, { entry }) => {
    return compareVersions(entry, newest) > 0 ? entry : newest;
  }, null);
}
