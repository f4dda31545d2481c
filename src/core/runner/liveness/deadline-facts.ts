// What a seed reports about the deadlines that it has not met.

import { duration, instant } from '../../base/text/quantities.ts';
import { isBuiltIn, type Violation } from '../../checkers/property.ts';
import { describeFault } from '../../faults/describe-fault.ts';
import type { Microseconds } from '../../sim/message.ts';
import { idleFact, type SeedFact } from '../facts/seed-facts.ts';
import { type Deadline, type EndedDeadline, isPostponed, isTrial, type Missed } from './deadline.ts';
import { judge, type Result } from './judge.ts';
import { hasEvidence } from './obligation.ts';

/** @param hasViolation a seed that has found a violation, even an expected one, needs no advice on how to find more */
export function deadlineFacts(ended: readonly EndedDeadline[], hasViolation: boolean): readonly SeedFact[] {
  const judgedAs = (result: Result) => ended.filter(({ record }) => judge(record) === result);
  const withinSteps = ended.filter(({ deadline, isWithinSteps }) => isWithinSteps && !isTrial(deadline));
  // A deadline within the steps has a warning, and the other fault may have started only after it.
  const waived = judgedAs('waived').filter(({ isWithinSteps }) => !isWithinSteps);
  const unreached = hasViolation ? [] : judgedAs('unreached').filter(needsLongerSettle);
  return [
    ...judgedAs('undecided').flatMap((each) => undecidedFacts(each)),
    ...firstOfEach(withinSteps, 'index').map(inStepsFact),
    ...firstOfEach(waived, 'property').map(waivedFact),
    ...firstOfEach(unreached, 'index').map(unreachedFact),
  ];
}

/** A miss that the extra time has left undecided has its fact already. */
function undecidedFacts({ deadline, ending }: EndedDeadline): readonly SeedFact[] {
  if (isTrial(deadline)) return [deadline.testsOmittedAfter ? missingAfterFact(deadline) : missedAgainFact(deadline)];
  if (ending.kind !== 'unknown') return [];
  const { late } = ending;
  const message = `${late.message} The limit is ${limitOf(deadline)}. ${late.doubt}`;
  return [{ kind: 'undecided', property: deadline.check.entry.property, message }];
}

function firstOfEach(ended: readonly EndedDeadline[], key: 'index' | 'property'): readonly EndedDeadline[] {
  return [...Map.groupBy(ended, ({ record }) => record.obligation[key]).values()].map(([first]) => first!);
}

function needsLongerSettle({ deadline, atUs }: EndedDeadline): boolean {
  const { withinUs, after } = deadline.check.entry;
  // The wait of a request that was sent only just before the end suggests nothing.
  const isRecent = isPostponed(deadline) && deadline.window.toUs - atUs > withinUs / 2;
  // No settle phase is long enough for the last window of `anytime`.
  return !isRecent && after.kind !== 'anytime';
}

/** Such as "2 s after settle (3.000 s)". */
function limitOf({ check: { entry }, window }: Deadline): string {
  const { withinUs, after } = entry;
  const event = after.kind !== 'fault' ? after.kind : `the ${after.edge} of ${after.verb}`;
  const since = after.kind === 'anytime' ? instant(window.fromUs) : `${event} (${instant(window.fromUs)})`;
  return `${duration(withinUs)} after ${since}`;
}

export function violationOf(deadline: Deadline, { late, atUs }: Missed): Violation {
  const { property } = deadline.check;
  const { name, awaitsNoMessage } = property;
  // A user's monitor that cites a wrong result has not waited for anything.
  const isWrongResult = !isBuiltIn(property) && awaitsNoMessage && late.evidence !== undefined;
  return {
    property: name,
    kind: 'liveness',
    nodes: late.nodes,
    message: isWrongResult ? late.message : `not within ${limitOf(deadline)}: ${late.message}`,
    atUs,
    topics: isBuiltIn(property) ? (late.topics ?? {}) : undefined,
    evidence: () => late.evidence ?? [],
    ...(awaitsNoMessage ? { awaitsNoMessage } : {}),
  };
}

function waivedFact({ deadline: { check, window, episode, interruptedBy }, record }: EndedDeadline): SeedFact {
  const result = hasEvidence(record, 'missed') ? 'did not hold' : 'was not checked';
  const { property, withinUs, after } = check.entry;
  const edge = after.kind === 'fault' && after.edge === 'end' ? 'end of the ' : '';
  const deadline = `${duration(withinUs)} after the ${edge}${describeFault(episode!.entry)} at ${instant(window.fromUs)}`;
  const other = `${describeFault(interruptedBy!.entry)} at ${instant(interruptedBy!.startUs)}`;
  const message = `${property} ${result} ${deadline}. That deadline is waived, because another fault interrupted it: the ${other}`;
  return { kind: 'waived-deadline', property, message };
}

function unreachedFact({ deadline }: EndedDeadline): SeedFact {
  const { property } = deadline.check.entry;
  // The last fault of a nemesis or of a repetition is late in a run of any length.
  const timing = deadline.episode?.entry.timing;
  const isRecurring = timing?.kind === 'drawn' || (timing?.kind === 'at' && timing.repeatUs !== undefined);
  const kind = isPostponed(deadline) || isRecurring ? 'waived-deadline' : 'unreached-deadline';
  const message = `${property} had not held yet when the run ended, before its deadline at ${instant(deadline.window.toUs)}`;
  return { kind, property, message: `${message}. To check it, increase 'run.settle'` };
}

export const AFTER_THE_STEPS = "End the steps before the deadline, or replace them with 'faults'";

function inStepsFact({ deadline: { check, window } }: EndedDeadline): SeedFact {
  const { property } = check.entry;
  const message = `${property} was not checked on time, because its deadline at ${instant(window.toUs)} fell within 'steps'`;
  return { kind: 'deadline-in-steps', property, message: `${message}. ${AFTER_THE_STEPS}` };
}

/** Either fault may be to blame for the miss. */
function missedAgainFact({ check: { entry }, window, episode }: Deadline): SeedFact {
  const { property } = entry;
  const message =
    `another fault interrupted the deadline after the ${describeFault(episode!.entry)}, and ${property} still did not hold at ` +
    `${instant(window.toUs)}, ${duration(window.toUs - window.fromUs)} later. To see which fault is to blame, leave more time between them`;
  return { kind: 'undecided', property, message };
}

function missingAfterFact({ check: { entry }, episode }: Deadline): SeedFact {
  const { property, withinUs } = entry;
  const [event, after] = episode === null ? ['start', 'start'] : [describeFault(episode.entry), episode.entry.verb];
  const message =
    `${property} did not hold ${duration(withinUs)} after the ${event}, and its entry does not say ` +
    `from when 'within' counts. Add 'after: ${after}', or 'after: settle' to count from the end of all faults`;
  return { kind: 'undecided', property, message };
}

export function sharedWindowFact(property: string, faults: number, atUs: Microseconds): SeedFact {
  const message = `the heal at ${instant(atUs)} ended ${faults} faults, and ${property} was checked once for them all`;
  return { kind: 'not-covered', subject: 'fault', property, message };
}

export function unwatchedFact(property: string): SeedFact {
  return idleFact('lasting', property, 'a later fault or restart ended the rule to keep holding');
}
