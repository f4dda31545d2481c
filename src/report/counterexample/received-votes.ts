import { entryOf } from '../../collections/maps.js';
import type { PicturedMessage } from '../../protocols/kit/picture.js';
import type { TraceRow } from '../../runner/result.js';

/**
 * Follows each vote to its candidate. A vote can be lost in a crash or in the network, or arrive after the election,
 * so it counts only once the candidate has received a message that the voter sent with it or after it.
 */
export class ReceivedVotes {
  /** Each node's latest vote for each candidate. A response can wait for a sync while its sender votes again. */
  private readonly cast = new Map<unknown, Map<unknown, TraceRow>>();
  private readonly lastSent = new Map<unknown, TraceRow>();
  /** The vote that each message in flight reports, by the ID of the message. */
  private readonly inFlight = new Map<unknown, TraceRow>();
  private readonly voters = new Map<string, readonly string[]>();

  follow(row: TraceRow): void {
    const { kind, node, id } = row;
    if (kind === 'crash') this.cast.delete(node);
    else if (kind === 'vote') this.onVote(row);
    else if (kind === 'send') {
      this.lastSent.set(node, row);
      this.onSend(row);
    } else if (kind === 'deliver') {
      const vote = this.inFlight.get(id);
      this.inFlight.delete(id);
      if (vote !== undefined) this.count(vote);
    }
  }

  votersFor(candidate: unknown, epoch: unknown): readonly string[] {
    return this.voters.get(`${epoch} ${candidate}`) ?? [];
  }

  private onVote(vote: TraceRow): void {
    const { node, candidate, timeUs } = vote;
    if (candidate === node) this.count(vote);
    entryOf(this.cast, node, () => new Map()).set(candidate, vote);
    // A handler may send its response before it reports the vote.
    const sent = this.lastSent.get(node);
    if (sent?.timeUs === timeUs) this.onSend(sent);
  }

  private onSend({ node, to, id, message }: TraceRow): void {
    const vote = this.cast.get(node)?.get(to);
    if (vote === undefined) return;
    const { granted, term } = (message ?? {}) as Partial<PicturedMessage>;
    const isOfEarlierTerm = Number(term) < Number(vote.epoch);
    if (granted !== false && !isOfEarlierTerm) this.inFlight.set(id, vote);
  }

  private count({ node, candidate, epoch }: TraceRow): void {
    const known = this.votersFor(candidate, epoch);
    if (node !== null && !known.includes(node)) this.voters.set(`${epoch} ${candidate}`, [...known, node].sort());
  }
}
