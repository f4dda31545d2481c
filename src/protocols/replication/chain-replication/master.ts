import type { Reply, Request } from '../../../core/models/client.ts';
import { majorityOf } from '../../../core/protocol/quorum.ts';
import type { Handlers, Microseconds, NodeId, Timeouts } from '../../../core/sim/message.ts';
import { Node } from '../../../core/sim/node.ts';
import type { Status } from '../../../core/sim/world.ts';
import { type Ballot, compareBallots, isSameBallot, NO_BALLOT } from '../../consensus/shared/ballot.ts';
import { Arrivals } from '../../detection/shared/arrivals.ts';
import type {
  Accept,
  Accepted,
  AcceptedConfiguration,
  ChainMessage,
  Configuration,
  Decided,
  Ping,
  Prepare,
  Prepared,
} from './messages.ts';
import type { ChainOptions } from './options.ts';

/** A configuration change that this master has proposed. */
interface Proposal {
  readonly ballot: Ballot;
  readonly prepared: Map<NodeId, Prepared>;
  /** The proposed configuration, or null during phase 1. */
  configuration: Configuration | null;
  readonly accepted: Set<NodeId>;
}

/**
 * A master removes unresponsive servers from the chain and appends servers that have caught up. As in the paper,
 * masters are replicated with Paxos. The first live master proposes each change, and derives it from the latest
 * configuration that a majority may have accepted.
 */
