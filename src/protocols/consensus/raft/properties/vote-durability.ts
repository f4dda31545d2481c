import { type PropertyContext, type PropertyDefinition, reportViolation } from '../../../../core/checkers/property.ts';
import { eachOf } from '../../../../core/sim/each-of.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Message, Microseconds, NodeId } from '../../../../core/sim/message.ts';
import type { RaftMessage, RequestVoteReply } from '../messages.ts';
import { ServerDisks } from './server-disks.ts';

class VoteDurability implements Listener {
  private readonly context: PropertyContext;
  private readonly servers: number;
  private readonly disks: ServerDisks;
  /** The candidate that each server voted for in each term, across restarts. */
  private readonly votes: Map<number, NodeId>[];
  /** The highest term in which each server has sent a message. */
  private readonly highestSentTerm: number[];
  /**
   * A per-server cache of the highest term in which the server has sent a message. The cached value is 0 if the term is
   * not known to be durable and the disk must be checked again.
   */
  private readonly safeTerms: number[];
  /** The time at which each server first sent a message in that term. */
  private readonly firstSentUs: Microseconds[] = [];
  /** The time at which each server last wrote a lower term to disk. */
  private readonly loweredUs: Microseconds[] = [];

  constructor(context: PropertyContext) {
    this.context = context;
    this.servers = context.world.servers.length;
    this.disks = new ServerDisks(context.world);
    this.votes = eachOf(context.world.servers, () => new Map());
    this.highestSentTerm = eachOf(context.world.servers, () => 0);
    this.safeTerms = eachOf(context.world.servers, () => 0);
  }

  onCell(node: NodeId, name: string, value: unknown): void {
    if (name !== 'currentTerm' || (value as number) >= this.highestSentTerm[node]!) return;
    this.loweredUs[node] = this.context.world.now();
    this.safeTerms[node] = 0;
  }

  onCrash(node: NodeId): void {
    this.safeTerms[node] = 0;
  }

  onSend(from: NodeId, to: NodeId, message: Message, type = message.type): void {
    if (from >= this.servers || to >= this.servers) return;
    const { term } = message as RaftMessage;
    if (term === this.safeTerms[from] && type !== 'RequestVoteReply' && type !== 'RequestVote') return;
    this.check(from, to, message as RaftMessage, type);
  }

  private check(from: NodeId, to: NodeId, message: RaftMessage, type: string): void {
    const { term } = message;
    // Pre-votes refer to a future term and make no promise, so they need no durable state.
    if (term === undefined || type === 'PreVote' || type === 'PreVoteReply') return;
    this.context.compared?.();
    const { durable, value } = this.disks.of(from).currentTerm;
    if (durable < this.highestSentTerm[from]!) this.reportLostTerm(from, durable);
    if (term > this.highestSentTerm[from]!) {
      this.highestSentTerm[from] = term;
      this.firstSentUs[from] = this.context.world.now();
    }
    if (durable < term) {
      const { world } = this.context;
      reportViolation(this.context, [from], {
        text: `${world.nameOf(from)} sent ${type} for term ${term} to ${world.nameOf(to)} while its disk still held term ${durable}, so a crash would roll back its term.`,
        epochs: [term, durable],
      });
    } else if (value === durable) this.safeTerms[from] = this.highestSentTerm[from]!;
    if (type === 'RequestVoteReply' && (message as RequestVoteReply).granted) this.checkVote(from, to, term);
    if (type === 'RequestVote') this.checkVote(from, from, term);
  }

  /** Reports a server whose durable term is lower than a term in which it has sent messages. */
  private reportLostTerm(node: NodeId, durable: number): void {
    const { world } = this.context;
    reportViolation(
      this.context,
      [node],
      {
        text:
          `${world.nameOf(node)} has sent messages in term ${this.highestSentTerm[node]}, but its durable term ` +
          `went back to term ${durable}. The server could therefore vote twice in one term.`,
        epochs: [this.highestSentTerm[node]!, durable],
      },
      world.now(),
      () => [this.firstSentUs[node]!, this.loweredUs[node] ?? world.now()].map((atUs) => ({ node, atUs })),
    );
  }

  private checkVote(voter: NodeId, candidate: NodeId, term: number): void {
    const { world } = this.context;
    const earlier = this.votes[voter]!.get(term);
    if (earlier !== undefined && earlier !== candidate) {
      reportViolation(this.context, [voter, earlier, candidate], {
        text: `${world.nameOf(voter)} voted for ${world.nameOf(candidate)} in term ${term} after voting for ${world.nameOf(earlier)} in the same term.`,
        epochs: [term],
      });
    }
    this.votes[voter]!.set(term, candidate);
    const disk = this.disks.of(voter);
    // A server that has persisted a later term cannot vote in this term again.
    if (disk.currentTerm.durable > term) return;
    const { durable } = disk.votedFor;
    if (durable === candidate) return;
    const held = durable === null ? 'none' : world.nameOf(durable);
    reportViolation(this.context, [voter, candidate], {
      text:
        `${world.nameOf(voter)} sent its term ${term} vote for ${world.nameOf(candidate)} before persisting it (votedFor on disk: ${held}), ` +
        'so it could vote again after a crash.',
      epochs: [term],
    });
  }
}

export const voteDurability: PropertyDefinition = {
  name: 'vote-durability',
  about:
    'A server persists its term and vote before sending any message that depends on them, and votes at most once per term, even across restarts.',
  source:
    'Ongaro & Ousterhout 2014, Figure 2 ("updated on stable storage before responding to RPCs"); thesis, section 3.8',
  whyUnfailable: 'no server sent a term or a vote to another server',
  create: (context) => new VoteDurability(context),
};
