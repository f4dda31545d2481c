import { plural } from '../../../core/base/text/quantities.ts';
import type { Ruling } from '../../../core/protocol/examples.ts';
import type { TraceRow } from '../../../core/runner/scenario-result.ts';
import { commandOf } from '../../../core/runner/steps/interpreter.ts';
import type { ScheduledStep } from '../../../core/runner/steps/scheduled-step.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import type { Answer } from '../../../core/scenario/sections/examples/answer.ts';
import { stateTable } from '../../../core/scenario/sections/examples/state-table.ts';
import { TraceContext } from '../../../report/counterexample/trace-context.ts';
import { SEPARATOR } from '../../../report/terminal/answer.ts';
import type { ExplorationResult, FoundRun, SearchedOutcomes } from '../result.ts';
import { THE_STATE } from '../search/search-goal.ts';
import { assumptionsOf, permanentFaults, withoutOldMessages } from './assumptions.ts';
import { clusterOf, hasFaults, isUnchanged, outcomesOf, rulingOf } from './outcome-plan.ts';

type Claim = Omit<Answer, 'assumptions' | 'state'>;

/**
 * Returns the answer that a search supports, or null if the search was for a violation, or met one.
 *
 * @param endedBy what stopped the search early, or null
 */
export function answerOf(result: ExplorationResult, scenario: Scenario, endedBy: string | null): Answer | null {
  const { question, found, searched, start = [] } = result;
  if (scenario.given?.impossible != null) return scenario.given.answer();
  if (question.goal === null || result.unconfirmed !== null) return null;
  if (found !== null && found.finding.property !== question.goal) return null;
  const claim =
    searched !== undefined
      ? claimOfOutcomes(searched, result, scenario, endedBy)
      : found !== null
        ? claimOfReached(found, scenario)
        : claimOfUnreached(result, scenario, endedBy);
  const names = scenario.nodes.map(({ name }) => name);
  return {
    ...claim,
    assumptions: assumptionsOf(result, scenario),
    state: stateTable(start, scenario.protocol.examples?.goalFields ?? {}, names),
  };
}

function claimOfReached({ finding, schedule, deviations }: FoundRun, scenario: Scenario): Claim {
  const among =
    deviations === null ? '' : deviations === 0 ? ' without deviations' : ` with ${plural(deviations, 'deviation')}`;
  const after = `after ${plural(commandsOf(schedule.steps).length, 'step')}${among}`;
  return {
    kind: 'yes',
    answer: `${subjectOf(finding.property)} is reached ${after}${ignoringFaults(scenario)}.`,
    reason: [stepsInWords(schedule.steps)],
  };
}

function claimOfUnreached(result: ExplorationResult, scenario: Scenario, endedBy: string | null): Claim {
  const { isComplete, unchecked, covered, states } = result.coverage;
  const subject = subjectOf(result.question.goal!);
  if (isComplete && (unchecked.length === 0 || result.plan.allowUnchecked)) {
    const conditions = [...permanentFaults(result, scenario), ...withoutOldMessages(scenario)];
    const condition = conditions.length === 0 ? '' : `, ${conditions.join(', and ')}`;
    const { hasContents, defaults = [] } = scenario.given ?? {};
    const limits = hasContents && defaults.length > 0 ? 'budgets and defaults' : 'budgets';
    return {
      kind: 'no',
      answer: `${subject} is not reached within the ${limits} below${condition}.`,
      reason: [`Every order of events was tried, in ${plural(states, 'state')}.`],
    };
  }
  const depth = plural(covered, result.question.by === 'steps' ? 'step' : 'deviation');
  return {
    kind: 'unknown',
    answer: `${subject} was not reached, but it is not ruled out.`,
    reason: [
      whyIncomplete(result, endedBy),
      ...(isComplete || covered < 0 ? [] : [`All runs with up to ${depth} were tried.`]),
    ],
  };
}

