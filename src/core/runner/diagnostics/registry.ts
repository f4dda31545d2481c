import { type Row, table } from '../../verdicts/table.ts';
import { allowedLosses } from './checks/allowed-losses.ts';
import type { Checked } from './checks/checked.ts';
import { factsOfSeeds } from './checks/facts-of-seeds.ts';
import { heldWithoutLoss } from './checks/held-without-loss.ts';
import { idleOwnChecks } from './checks/idle-own-checks.ts';
import { knownFindings } from './checks/known-findings.ts';
import { missingEvidence } from './checks/missing-evidence.ts';
import { notChecked } from './checks/not-checked.ts';
import { unansweredTests } from './checks/unanswered-tests.ts';
import { uncheckedResults } from './checks/unchecked-results.ts';
import { undecidedSeeds } from './checks/undecided-seeds.ts';
import { unfailableChecks } from './checks/unfailable-checks.ts';
import { unfinishedTests } from './checks/unfinished-tests.ts';
import { unjudgedDeadlines } from './checks/unjudged-deadlines.ts';
import { unmeasuredDrills } from './checks/unmeasured-drills.ts';
import { faultsAfterDecision } from './faults/faults-after-decision.ts';
import { faultsAfterTests } from './faults/faults-after-tests.ts';
import type { Firings } from './faults/firings.ts';
import { idleNemesis } from './faults/idle-nemesis.ts';
import { ineffectiveFaults } from './faults/ineffective-faults.ts';
import { nemesisWithoutLies } from './faults/nemesis-without-lies.ts';
import { nemesisWithoutStops } from './faults/nemesis-without-stops.ts';
import { repeatedTransfers } from './faults/repeated-transfers.ts';
import { silentFaults } from './faults/silent-faults.ts';
import { sparedServers } from './faults/spared-servers.ts';
import { briefFaults } from './figures/brief-faults.ts';
import { dilutedBounds } from './figures/diluted-bounds.ts';
import { fixedTimes } from './figures/fixed-times.ts';
import { hiddenAborts } from './figures/hidden-aborts.ts';
import { hiddenOutage } from './figures/hidden-outage.ts';
import { leaderCounts } from './figures/leader-counts.ts';
import { omittedEvents } from './figures/omitted-events.ts';
import { rareMistakes } from './figures/rare-mistakes.ts';
import { recoveryCaveats } from './figures/recovery-caveats.ts';
import { unblockedParticipants } from './figures/unblocked-participants.ts';
import { uncertainPercentiles } from './figures/uncertain-percentiles.ts';
import type { AnyRule } from './rule.ts';
import { codeWarnings } from './setup/code-warnings.ts';
import { learningDetector } from './setup/learning-detector.ts';
import { loaderWarnings } from './setup/loader-warnings.ts';
import { mayStopLines } from './setup/may-stop-lines.ts';
import { missingSeeds } from './setup/missing-seeds.ts';
import { presetCaveats } from './setup/preset-caveats.ts';
import { realTime } from './setup/real-time.ts';
import { tightDeadline } from './setup/tight-deadline.ts';

/** These rules find the faults that did nothing. A hunt applies them too. */
export const faultRules: readonly AnyRule<Firings>[] = [
  silentFaults,
  ineffectiveFaults,
  faultsAfterDecision,
  faultsAfterTests,
  idleNemesis,
  nemesisWithoutStops,
  nemesisWithoutLies,
  sparedServers,
];

/** These rules find the gaps in the evidence for a pass. A hunt applies them too. */
export const evidenceRules: readonly AnyRule<Checked>[] = [
  missingEvidence,
  unansweredTests,
  idleOwnChecks,
  uncheckedResults,
];

/** The rules of a sweep, in the order in which a result lists their findings. */
export const rules: readonly AnyRule[] = [
  missingSeeds,
  realTime,
  ...faultRules,
  undecidedSeeds,
  unjudgedDeadlines,
  factsOfSeeds,
  mayStopLines,
  knownFindings,
  unfinishedTests,
  ...evidenceRules,
  unmeasuredDrills,
  allowedLosses,
  heldWithoutLoss,
  unfailableChecks,
  briefFaults,
  presetCaveats,
  learningDetector,
  tightDeadline,
  recoveryCaveats,
  omittedEvents,
  hiddenOutage,
  hiddenAborts,
  fixedTimes,
  dilutedBounds,
  rareMistakes,
  unblockedParticipants,
  uncertainPercentiles,
  repeatedTransfers,
  leaderCounts,
  loaderWarnings,
  codeWarnings,
  notChecked,
];

/** Every kind of diagnostic, for `explain` and the manual. */
export const allKinds: Readonly<Record<string, Row>> = Object.assign({}, table, ...rules.map(({ kinds }) => kinds));
