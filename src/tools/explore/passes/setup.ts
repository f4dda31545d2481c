import type { Operation } from '../../../core/models/model.ts';
import type { ExplorePlan, Scenario } from '../../../core/scenario/scenario.ts';
import { hasCommands } from '../../../core/workloads/workload.ts';
import { refuseTimed } from '../errors.ts';
import { exploredScenario } from '../explored-scenario.ts';
import { withoutFinalReads } from '../final-reads.ts';
import { outcomeLevels, outcomePlanOf } from '../goals/outcome-plan.ts';
import { EarlierViews } from '../goals/state-goal.ts';
import { watchingTime } from '../properties/time-watch.ts';
import { mayNeedTimelyTimers } from '../replay/timely.ts';
import { BoundedSearch, type BoundedSearchOptions, type Method } from '../search/bounded-search.ts';
import { type BudgetLevel, budgetLevels, levelsInTurn } from '../search/budget-levels.ts';
import { AN_OUTCOME, type Question } from '../search/search-goal.ts';
import { countsAsViolation } from './late-timers.ts';

/** What all passes of an exploration share. */
export interface Setup {
  readonly question: Question;
  readonly plan: ExplorePlan;
  readonly levels: readonly BudgetLevel[];
  /** The commands of a single client, if this is the short search that precedes the main one. */
  readonly inTurn: readonly Operation[] | undefined;
  /** The scenario as the user wrote it. */
  readonly original: Scenario;
  /** The scenario in which schedules are played. */
  readonly scenario: Scenario;
  /** The scenario whose properties the search checks. If it has no commands, its steps may end with final reads. */
  readonly searched: Scenario;
  /** A copy of that scenario in which custom properties are instrumented to detect whether they use time. */
  readonly watched: Scenario;
  /** The method of `world` through which each property has used time. The properties of `watched` add the entries. */
  readonly timeUses: ReadonlyMap<string, string>;
  /** The states of the servers during the scenario's `steps`, which `playExample` records. */
  readonly earlier: EarlierViews;
  /** Whether a violation counts only in a run whose timers are on time. */
  readonly needsTimelyRuns: boolean;
  /** The properties whose violations were set aside for that reason. The searches add the entries. */
  readonly violatedWhenLate: Set<string>;
}

/** The plan to use if a scenario was built programmatically without a plan. */
const defaultPlan: ExplorePlan = {
  crashes: 1,
  pauses: 0,
  duplicates: 0,
  retries: 0,
  tornWrites: false,
  timers: {},
  otherTimers: 1,
  commands: [],
};

/** @throws Unexplorable */
export function setupOf(original: Scenario, question: Question, inTurn: Setup['inTurn']): Setup {
  refuseTimed(original);
  const usual = { ...(original.explore ?? defaultPlan), ...(inTurn && { commands: [inTurn] }) };
  const plan = question.goal === AN_OUTCOME ? outcomePlanOf(original, usual) : usual;
  const scenario = exploredScenario(original, plan);
  const searched = hasCommands(plan) ? withoutFinalReads(scenario) : scenario;
  const timeUses = new Map<string, string>();
  const watched = watchingTime(searched, (property, method) => timeUses.set(property, method));
  const levels = levelsOf(original, plan, question, inTurn);
  const earlier = new EarlierViews();
  const needsTimelyRuns = question.goal === null && mayNeedTimelyTimers(original, plan);
  const violatedWhenLate = new Set<string>();
  return {
    question,
    plan,
    levels,
    inTurn,
    original,
    scenario,
    searched,
    watched,
    timeUses,
    earlier,
    needsTimelyRuns,
    violatedWhenLate,
  };
}

function levelsOf(
  original: Scenario,
  plan: ExplorePlan,
  { goal, by }: Question,
  inTurn: Setup['inTurn'],
): readonly BudgetLevel[] {
  if (goal === AN_OUTCOME) return outcomeLevels(original, plan);
  if (inTurn !== undefined) return levelsInTurn(plan);
  return by === 'steps' ? [{ plan, hasRequests: true, runs: null }] : budgetLevels(plan);
}

export function newSearch(
  setup: Setup,
  method: Method,
  level: BudgetLevel,
  options?: BoundedSearchOptions,
): BoundedSearch {
  const { watched, question, earlier } = setup;
  return new BoundedSearch(watched, question, method, level, earlier, {
    ...options,
    counts: (runner, finding) => countsAsViolation(setup, runner, finding),
  });
}

export function withoutProperties(scenario: Scenario): Scenario {
  return { ...scenario, expect: { ...scenario.expect, always: [], violated: [] } };
}
