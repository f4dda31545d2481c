// The built-in properties that apply to programs, each with the observations that it needs.

import { electionSafety } from '../../../core/checkers/election-safety.ts';
import { AppliedEverywhere } from '../../../core/checkers/liveness/applied-everywhere.ts';
import { converged } from '../../../core/checkers/liveness/converged.ts';
import { eventualStrongAccuracy } from '../../../core/checkers/liveness/eventual-strong-accuracy.ts';
import type { LivenessProperty } from '../../../core/checkers/liveness/property.ts';
import { amongDetectors } from '../../../core/checkers/liveness/reported-suspicions.ts';
import { strongCompleteness } from '../../../core/checkers/liveness/strong-completeness.ts';
import { oneVotePerTerm } from '../../../core/checkers/one-vote-per-term.ts';
import { builtIn, type PropertyDefinition } from '../../../core/checkers/property.ts';
import { stateMachineSafety } from '../../../core/checkers/state-machine-safety.ts';
import type { Observations } from '../../../core/sim/listening/observation.ts';
import { blockingTermination } from '../../../protocols/commit/shared/properties/termination.ts';
import { commitProperties, ReportedTermination } from './commit.ts';
import { GROUP_ROLE, howToReport, type Needs } from './kinds.ts';
import { paxosProperties } from './paxos.ts';
import { whenReported } from './per-group.ts';

type Role = Observations['role'];

/** Applies `election-safety` to the leaders whose epochs can be compared. */
export function electionSafetyOf(hasEpoch: (role: Role) => boolean): PropertyDefinition {
  return whenReported(electionSafety, ['role'], {
    lacking: "no node reported the role 'leader' with an 'epoch'",
    sees(observation) {
      if (observation.kind !== 'role' && observation.kind !== GROUP_ROLE) return observation.kind === 'vote';
      const role = observation as Role;
      return role.role === 'leader' && hasEpoch(role);
    },
  });
}

export const reportedSafety = builtIn([
  electionSafetyOf(({ lacksEpoch }) => !lacksEpoch),
  whenReported(oneVotePerTerm, ['vote']),
  whenReported(stateMachineSafety, ['apply'], { sees: ({ kind }) => kind === 'apply' }),
  ...paxosProperties,
  ...commitProperties,
]);

/** @param condition what the property needs besides the observations */
function eventually(property: LivenessProperty, needs: Needs, condition: string, create: LivenessProperty['create']) {
  const whyIdle = `${howToReport(needs)}, and ${condition}`;
  return { ...property, needs, whyIdle, create, isState: true, whyNotJudged: () => null };
}

export const reportedLiveness = builtIn<LivenessProperty>([
  eventually(
    converged,
    ['apply'],
    'two replicas that are up',
    ({ world, remaining }) => new AppliedEverywhere(world, remaining),
  ),
  eventually(
    blockingTermination,
    ['transaction:voted', 'transaction:decided'],
    'a participant that is able to decide',
    ({ world }) => new ReportedTermination(world, { mayBlock: true }),
  ),
  eventually(
    strongCompleteness,
    ['suspect'],
    'a node that stays down, in a cluster whose members all watch each other',
    (context) => amongDetectors(strongCompleteness, context),
  ),
  eventually(
    eventualStrongAccuracy,
    ['suspect', 'trust'],
    'a network that stops losing messages, in a cluster whose members all watch each other',
    (context) => amongDetectors(eventualStrongAccuracy, context, { needsTrust: true }),
  ),
]);
