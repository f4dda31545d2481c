import type { Outcome } from '../../../core/checkers/atomic-commit.ts';
import type { BugDefinition } from '../../../core/protocol/definition.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import { participantBugs, textbook } from '../shared/bugs.ts';
import type { Work } from '../shared/work.ts';
import { ThreePhaseParticipant } from './participant.ts';

/** Skips the PreCommit round of the termination protocol and commits while other participants are still uncertain. */
class TerminationSkipsPhaseOne extends ThreePhaseParticipant {
  protected override lead(work: Work, outcome: Outcome, _uncertain: readonly NodeId[]): void {
    this.resolve(work, outcome);
  }
}

/** An uncertain participant commits on timeout, which is allowed only in the pre-committed state. */
class UncertainCommitsOnTimeout extends ThreePhaseParticipant {
  protected override doubtLasts(work: Work): void {
    if (work.phase === 'prepared') this.decide(work, 'commit');
    else super.doubtLasts(work);
  }
}

/** A pre-committed participant aborts on timeout, which is allowed only in the uncertain state. */
class PreCommittedAbortsOnTimeout extends ThreePhaseParticipant {
  protected override doubtLasts(work: Work): void {
    if (work.phase === 'pre-committed') this.decide(work, 'abort');
    else super.doubtLasts(work);
  }
}

export const threePhaseBugs: readonly BugDefinition[] = [
  {
    name: 'termination-skips-phase-1',
    about:
      'The leader of the termination protocol commits without sending PreCommit first. If the leader then crashes, the uncertain participants abort.',
    source: `${textbook} 7.5, rule TR4. The new coordinator sends PreCommit to the uncertain participants before it sends Commit.`,
    caughtBy: 'none-uncertain',
    node: { participant: TerminationSkipsPhaseOne },
  },
  {
    name: 'uncertain-commits-on-timeout',
    about: 'An uncertain participant commits on timeout, although another participant may have voted no.',
    source: 'Skeen 1981, section 4. A participant that times out in the uncertain state aborts.',
    caughtBy: 'ac1-agreement',
    node: { participant: UncertainCommitsOnTimeout },
  },
  {
    name: 'pre-committed-aborts-on-timeout',
    about: 'A pre-committed participant aborts on timeout, although other participants may have committed.',
    source: 'Skeen 1981, section 4. A participant that times out in the pre-committed state commits.',
    caughtBy: 'ac1-agreement',
    node: { participant: PreCommittedAbortsOnTimeout },
  },
  ...participantBugs(ThreePhaseParticipant),
];