function claimOfOutcomes(
  { possible, others, isComplete, hasStoppedPaths }: SearchedOutcomes,
  result: ExplorationResult,
  scenario: Scenario,
  endedBy: string | null,
): Claim {
  const { predicate, predicateOfFirst = predicate, withoutOutcome, overview, caveatIn } = outcomesOf(scenario);
  const found = possible.map(({ outcome }) => outcome);
  const rulings = others.map((outcome) => ({ outcome, ruling: rulingOf(outcome, result.start!, found, scenario) }));
  const allowsRecovery = found.length > 0 && rulings.every(({ ruling }) => ruling?.allowsRecovery);
  // A completed search rules an outcome out only within its budgets. The protocol's argument holds for any budgets.
  const conditions = new Set([
    ...(allowsRecovery ? [] : permanentFaults(result, scenario)),
    ...(scenario.given?.conditions ?? []),
    ...rulings.flatMap(({ ruling }) => (ruling === null ? withinBudgets(result) : (ruling.condition ?? []))),
    ...(rulings.every(({ ruling }) => ruling?.allowsOldMessages) ? [] : withoutOldMessages(scenario)),
  ]);
  const ruledOut =
    found.length === 0
      ? withoutOutcome
      : `${others.join(', ')} cannot ${hasStoppedPaths && !isUnchanged(scenario) ? predicateOfFirst : predicate}`;
  const negative = isComplete
    ? `${[ruledOut, [...conditions].join(', and ')].filter(Boolean).join(' ')}.`
    : `Not found, but not ruled out: ${others.join(', ') || 'any other outcome'}.`;
  const saysAll = (isComplete || result.coverage.isComplete) && others.length === 0 && found.length > 0;
  const caveat = found.length > 0 ? caveatIn?.(result.start!, clusterOf(scenario)) : null;
  return {
    kind: !isComplete ? 'unknown' : found.length > 0 ? 'yes' : 'no',
    answer: [
      ...possibleInWords(possible, scenario),
      ...(saysAll ? [] : [negative]),
      ...(caveat ? [caveat] : []),
      ...blockedInWords(possible, result, scenario),
    ].join(' '),
    reason: [
      ...(overview?.(found) ?? []),
      ...grouped(possible.map((run) => [run.outcome, votersInWords(run) ?? stepsInWords(run.schedule.steps)])),
      ...(isComplete ? reasonsAgainst(rulings, result) : [whyIncomplete(result, endedBy)]),
    ],
    outcomes: [
      ...found.map((outcome) => ({ outcome, isPossible: true })),
      ...others.map((outcome) => ({ outcome, isPossible: isComplete ? false : null })),
    ],
  };
}

/** An outcome can hold although no running node will ever know it. */
function blockedInWords(
  possible: SearchedOutcomes['possible'],
  result: ExplorationResult,
  scenario: Scenario,
): readonly string[] {
  const blocked = outcomesOf(scenario).blockedIn?.(result.start!, clusterOf(scenario), result.cuts ?? []);
  if (blocked == null || !isUnchanged(scenario)) return [];
  // The sentence that rules all outcomes out has stated the conditions.
  if (possible.length === 0 && result.searched!.isComplete) return [`${blocked}.`];
  const atStart = possible.find(({ schedule }) => schedule.steps.length === 0)?.played.record?.trace;
  const isQuiet = atStart !== undefined && !hasMessagesInFlight(atStart);
  const messages = isQuiet ? withoutOldMessages(scenario) : ['if no message that is in flight arrives'];
  return [
    `${[blocked, [...permanentFaults(result, scenario), ...messages].join(', and ')].filter(Boolean).join(' ')}.`,
  ];
}

function hasMessagesInFlight(trace: readonly TraceRow[]): boolean {
  const inFlight = new Set<unknown>();
  for (const { kind, id } of trace) {
    if (kind === 'send') inFlight.add(id);
    if (kind === 'deliver' || kind === 'drop') inFlight.delete(id);
  }
  return inFlight.size > 0;
}

