import { progress } from '../../../checkers/liveness/progress.js';
import { usualWithinUs } from '../../../checkers/liveness/property.js';
import { findLiveness } from '../../../checkers/liveness/registry.js';
import { hasBuiltInNodes } from '../../../protocols/kit/built-in.js';
import { losesAtRandom, losesMessages } from '../../../scenario/loses-messages.js';
import { durationOptionsOf, recoveryAllowanceUs } from '../../../scenario/recovery-allowance.js';
import type { EventuallyExpectation, Scenario } from '../../../scenario/scenario.js';
import { duration } from '../../../text/quantities.js';
import { asSeconds } from '../../../text/written-durations.js';
import type { Finding, Rule, Sentences, Totals } from '../rule.js';
import { firstMissOf } from './first-miss.js';

/** A setting that may explain why a correct protocol has missed a deadline. */
interface Cause {
  applies(missed: EventuallyExpectation, scenario: Scenario): boolean;
  word(missed: EventuallyExpectation, scenario: Scenario): Sentences;
}

interface Found extends Finding<'beside-failure'> {
  readonly cause: keyof typeof CAUSES;
  readonly missed: EventuallyExpectation;
}

/** Names the settings that may explain the sweep's first failure, if that is a missed deadline. */
export const tightDeadline: Rule<Found> = {
  start: () => ({ finish }),
  word: ({ cause, missed }, { scenario }) => CAUSES[cause].word(missed, scenario),
};

function finish(totals: Totals): readonly Found[] {
  const miss = firstMissOf(totals);
  // A later deadline would not help against what the extra time has found.
  if (miss === null || miss.isInExtraTime) return [];
  const { missed } = miss;
  return (Object.keys(CAUSES) as Found['cause'][])
    .filter((cause) => CAUSES[cause].applies(missed, totals.scenario))
    .map((cause) => ({ kind: 'beside-failure', cause, missed }));
}

/** A default deadline comes at the end of the run at the latest, which may be too soon for any correct protocol. */
const shortenedDefault: Cause = {
  applies: ({ property, position }, { run, protocol }) =>
    position === null && !run.hasDefaultSettle && run.settleUs < usualWithinUs(findLiveness(property, protocol)),
  word: ({ property, withinUs }) => ({
    message: `'run.settle' shortens the default deadline of ${property} to ${duration(withinUs)}`,
    remedy: "To allow the usual time, remove 'run.settle'",
  }),
};

/** A long settle phase suggests that the user expects a slow recovery, but it does not extend any deadline. */
const unextendedDefault: Cause = {
  applies: ({ position, withinUs }, { run }) =>
    position === null && !run.hasDefaultSettle && run.settleUs >= 2 * withinUs,
  word(missed, { run, expect }) {
    // A list replaces the default checks, so it must name them all.
    const entries = expect.eventually.map(
      ({ property }) => `{ ${property}: true, within: ${asSeconds(run.settleUs)}, after: settle }`,
    );
    return {
      message: `${missed.property} has the default deadline, which 'run.settle' does not extend`,
      remedy: `If a slower recovery is correct, set 'expect.eventually' to [${entries.join(', ')}]`,
    };
  },
};

/** The default deadline follows only the timeouts that a protocol marks. */
const unmarkedTimeout: Cause = {
  applies({ position, withinUs }, scenario) {
    if (position !== null || hasBuiltInNodes(scenario.protocol) || recoveryAllowanceUs(scenario) > 0) return false;
    return optionOfAtLeast(withinUs, scenario) !== undefined;
  },
  word: ({ withinUs }, scenario) => ({
    message: `the option '${optionOfAtLeast(withinUs, scenario)}' is at least as long as the default deadline of ${duration(withinUs)}`,
    remedy: "If a recovery waits for it, add 'delaysRecovery: true' to its definition",
  }),
};

function optionOfAtLeast(leastUs: number, scenario: Scenario): string | undefined {
  return durationOptionsOf(scenario).find(({ timeUs }) => timeUs >= leastUs)?.name;
}

/** The violation names only the part of the deadline that lies within the run. */
const afterTheRun: Cause = {
  applies: ({ graceUs }) => graceUs !== undefined,
  word: ({ property, withinUs, graceUs }) => ({
    message:
      `the default deadline of ${property} is ${duration(withinUs + graceUs!)}. The run covers the first ` +
      `${duration(withinUs)}, and a seed that recovers in the extra time before that deadline passes`,
  }),
};

/** A rare loss may never cause a failure, so this is no warning about the scenario file. */
const lateRetry: Cause = {
  applies({ property, withinUs, graceUs = 0, position }, scenario) {
    const { count, isOpen, hedgeUs, timeoutUs, from } = scenario.clients;
    const waitsForTimeout = count > 0 && from === undefined && !isOpen && hedgeUs == null;
    const outlastsDeadline = timeoutUs >= withinUs + graceUs;
    // A default deadline allows for the messages that the network loses at random.
    if (position === null && losesAtRandom(scenario)) return false;
    return property === progress.name && waitsForTimeout && outlastsDeadline && losesMessages(scenario);
  },
  word({ property, position }, { clients }) {
    const message =
      `the network loses messages, and a client that gets no response waits for ${duration(clients.timeoutUs)}. ` +
      `One lost request or response can therefore miss the deadline of ${property}, even if the servers are correct`;
    const entry = `{ ${property}: true, within: forever }`;
    const change = position === null ? `add ${entry} to` : `write ${entry} instead of its entry in`;
    return { message, remedy: `Shorten 'clients.timeout', or ${change} 'expect.eventually'` };
  },
};

const CAUSES = { shortenedDefault, unextendedDefault, unmarkedTimeout, afterTheRun, lateRetry };
