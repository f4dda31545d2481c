import { hashOf } from '../../../core/sim/hash.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { Host } from '../../../core/sim/node.ts';
import { Tally } from '../../../core/sim/tally.ts';
import { digestOf, isStable } from './certificates.ts';
import type { Digest, Executed, PbftMessage, Progress, StableCheckpoint } from './messages.ts';
import type { Replica } from './replica.ts';
import { tallyOf } from './tallies.ts';

/** What this replica remembers about a peer's latest progress report. */
interface Report {
  /** The last sequence number that the peer had executed. */
  readonly executed: number;
  /** This replica's highest sequence number when the report arrived. */
  readonly last: number;
}

/** Retransmission and state transfer for replicas that have missed messages. */
export class CatchUp {
  /** For each sequence number, the request that each replica claims to have executed. */
  readonly witnesses = new Map<number, Tally<Digest>>();
  private readonly reports = new Tally<Report>();
  private readonly replica: Replica;
  private readonly host: Host;

  constructor(replica: Replica, host: Host) {
    this.replica = replica;
    this.host = host;
  }

  /**
   * Retransmits messages to a replica that has made no progress since its previous progress report. Messages that were
   * sent after that report may still be in flight.
   */
  onProgress(from: NodeId, progress: Progress): void {
    const { replica } = this;
    const { view, isEntered, executed, stable } = progress;
    const { number } = replica.view.value;
    const before = this.reports.get(from);
    this.reports.set(from, { executed, last: replica.last });
    if (before?.executed !== executed) return;
    const lagsBehind = view < number || (view === number && !isEntered);
    if (lagsBehind && replica.view.value.isEntered)
      this.send(from, { type: 'NewView', opening: replica.opening.value! });
    const checkpoint = replica.checkpoint.value;
    // A replica may have the state of a checkpoint but lack the signatures that prove it stable. The replica needs this
    // proof to advance its water marks, and Checkpoint messages are not resent once the checkpoint is stable.
    if (Math.min(stable, executed) < checkpoint.number) this.send(from, { type: 'State', checkpoint });
    if (executed >= checkpoint.number)
      for (let next = executed + 1; next <= before.last; next += 1) this.retransmit(from, next);
    for (const [number, signed] of replica.checkpoints.positions) {
      const position = signed.get(this.host.id);
      if (position !== undefined && number <= before.last) this.send(from, { type: 'Checkpoint', position });
    }
  }

  /** Resends all the messages that this replica has for a sequence number. */
  private retransmit(to: NodeId, number: number): void {
    const { replica } = this;
    const done = replica.executed.at(number);
    if (done !== undefined) this.send(to, { type: 'Executed', number, order: done.order });
    const proposal = replica.accepted.get(number);
    if (proposal === undefined || !replica.isIn(proposal.statement.content.view)) return;
    this.send(to, proposal);
    const prepare = tallyOf(replica.prepares, number).get(this.host.id);
    if (prepare !== undefined) this.send(to, { type: 'Prepare', statement: prepare });
    const commit = tallyOf(replica.commits, number).get(this.host.id);
    if (commit !== undefined) this.send(to, commit);
  }

  onExecuted(from: NodeId, { number, order }: Executed, needed: number): void {
    const { replica } = this;
    if (number <= replica.executed.length) return;
    if (tallyOf(this.witnesses, number).hear(from, digestOf(order)) < needed) return;
    replica.committed.set(number, order);
    replica.execute();
  }

  /** Installs a checkpointed state that a quorum has signed (section 4.3). */
  onState(checkpoint: StableCheckpoint): void {
    const { replica } = this;
    const { number, digest, proof, state } = checkpoint;
    if (number <= Math.min(replica.checkpoint.value.number, replica.executed.length)) return;
    if (!isStable(replica, { number, digest }, proof) || digest !== hashOf(JSON.stringify(state))) {
      this.host.mark('forgery-refused');
      return;
    }
    if (number <= replica.executed.length) {
      replica.stabilise(checkpoint);
      return;
    }
    this.host.mark('state-transferred');
    replica.executed.truncate(replica.executed.firstIndex - 1);
    replica.machine.restore(number, state);
    replica.stabilise(checkpoint);
    for (const [each, { client, request }] of [...replica.waiting]) {
      if (replica.machine.answersAgain(client, request)) replica.isServed(each);
    }
    replica.execute();
  }

  private send(to: NodeId, message: PbftMessage): void {
    this.host.send(to, message);
  }
}
