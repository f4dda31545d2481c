import type { PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import { majorityOf } from '../../../../core/protocol/quorum.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Message, NodeId } from '../../../../core/sim/message.ts';
import { type Ballot, compareBallots, NO_BALLOT } from '../../../consensus/shared/ballot.ts';
import type { Accept, AcceptedConfiguration, Configuration, Decided } from '../messages.ts';

/** Checks the masters' Paxos messages against their persisted state. */
class DecidedByMajority implements Listener {
  private readonly context: PropertyContext;
  /** The highest ballot that each master has promised. */
  private readonly promised = new Map<NodeId, Ballot>();
  private decided: AcceptedConfiguration | null = null;

  constructor(context: PropertyContext) {
    this.context = context;
  }

  onCell(master: NodeId, name: string, value: unknown): void {
    if (name !== 'promised') return;
    const before = this.promised.get(master) ?? NO_BALLOT;
    const ballot = value as Ballot;
    this.promised.set(master, ballot);
    if (compareBallots(ballot, before) >= 0) return;
    const { world } = this.context;
    this.context.violate(
      [master],
      `${world.nameOf(master)} took part in ${this.formatBallot(ballot)} after promising ${this.formatBallot(before)}.`,
    );
  }

  /**
   * A master sends a promise only after persisting it, so a crash may safely discard a promise that is not yet durable.
   */
  onCrash(node: NodeId): void {
    if (this.promised.has(node)) this.promised.set(node, this.promisedBy(node));
  }

  onSend(from: NodeId, _to: NodeId, message: Message, type = message.type): void {
    if (type === 'Accept') {
      const { ballot, configuration } = message as Accept;
      this.checkOrder(from, ballot, configuration);
      this.checkMajority(from, ballot, 'sent Accept for', 'had promised it', (master) => this.promisedBy(master));
    } else if (type === 'Decided') {
      const { ballot, configuration } = message as Decided;
      if (compareBallots(ballot, this.decided?.ballot ?? NO_BALLOT) <= 0) return;
      this.decided = { ballot, configuration };
      this.checkMajority(from, ballot, 'announced a decision in', 'had accepted it', (master) => this.votedBy(master));
    }
  }

  /**
   * Checks that a proposal does not conflict with the latest decided configuration. Every majority includes a master
   * that has accepted that configuration.
   */
  private checkOrder(from: NodeId, ballot: Ballot, { number, chain }: Configuration): void {
    if (this.decided === null || compareBallots(ballot, this.decided.ballot) <= 0) return;
    const before = this.decided.configuration;
    if (number > before.number || (number === before.number && chain.join() === before.chain.join())) return;
    const { world } = this.context;
    this.context.violate(
      [from],
      `${world.nameOf(from)} proposed a conflicting configuration ${number} after configuration ${before.number} was decided.`,
    );
  }

  private checkMajority(from: NodeId, ballot: Ballot, does: string, did: string, of: (master: NodeId) => Ballot): void {
    const { world } = this.context;
    const masters = world.servers.filter((node) => world.plays(node, 'master'));
    const needed = majorityOf(masters.length);
    const supporters = masters.filter((master) => compareBallots(of(master), ballot) >= 0);
    if (supporters.length >= needed) return;
    const now = { node: from, atUs: world.now() };
    this.context.violate(
      [from],
      `${world.nameOf(from)} ${does} ${this.formatBallot(ballot)}, but only ${supporters.length} of ${masters.length} masters ${did} (${needed} required).`,
      now.atUs,
      () => [now],
    );
  }

  private promisedBy(master: NodeId): Ballot {
    return this.context.world.diskOf(master).cell('promised', NO_BALLOT).durable;
  }

  private votedBy(master: NodeId): Ballot {
    const none = { ballot: NO_BALLOT } as AcceptedConfiguration;
    return this.context.world.diskOf(master).cell('accepted', none).durable.ballot;
  }

  private formatBallot({ round, node }: Ballot): string {
    return `ballot (${round}, ${this.context.world.nameOf(node)})`;
  }
}

export const decidedByMajority: PropertyDefinition = {
  name: 'decided-by-majority',
  about:
    'No master breaks a Paxos promise, and no decision is reversed. Every ballot and configuration has the support of a majority of the masters.',
  source: 'van Renesse & Schneider 2004: the master is replicated by Paxos; Lamport, "Paxos Made Simple", 2001',
  create: (context) => new DecidedByMajority(context),
};
