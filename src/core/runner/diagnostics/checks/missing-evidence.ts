import { capabilitiesOf } from '../../../plugin/capabilities-of.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { needsHistory } from '../../checks/check-traits.ts';
import { isOptional, operationsOf, reportingRoles, total } from '../../checks/examined.ts';
import { IN_REASON, NO_REMEDY } from '../../facts/facts.ts';
import type { ProgramEnd } from '../../run-result.ts';
import type { Finding, Rule, Wording, WordingContext } from '../rule.ts';
import { type Checked, haveAllPassed } from './checked.ts';

type Found = Finding &
  (
    | { readonly gap: 'silent-client' | 'history'; readonly why: string }
    | { readonly gap: 'no-check'; readonly idle: Checked['idleDefaults']; readonly isHunt: boolean }
    | { readonly gap: 'other-seeds'; readonly checks: readonly string[] }
    | { readonly gap: 'waiting-program'; readonly program: ProgramEnd }
    | { readonly gap: 'only-exceptions' }
  );

/** Reports that the runs as a whole show too little for a pass. */
export const missingEvidence: Rule<Found, Checked> = { start: () => ({ finish }), word };

function finish(checked: Checked): readonly Found[] {
  if (!haveAllPassed(checked)) return [];
  // A history without evidence is the cause of any other gap.
  const ofHistory = [...silentClients(checked), ...historyGaps(checked)];
  return ofHistory.length > 0 ? ofHistory : overallGaps(checked);
}

function silentClients({ scenario, evidence }: Checked): readonly Found[] {
  return reportingRoles(scenario)
    .flatMap((role) => evidence.examined.whyIdle(operationsOf(role), 'role') ?? [])
    .map((why) => ({ kind: 'silent-client', gap: 'silent-client', why }));
}

function historyGaps({ scenario, evidence: { examined } }: Checked): readonly Found[] {
  // A worked example may lose its only request on purpose. The checks of the history are still listed as not checked.
  if (scenario.clients.stepClients) return [];
  const isNeeded = needsHistory(scenario);
  const isChecked = isNeeded && examined.names.some((name) => examined.isOfHistory(name));
  const why = examined.withoutSuccess() ?? (isChecked ? examined.unsuccessfulTypes() : null);
  return why === null ? [] : [{ kind: isNeeded ? 'no-success' : 'idle-own-check', gap: 'history', why }];
}

function overallGaps(checked: Checked): readonly Found[] {
  const { scenario, evidence, hasVerdict } = checked;
  if (scenario.expect.isUnchecked) return [];
  const { hasFinishedTest, unknown, unfinished, reportingRoles: servers } = evidence.examined.tests;
  const hasEvidence = hasVerdict || hasFinishedTest || total(evidence.examined.mainFunctions) > 0;
  const doubtful = hasVerdict ? unknown.filter(({ role }) => !servers.has(role)) : unknown;
  // Such a program may run for ever on purpose, so it decides the verdict only if no property was checked.
  const kind = hasVerdict ? 'not-covered' : 'maybe-test';
  const gaps = doubtful.map((program): Found => ({ kind, gap: 'waiting-program', program }));
  if (!hasEvidence) return checked.isCheckedInOtherDrills ? gaps : [nothingChecked(checked), ...gaps];
  if (hasVerdict || hasFinishedTest || unfinished !== null) return gaps;
  return [...gaps, { kind: 'not-covered', gap: 'only-exceptions' }];
}

function nothingChecked({ idleDefaults, isHunt = false, leftToOtherSeeds = [] }: Checked): Found {
  const kind = 'nothing-checked';
  if (leftToOtherSeeds.length > 0) return { kind, gap: 'other-seeds', checks: leftToOtherSeeds };
  return { kind, gap: 'no-check', idle: idleDefaults, isHunt };
}

const MOST_REASONS = 2;
const CRASH_FOR_EVER = "'{ at: 1..2s, crash: any, for: forever }'";
const ADD_CRASH = `To check the detector, add the fault ${CRASH_FOR_EVER}`;
/** Only some generated scenarios have a permanent crash, and only the hunt of a single scenario keeps the user's faults. */
const HUNT_LONGER = `Hunt with more seeds, or run 'hunt' on a single scenario that has a fault such as ${CRASH_FOR_EVER}`;
const WITHOUT_CHECKS = "To look only for exceptions, set 'expect: { always: [] }'";

function word(finding: Found, { scenario }: WordingContext): Wording<Found> {
  switch (finding.gap) {
    case 'silent-client':
      return {
        message: finding.why,
        remedy:
          "End each record in $SPLITBRAIN_EVENTS with a newline and flush it, or remove the role from 'clients.from'",
      };
    case 'history':
      return {
        message: `${finding.why}, so the history provides no evidence of correctness`,
        remedy: 'Replay a seed to see why, or give the clients more time without faults',
      };
    case 'no-check': {
      const why = whyNothingIsChecked(scenario, finding.idle, finding.isHunt ? HUNT_LONGER : ADD_CRASH);
      return { message: `nothing is checked: ${why}`, remedy: IN_REASON };
    }
    case 'other-seeds':
      return {
        message: `nothing is checked: this seed does not decide ${finding.checks.join(', ')}`,
        remedy: 'Run all seeds',
      };
    case 'waiting-program': {
      const { node, role, where } = finding.program;
      const message =
        `${role} did not finish in any seed: ${node} was still waiting ${where}. splitbrain cannot tell whether it is ` +
        'a test or is meant to run for ever';
      return { message, remedy: "List the roles that must finish in 'run.tests', or set it to [] if none must" };
    }
    case 'only-exceptions':
      return { message: 'no test was seen to finish, so only exceptions were checked', remedy: NO_REMEDY };
  }
}

/** The reason why a result is inconclusive if no check examined anything. */
export function whyNothingIsChecked(
  { protocol }: Scenario,
  idle: Checked['idleDefaults'] = [],
  detectorAdvice = ADD_CRASH,
): string {
  // A property of programs that this one never reports on is no gap that the scenario could close.
  const reasons = idle.filter(([name]) => !isOptional(name, protocol)).slice(0, MOST_REASONS);
  const { hasTests } = capabilitiesOf(protocol);
  const cause = hasTests ? 'no test finished, and ' : '';
  if (reasons.length === 0 || hasTests) return `${cause}no property examined anything. ${WITHOUT_CHECKS}`;
  const advice = protocol.isDetector ? [detectorAdvice] : [];
  const gaps = reasons.map(([name, why]) => `For ${name}, ${why}`);
  return ['no property examined anything', ...gaps, ...advice].join('. ');
}
