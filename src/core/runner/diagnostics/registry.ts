import { type Row, table } from '../../verdicts/table.js';
import { allowedLosses } from './checks/allowed-losses.js';
import type { Checked } from './checks/checked.js';
import { factsOfSeeds } from './checks/facts-of-seeds.js';
import { heldWithoutLoss } from './checks/held-without-loss.js';
import { idleOwnChecks } from './checks/idle-own-checks.js';
import { knownFindings } from './checks/known-findings.js';
import { missingEvidence } from './checks/missing-evidence.js';
import { notChecked } from './checks/not-checked.js';
import { unansweredTests } from './checks/unanswered-tests.js';
import { uncheckedResults } from './checks/unchecked-results.js';
import { undecidedSeeds } from './checks/undecided-seeds.js';
import { unfailableChecks } from './checks/unfailable-checks.js';
import { unfinishedTests } from './checks/unfinished-tests.js';
import { unjudgedDeadlines } from './checks/unjudged-deadlines.js';
import { unmeasuredDrills } from './checks/unmeasured-drills.js';
import { faultsAfterDecision } from './faults/faults-after-decision.js';
import { faultsAfterTests } from './faults/faults-after-tests.js';
import type { Firings } from './faults/firings.js';
import { idleNemesis } from './faults/idle-nemesis.js';
import { ineffectiveFaults } from './faults/ineffective-faults.js';
import { nemesisWithoutLies } from './faults/nemesis-without-lies.js';
import { nemesisWithoutStops } from './faults/nemesis-without-stops.js';
import { repeatedTransfers } from './faults/repeated-transfers.js';
import { silentFaults } from './faults/silent-faults.js';
import { sparedServers } from './faults/spared-servers.js';
import { briefFaults } from './figures/brief-faults.js';
import { dilutedBounds } from './figures/diluted-bounds.js';
import { fixedTimes } from './figures/fixed-times.js';
import { hiddenAborts } from './figures/hidden-aborts.js';
import { hiddenOutage } from './figures/hidden-outage.js';
import { leaderCounts } from './figures/leader-counts.js';
import { omittedEvents } from './figures/omitted-events.js';
import { rareMistakes } from './figures/rare-mistakes.js';
import { recoveryCaveats } from './figures/recovery-caveats.js';
import { unblockedParticipants } from './figures/unblocked-participants.js';
import { uncertainPercentiles } from './figures/uncertain-percentiles.js';
import type { AnyRule } from './rule.js';
import { codeWarnings } from './setup/code-warnings.js';
import { learningDetector } from './setup/learning-detector.js';
import { loaderWarnings } from './setup/loader-warnings.js';
import { mayStopLines } from './setup/may-stop-lines.js';
import { missingSeeds } from './setup/missing-seeds.js';
import { presetCaveats } from './setup/preset-caveats.js';
import { realTime } from './setup/real-time.js';
import { tightDeadline } from './setup/tight-deadline.js';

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
