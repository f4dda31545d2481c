import { type Handler, labelOf, type Reason, routine } from '../../../../core/protocol/narration/reasons.ts';
import type { PicturedEvent } from '../../../../core/protocol/picture.ts';
import type { RaftMessage, RequestVoteReply } from '../messages.ts';

/** Explains why one server gives up its candidacy, or does not count a vote. */
export class CandidateReasons {
  /** The term in which the server is a candidate, if any. */
  private term: number | null = null;

  explain(event: PicturedEvent, { trigger, disk }: Handler): Reason | undefined {
    const { kind, role, from } = event;
    const { term } = this;
    if (kind === 'crash' || kind === 'role') this.term = role === 'candidate' ? Number(event.epoch) : null;
    if (kind === 'role' && role === 'follower' && term !== null) return withdrawalFrom(term, trigger);
    if (labelOf(event) !== 'deliver RequestVoteReply') return;
    const response = event.message as RequestVoteReply;
    const own = Number(disk?.cells.get('currentTerm') ?? 0);
    if (!response.granted || response.term >= own) return;
    const because = `it is in term ${own}, and the vote is for term ${response.term}`;
    return routine('stale vote', `ignores the vote of ${from}`, because);
  }
}

function withdrawalFrom(term: number, trigger: PicturedEvent | undefined): Reason | undefined {
  const message = trigger?.message as RaftMessage | undefined;
  if (message === undefined) return;
  const because = `${trigger!.from} ${message.term > term ? 'is in' : 'leads'} term ${message.term}`;
  return routine('withdrawal', `gives up the election of term ${term}`, because);
}
