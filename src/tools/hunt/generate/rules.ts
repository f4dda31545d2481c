// The diagnostics that a hunt shares with a sweep, or has in its own form.
import { EXERCISE_IT } from '../../../core/runner/checks/expectation-outcome.ts';
import { type Checked, haveAllPassed } from '../../../core/runner/diagnostics/checks/checked.ts';
import { type FactOfSeeds, factsOfSeeds } from '../../../core/runner/diagnostics/checks/facts-of-seeds.ts';
import { knownFindings } from '../../../core/runner/diagnostics/checks/known-findings.ts';
import { unfinishedTests } from '../../../core/runner/diagnostics/checks/unfinished-tests.ts';
import { evidenceRules } from '../../../core/runner/diagnostics/registry.ts';
import type { AnyRule, Finding, Rule } from '../../../core/runner/diagnostics/rule.ts';
import { mayStopLines } from '../../../core/runner/diagnostics/setup/may-stop-lines.ts';
import { isStop } from '../../../core/runner/facts/seed-facts.ts';
import type { FactTally } from '../../../core/runner/sweep/fact-totals.ts';
import type { Document } from '../../../core/scenario/text/document.ts';
import { type FactKind, severityOf, WAIVERS } from '../../../core/verdicts/table.ts';
import { unservedClients } from './unserved-clients.ts';

export interface Hunted extends Checked {
  readonly scope: 'whole';
  /** The fields that the user set, which are the same in all generated scenarios. */
  readonly document: Document;
  /** The properties that the scenario lists and that examined nothing, with the reason. */
  readonly idleListed: Checked['idleDefaults'];
}

/** A hunt chooses its own deadlines and settle phase. */
const OF_DEADLINES: readonly FactKind[] = ['waived-deadline', 'unreached-deadline'];

interface IdleCheck extends Finding<'idle-check'> {
  readonly name: string;
  readonly why: string;
}

const idleListedChecks: Rule<IdleCheck, Hunted> = {
  start: () => ({
    finish: (hunted) =>
      haveAllPassed(hunted) ? hunted.idleListed.map(([name, why]) => ({ kind: 'idle-check', name, why })) : [],
  }),
  word: ({ name, why }) => ({ message: `${name} examined nothing: ${why}`, remedy: EXERCISE_IT }),
};

/** A hunt that has failed does not mention unfinished tests. */
const unfinishedInPass: AnyRule<Hunted> = {
  ...unfinishedTests,
  start: (scenario) => ({
    finish: (hunted) => (haveAllPassed(hunted) ? unfinishedTests.start(scenario).finish(hunted) : []),
  }),
};

const factsOfGeneratedSeeds: Rule<FactOfSeeds, Hunted> = {
  start: () => ({
    finish: ({ evidence, document }) =>
      evidence.seedFacts.listed
        .filter((tally) => concernsUser(tally, document))
        .map((tally) => ({ kind: tally.kind, tally })),
  }),
  word: factsOfSeeds.word,
};

function concernsUser(tally: FactTally, { clients }: Document): boolean {
  const { kind, hasTooManyKeys } = tally;
  // The user cannot follow advice about a number of keys that the hunt chose.
  if (hasTooManyKeys && (clients as Document | undefined)?.keys === undefined) return false;
  // The hunt's own faults decide which nodes a property leaves out.
  if ((kind === 'may-stop' && !isStop(tally)) || OF_DEADLINES.includes(kind)) return false;
  // Most notes describe the faults and the length of single generated scenarios, which the user did not choose.
  return severityOf(kind) !== 'note' || WAIVERS.includes(kind);
}

/** The rules about the checks of a hunt, in the order in which a result lists their findings. */
export const huntRules: readonly AnyRule<Hunted>[] = [
  idleListedChecks,
  unservedClients,
  unfinishedInPass,
  ...evidenceRules,
  knownFindings,
  factsOfGeneratedSeeds,
  mayStopLines,
];