function possibleInWords(possible: SearchedOutcomes['possible'], scenario: Scenario): readonly string[] {
  const sentence = (isUntimely: boolean, condition: string) => {
    const names = possible.filter((run) => run.isUntimely === isUntimely).map(({ outcome }) => outcome);
    const claim = `${names.join(', ')} can ${outcomesOf(scenario).predicate}${ignoringFaults(scenario)}`;
    return names.length === 0 ? [] : [`${claim}${condition}.`];
  };
  const violations = possible.flatMap(({ outcome, played }) =>
    played.result.violations.slice(0, 1).map(({ property }) => `The run for ${outcome} violates ${property}.`),
  );
  const untolerated = `a lost or late message, which ${scenario.protocol.name} does not tolerate`;
  return [...sentence(false, ''), ...sentence(true, ` only after another crash, or ${untolerated}`), ...violations];
}

/** Names the voters in the run that elects a server. Returns null if the outcome is not the result of an election. */
function votersInWords({ outcome, played }: SearchedOutcomes['possible'][number]): string | null {
  const trace = played.record?.trace ?? [];
  const context = new TraceContext();
  for (const row of trace) context.follow(row);
  const elected = trace.findLast(({ kind, node }) => kind === 'role' && node === outcome);
  const voters = context.votersFor(outcome, elected?.epoch);
  return voters.length === 0 ? null : `elected by ${voters.join(', ')}`;
}

/** Outcomes that have the same reason share a line. */
function grouped(reasons: readonly (readonly [outcome: string, reason: string])[]): readonly string[] {
  const outcomes = new Map<string, string[]>();
  for (const [outcome, reason] of reasons) outcomes.getOrInsert(reason, []).push(outcome);
  return [...outcomes].map(([reason, names]) => `${names.join(', ')}: ${reason}`);
}

function reasonsAgainst(
  rulings: readonly { readonly outcome: string; readonly ruling: Ruling | null }[],
  { coverage }: ExplorationResult,
): readonly string[] {
  const searched = `no order of events leads to it, in ${plural(coverage.states, 'state')}`;
  const inWords = ({ reason, pluralReason = reason }: Ruling) =>
    rulings.filter(({ ruling }) => ruling?.reason === reason).length > 1 ? pluralReason : reason;
  const lines = grouped(rulings.map(({ outcome, ruling }) => [outcome, ruling === null ? searched : inWords(ruling)]));
  return lines.map((line) => `not ${line}`);
}

function withinBudgets({ plan }: ExplorationResult): string {
  return plan.crashes === 0 ? 'if no node crashes and only the timers below fire' : 'within the budgets below';
}

function whyIncomplete({ coverage }: ExplorationResult, endedBy: string | null): string {
  if (endedBy !== null) return `The search was ended by ${endedBy}, after ${plural(coverage.states, 'state')}.`;
  if (coverage.unchecked.length > 0) return 'The search left out what is listed below as not checked.';
  return `The search stopped at its limit, after ${plural(coverage.states, 'state')}.`;
}

function ignoringFaults(scenario: Scenario): string {
  return hasFaults(scenario) ? " if the scenario's faults are left out" : '';
}

function subjectOf(goal: string): string {
  return goal === THE_STATE ? 'The state' : goal;
}

function stepsInWords(steps: readonly ScheduledStep[]): string {
  return commandsOf(steps).join(SEPARATOR) || 'This has already happened when the search begins.';
}

/** Syncs are left out, because the steps of a worked example take them implicitly. */
function commandsOf(steps: readonly ScheduledStep[]): readonly string[] {
  return steps.flatMap((step) => {
    if ('sync' in step) return [];
    if ('crash' in step) return `crash ${step.crash}`;
    if ('start' in step) return `restart ${step.start}`;
    return 'pause' in step ? `pause ${step.pause}` : commandOf(step);
  });
}