export class Master
  extends Node<ChainMessage | Reply, ChainOptions>
  implements Handlers<Ping | Decided | Prepare | Prepared | Accept | Accepted | Request>, Timeouts<'Check'>
{
  private readonly first: AcceptedConfiguration = {
    ballot: NO_BALLOT,
    configuration: { number: 1, chain: this.nodesOf('replica'), isComplete: true },
  };

  // Persistent state
  protected readonly promised = this.disk.cell<Ballot>('promised', NO_BALLOT);
  protected readonly accepted = this.disk.cell('accepted', this.first);
  /** The latest configuration that this master knows to be decided. */
  protected readonly decided = this.disk.cell('decided', this.first);

  // Volatile state
  protected readonly arrivals = new Arrivals(this.host, this.others, { period: this.options.pingInterval, window: 10 });
  protected readonly reports = new Map<NodeId, Ping>();
  protected proposal: Proposal | null = null;
  /**
   * The expiry time of the read lease granted to each server. After a restart, the master assumes that every server has
   * just been granted a lease.
   */
  private readonly leases = new Map(
    this.nodesOf('replica').map((server) => [server, this.now() + this.options.deadAfter]),
  );
  /** This master makes no proposal before this time, because an earlier proposal may still succeed. */
  private busyUntil: Microseconds = 0;

  private get masters(): readonly NodeId[] {
    return this.nodesOf('master');
  }

  protected get quorum(): number {
    return majorityOf(this.masters.length);
  }

  private get others(): readonly NodeId[] {
    return [...this.nodesOf('replica'), ...this.masters.filter((master) => master !== this.id)];
  }

  override onStart(): void {
    this.becomes('master', { epoch: 0 });
    this.onCheckTimeout();
  }

  // === Failure detection =============================================================================================

  onPing(from: NodeId, ping: Ping): void {
    if (!this.recordHeartbeat(from, ping.sentUs)) return;
    this.reports.set(from, ping);
    this.decide();
    const isMember = this.accepted.value.configuration.chain.includes(from);
    if (isMember) this.leases.set(from, this.now() + this.options.deadAfter);
    const servesSince = isMember ? ping.sentUs : null;
    this.send(from, { type: 'Membership', configuration: this.decided.value.configuration, servesSince });
  }

  /** Records a heartbeat. Returns false if a newer heartbeat has already arrived. */
  private recordHeartbeat(from: NodeId, sentUs: Microseconds): boolean {
    this.arrivals.noticeOwnPause();
    if (!this.arrivals.takeIn(from, sentUs)) return false;
    this.arrivals.suspicions.trust(from);
    return true;
  }

  onCheckTimeout(): void {
    this.arrivals.noticeOwnPause();
    for (const [node, { lastUs }] of this.arrivals.windows) {
      if (this.now() - lastUs >= this.options.deadAfter) this.arrivals.suspicions.suspect(node);
    }
    this.toMasters({ type: 'Decided', ...this.decided.value, sentUs: this.now() });
    this.decide();
    this.setTimer('Check', this.options.pingInterval);
  }

  private toMasters(message: Decided | Prepare | Accept): void {
    for (const master of this.masters) if (master !== this.id) this.send(master, message);
  }

  // === Reconfiguration ===============================================================================================

  private decide(): void {
    if (this.now() < this.busyUntil) return;
    const { configuration } = this.accepted.value;
    const isFirst = this.masters.find((master) => !this.isSilent(master)) === this.id;
    // The proposer of an accepted but undecided configuration may have crashed, so any master may finish the Paxos
    // round.
    const isOpen = configuration.number > this.decided.value.configuration.number;
    if (isOpen || (isFirst && this.next(configuration) !== null)) this.propose();
  }

  protected isSilent(node: NodeId): boolean {
    return this.arrivals.suspicions.has(node);
  }

  /** Returns the next configuration, or null if no change is needed or possible. */
  protected next(current: Configuration, silent = this.arrivals.suspicions.all): Configuration | null {
    return this.without(current, silent) ?? this.completed(current) ?? this.extended(current);
  }

  /** Removes unresponsive servers from any position in the chain. */
  private without(current: Configuration, silent: readonly NodeId[]): Configuration | null {
    const { number, chain, isComplete } = current;
    const staying = chain.filter((server) => !silent.includes(server));
    if (staying.length === chain.length) return null;
    if (!this.mayStay(current, staying)) {
      this.mark('nobody-left');
      return null;
    }
    return { number: number + 1, chain: staying, isComplete: isComplete || !staying.includes(chain.at(-1)!) };
  }

  /** At least one remaining server must have the complete history. */
  protected mayStay({ chain, isComplete }: Configuration, staying: readonly NodeId[]): boolean {
    return staying.some((server) => isComplete || server !== chain.at(-1));
  }

  private completed(current: Configuration): Configuration | null {
    if (current.isComplete || !this.isReady(current.chain.at(-1)!, current.number)) return null;
    return { ...current, isComplete: true };
  }

  /** Appends new servers after the tail, one at a time. */
  private extended({ number, chain, isComplete }: Configuration): Configuration | null {
    if (!isComplete) return null;
    const newcomer = this.nodesOf('replica').find((server) => !chain.includes(server) && this.isReady(server, number));
    if (newcomer === undefined) return null;
    return { number: number + 1, chain: [...chain, newcomer], isComplete: false };
  }

  protected isReady(server: NodeId, number: number): boolean {
    const report = this.reports.get(server);
    return !this.isSilent(server) && report?.number === number && report.isCaughtUp;
  }

  // === Paxos among the masters =======================================================================================

  private propose(): void {
    const ballot = { round: this.promised.value.round + 1, node: this.id };
    this.proposal = { ballot, prepared: new Map(), configuration: null, accepted: new Set() };
    this.toMasters({ type: 'Prepare', ballot });
    this.onPrepare(this.id, { type: 'Prepare', ballot });
  }

  onPrepare(from: NodeId, { ballot }: Prepare): void {
    if (compareBallots(ballot, this.promised.value) <= 0) return;
    this.promised.value = ballot;
    this.busyUntil = this.now() + this.options.deadAfter;
    const silent = this.arrivals.suspicions.all;
    const prepared = { type: 'Prepared', ballot, accepted: this.accepted.value, silent } as const;
    if (from === this.id) this.onPrepared(from, prepared);
    else this.send(from, prepared);
  }

  onPrepared(from: NodeId, prepared: Prepared): void {
    const { proposal } = this;
    const { ballot } = prepared;
    if (proposal === null || !isSameBallot(ballot, proposal.ballot) || proposal.configuration !== null) return;
    proposal.prepared.set(from, prepared);
    if (proposal.prepared.size < this.quorum) return;
    const answers = [...proposal.prepared.values()];
    const [latest] = answers.map(({ accepted }) => accepted).sort((a, b) => compareBallots(b.ballot, a.ballot));
    const silent = prepared.silent.filter((node) => answers.every((answer) => answer.silent.includes(node)));
    const next = this.next(latest!.configuration, silent);
    if (next === null && isSameBallot(latest!.ballot, this.decided.value.ballot)) {
      this.proposal = null;
      return;
    }
    const configuration = next ?? latest!.configuration;
    proposal.configuration = configuration;
    this.toMasters({ type: 'Accept', ballot, configuration });
    this.onAccept(this.id, { type: 'Accept', ballot, configuration });
  }

  /**
   * A server that is being removed may still hold a read lease from this master. The master stops renewing the lease
   * and withholds its vote until the lease expires; the proposal is then retried.
   */
  onAccept(from: NodeId, { ballot, configuration }: Accept): void {
    if (compareBallots(ballot, this.promised.value) < 0) return;
    this.promised.value = ballot;
    this.accepted.value = { ballot, configuration };
    if (this.isPromised(configuration)) return;
    if (from === this.id) this.onAccepted(from, { type: 'Accepted', ballot });
    else this.send(from, { type: 'Accepted', ballot });
  }

  /** Returns true if a server outside the given chain still holds a read lease from this master. */
  protected isPromised({ chain }: Configuration): boolean {
    return [...this.leases].some(([server, untilUs]) => !chain.includes(server) && this.now() < untilUs);
  }

  onAccepted(from: NodeId, { ballot }: Accepted): void {
    const { proposal } = this;
    if (proposal === null || !isSameBallot(ballot, proposal.ballot)) return;
    proposal.accepted.add(from);
    if (proposal.accepted.size < this.quorum) return;
    this.proposal = null;
    this.learn({ ballot, configuration: proposal.configuration! });
    this.toMasters({ type: 'Decided', ...this.decided.value, sentUs: this.now() });
  }

  onDecided(from: NodeId, { ballot, configuration, sentUs }: Decided): void {
    this.recordHeartbeat(from, sentUs);
    this.learn({ ballot, configuration });
    this.decide();
  }

  private learn(decided: AcceptedConfiguration): void {
    const before = this.decided.value;
    if (compareBallots(decided.ballot, before.ballot) <= 0) return;
    this.decided.value = decided;
    this.busyUntil = 0;
    if (compareBallots(decided.ballot, this.accepted.value.ballot) > 0) this.accepted.value = decided;
    const { configuration } = decided;
    if (configuration.number === before.configuration.number) return;
    const isLonger = configuration.chain.length > before.configuration.chain.length;
    this.mark(isLonger ? 'chain-extended' : 'server-removed');
    for (const server of this.nodesOf('replica')) {
      this.send(server, { type: 'Membership', configuration, servesSince: null });
    }
  }

  onRequest(client: NodeId, { session, sequence }: Request): void {
    const hint = this.decided.value.configuration.chain[0]!;
    this.send(client, { type: 'Reply', session, sequence, result: { outcome: 'redirect', hint } });
  }

  override status(): Status {
    const { number, chain, isComplete } = this.decided.value.configuration;
    return { configuration: number, chain, isComplete, suspected: this.arrivals.suspicions.all };
  }
}
