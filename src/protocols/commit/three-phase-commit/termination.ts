import type { Outcome } from '../../../core/checkers/atomic-commit.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { State } from '../shared/messages.ts';
import type { Work } from '../shared/work.ts';

/**
 * The state reported by each site during termination. A site that has already decided replies with a Decision instead.
 */
export type Answers = Map<NodeId, State>;

/** The next step for an in-doubt participant after it has collected the states. */
export type NextStep =
  /** The coordinator is still alive, or another participant is the leader. */
  | { readonly kind: 'wait' }
  /** None of the replies came from a site that stayed up, and a site that has not replied may already have decided. */
  | { readonly kind: 'blocked' }
  /** This participant leads the uncertain participants to the given outcome. */
  | { readonly kind: 'lead'; readonly outcome: Outcome; readonly uncertain: readonly NodeId[] };

/**
 * The termination protocol of three-phase commit (Bernstein, Hadzilacos & Goodman 1987, section 7.5). The surviving
 * participant with the lowest ID leads. If any survivor is pre-committed, no site can have aborted, so the outcome is
 * commit (TR4). If all are uncertain, no site can have committed, so the outcome is abort (TR3). A restarted
 * participant may have missed a decision, so it takes part only after a total failure, once every site has recovered.
 */
export function nextStep(self: NodeId, work: Work, answers: Answers): NextStep {
  const { participants, coordinator, recovered } = work;
  if (answers.get(coordinator)?.state === 'coordinating') return { kind: 'wait' };
  const others = participants.filter((other) => other !== self && answers.has(other));
  const stayedUp = others.filter((other) => !answers.get(other)!.recovered);
  if (!recovered) return lead(self, work, stayedUp, answers);
  if (stayedUp.length > 0) return { kind: 'wait' };
  const allAreBack = others.length === participants.length - 1 && answers.has(coordinator);
  return allAreBack ? lead(self, work, others, answers) : { kind: 'blocked' };
}

function lead(self: NodeId, { phase }: Work, members: readonly NodeId[], answers: Answers): NextStep {
  if (members.some((member) => member < self)) return { kind: 'wait' };
  const uncertain = members.filter((member) => answers.get(member)!.state === 'uncertain');
  const isPreCommitted = phase === 'pre-committed' || uncertain.length < members.length;
  return { kind: 'lead', outcome: isPreCommitted ? 'commit' : 'abort', uncertain };
}
