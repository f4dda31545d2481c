import { type Explainer, type ExplainerContext, perServer } from '../../../../core/protocol/narration/reasons.js';
import { CandidateReasons } from './candidate.js';
import { explainFollower } from './follower.js';
import { LeaderReasons } from './leader.js';
import { VoterReasons } from './voter.js';

export function raftExplainers(context: ExplainerContext): readonly Explainer[] {
  return [
    perServer(() => new VoterReasons(context), context),
    perServer((name) => new LeaderReasons(name, context), context),
    perServer(() => new CandidateReasons(), context),
    explainFollower,
  ];
}
