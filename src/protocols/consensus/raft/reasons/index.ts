import { type Explainer, type ExplainerContext, perServer } from '../../../../core/protocol/narration/reasons.ts';
import { CandidateReasons } from './candidate.ts';
import { explainFollower } from './follower.ts';
import { LeaderReasons } from './leader.ts';
import { VoterReasons } from './voter.ts';

export function raftExplainers(context: ExplainerContext): readonly Explainer[] {
  return [
    perServer(() => new VoterReasons(context), context),
    perServer((name) => new LeaderReasons(name, context), context),
    perServer(() => new CandidateReasons(), context),
    explainFollower,
  ];
}
