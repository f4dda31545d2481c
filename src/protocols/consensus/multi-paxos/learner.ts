import type { Reply, Request } from '../../../core/models/client.ts';
import { ReplicatedMachine } from '../../../core/protocol/replicated-machine.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import { Node } from '../../../core/sim/node.ts';
import type { Command, Decided, DecidedRequest, MultiPaxosMessage, Snapshot, SnapshotOfState } from './messages.ts';
import type { MultiPaxosOptions } from './options.ts';

/**
 * Learns the command chosen in each slot (Paxos Made Simple, section 2.3) and executes the commands in slot order
 * (section 3). The learner requests any slots that it missed, and compacts executed slots into a snapshot.
 */
export abstract class Learner extends Node<MultiPaxosMessage | Reply, MultiPaxosOptions> {
  /** The contiguous prefix of chosen commands. */
  protected readonly log = this.disk.log<Command>('log');
  /** The snapshot that replaces the compacted slots. */
  protected readonly snapshot = this.disk.cell<SnapshotOfState | null>('snapshot', null);
  /** Chosen commands that come after a gap in the log, keyed by slot. */
  protected ahead = new Map<number, Command>();
  protected readonly machine = new ReplicatedMachine(this.host);
  /**
   * Clients waiting for a command to execute, keyed by session and sequence number. Only the leader has waiting
   * clients.
   */
  protected waiting = new Map<string, NodeId>();
  /**
   * The length of the leader's log at the previous heartbeat. A replica with a shorter log has missed a chosen command.
   */
  protected expected = 0;
  /** The length of this replica's log at the last heartbeat. */
  private lengthAtHeartbeat = 0;

  override onStart(): void {
    if (this.snapshot.value !== null) this.replaceBy(this.snapshot.value);
    this.executeChosen();
  }

  /** The epoch reported in observations, derived from this replica's current ballot. */
  protected abstract get epoch(): number;

  // === Learning chosen values ========================================================================================

  /** Returns the command chosen in a slot, or undefined if this replica has not learned it. */
  protected chosenIn(slot: number): Command | undefined {
    const kept = this.log.at(slot);
    return kept === undefined ? this.ahead.get(slot) : kept;
  }

  protected learnAll(first: number, commands: readonly Command[]): void {
    commands.forEach((command, offset) => {
      this.learn(first + offset, command);
    });
  }

  protected learn(slot: number, command: Command): void {
    if (slot <= this.log.length || this.ahead.has(slot)) return;
    this.observe({ kind: 'paxos:learn', slot, value: command });
    if (slot > this.log.length + 1) {
      this.ahead.set(slot, command);
      this.mark('learned-past-hole');
    } else {
      this.log.appendUnforced(command);
      this.drainBufferedSlots();
    }
    this.executeChosen();
  }

  /** Moves buffered commands into the log once the gap before them has been filled. */
  private drainBufferedSlots(): void {
    for (let next = this.log.length + 1; this.ahead.has(next); next += 1) {
      this.log.appendUnforced(this.ahead.get(next)!);
      this.ahead.delete(next);
    }
    this.observe({ kind: 'commit', index: this.log.length, epoch: this.epoch });
  }

  onDecided(from: NodeId, { first, commands }: Decided): void {
    const before = this.log.length;
    this.learnAll(first, commands);
    // A full batch may contain only some of the missing slots, so the replica requests more.
    if (commands.length >= this.options.catchUp && this.log.length > before) this.askForMissing(from);
  }

  // === Catching up ===================================================================================================

  /**
   * Requests only the missing slots that the previous heartbeat announced as chosen, because newer decisions may still
   * be in flight.
   */
  protected noteChosen(leader: NodeId, chosen: number): void {
    this.askForMissing(leader);
    this.expected = chosen;
  }

  private askForMissing(leader: NodeId): void {
    if (this.log.length >= this.expected) return;
    this.mark('catching-up');
    this.send(leader, { type: 'DecidedRequest', first: this.log.length + 1 });
  }

  onDecidedRequest(from: NodeId, { first }: DecidedRequest): void {
    if (first < this.log.firstIndex) this.sendSnapshot(from);
    else if (first <= this.log.length) this.send(from, { type: 'Decided', first, commands: this.chosenFrom(first) });
  }

  private chosenFrom(first: number): readonly Command[] {
    return this.log.slice(first, Math.min(this.log.length, first + this.options.catchUp - 1));
  }

  /**
   * Syncs learned commands that have stayed unsynced for a whole heartbeat interval. Under low load, there may be no
   * later vote to trigger the sync.
   */
  protected forceLearned(): void {
    if (this.log.durableLength < this.lengthAtHeartbeat) this.log.force();
    this.lengthAtHeartbeat = this.log.length;
  }

  // === The state machine (section 3) =======================================================================================

  /**
   * Registers a client to receive a response when its command executes. Returns false if the request was already
   * registered.
   */
  protected answerWhenExecuted(client: NodeId, request: Request): boolean {
    const name = nameOf(request);
    const isFirst = !this.waiting.has(name);
    this.waiting.set(name, client);
    return isFirst;
  }

  protected executeChosen(): void {
    for (let slot = this.nextToExecute(); slot !== null; slot = this.nextToExecute()) {
      this.execute(slot, this.chosenIn(slot)!);
    }
    this.compact();
  }

  /** Returns the slot after the last executed one, or null if its command is not known yet. */
  protected nextToExecute(): number | null {
    return this.chosenIn(this.machine.applied + 1) === undefined ? null : this.machine.applied + 1;
  }

  /**
   * A command can be chosen in two slots if a client sends it to two leaders. The state machine suppresses the
   * duplicate.
   */
  private execute(slot: number, command: Command): void {
    const result = this.machine.apply(slot, command);
    if (command === null || this.waiting.size === 0) return;
    const name = nameOf(command);
    const client = this.waiting.get(name);
    if (client === undefined) return;
    this.waiting.delete(name);
    this.machine.reply(client, command, result!);
  }

  // === Snapshots ===========================================================================================================

  private compact(): void {
    const { snapshotEvery } = this.options;
    const taken = this.snapshot.value?.index ?? 0;
    if (snapshotEvery === 0 || this.machine.applied - taken < snapshotEvery) return;
    this.snapshot.value = { index: this.machine.applied, state: this.machine.snapshot() };
    this.forgetUpTo(this.machine.applied);
  }

  /** Discards the slots that a snapshot covers. */
  protected forgetUpTo(slot: number): void {
    this.log.compact(slot + 1);
  }

  protected sendSnapshot(to: NodeId): void {
    this.send(to, { type: 'Snapshot', snapshot: this.snapshot.value! });
  }

  onSnapshot(_from: NodeId, { snapshot }: Snapshot): void {
    if (snapshot.index > this.log.length && snapshot.index > this.machine.applied) this.install(snapshot);
  }

  private install(snapshot: SnapshotOfState): void {
    this.mark('snapshot-installed');
    this.snapshot.value = snapshot;
    for (const slot of [...this.ahead.keys()]) if (slot <= snapshot.index) this.ahead.delete(slot);
    this.replaceBy(snapshot);
    if (this.ahead.has(snapshot.index + 1)) this.drainBufferedSlots();
    this.executeChosen();
  }

  /** Restores a snapshot and discards the slots that it covers, which a crash may have left in the log. */
  private replaceBy(snapshot: SnapshotOfState): void {
    this.forgetUpTo(snapshot.index);
    this.machine.restore(snapshot.index, snapshot.state);
  }
}

function nameOf({ session, sequence }: Request): string {
  return `${session}/${sequence}`;
}
