import type { Request } from '../../../core/models/client.ts';
import type { Handlers, NodeId, Timeouts } from '../../../core/sim/message.ts';
import type { Decision, DecisionRequest, Execute, Prepare } from '../shared/messages.ts';
import { Participant } from '../shared/participant.ts';
import type { Wait, Work } from '../shared/work.ts';
import type { TwoPhaseOptions } from './options.ts';

/**
 * A participant in two-phase commit. While in doubt, it can only ask for the outcome and wait (Bernstein, Hadzilacos &
 * Goodman 1987, section 7.4).
 */
export class TwoPhaseParticipant
  extends Participant<TwoPhaseOptions>
  implements Handlers<Execute | Prepare | Decision | DecisionRequest | Request>, Timeouts<Wait>
{
  protected override get forcesAborts(): boolean {
    return this.options.presumed === 'nothing';
  }

  protected override get readersLeaveEarly(): boolean {
    return this.options.readOnly;
  }

  /**
   * Asks the coordinator for the outcome, and also the other participants if `cooperative` is set. Retries after a
   * timeout.
   */
  protected override inquire(work: Work): void {
    if (work.asked) this.mark('participant-blocked');
    this.noteDoubt(work);
    const { transaction, coordinator, participants } = work;
    const others = this.options.cooperative ? participants.filter((other) => other !== this.id) : [];
    for (const site of [coordinator, ...others]) this.send(site, { type: 'DecisionRequest', transaction });
    this.wait('Decision', work, this.options.decisionTimeout);
  }

  /** A participant that is itself in doubt has no outcome to report. */
  protected override answerInDoubt(_from: NodeId, _work: Work): void {
    this.mark('both-in-doubt');
  }

  override onDecision(from: NodeId, decision: Decision): void {
    if (this.works.get(decision.transaction)?.asked && this.participants.includes(from)) {
      this.mark('resolved-by-peer');
    }
    super.onDecision(from, decision);
  }
}
