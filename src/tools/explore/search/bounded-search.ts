import { checkedProperties } from '../../../core/runner/checks/observers.ts';
import type { Schedule } from '../../../core/runner/steps/schedule.ts';
import type { Interruptible } from '../../../core/runner/turns.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import type { Reconfigure } from '../../../core/sim/membership.ts';
import { hasFastSyncs, outcomesOf } from '../goals/outcome-plan.ts';
import { type EarlierViews, type StateGoal, stateGoalOf, viewOf } from '../goals/state-goal.ts';
import { Observers } from '../properties/property-listeners.ts';
import { isCheckedByHistory, isCheckedLive } from '../properties/when-checked.ts';
import { ReplayRunner } from '../replay/replay-runner.ts';
import { HandlerRunner } from '../state/handler-runner.ts';
import { Unexplorable } from '../unexplorable.ts';
import { DELIVER } from './action.ts';
import type { BudgetLevel } from './budget-levels.ts';
import { Budgets } from './budgets.ts';
import { DeviationSearch } from './deviation-search.ts';
import type { Finding, MembershipChanges, Search } from './search.ts';
import { AN_OUTCOME, type Question, twoLeaders } from './search-goal.ts';
import { StepSearch } from './step-search.ts';
import type { PropertyMonitor, TransitionSystem } from './system.ts';

/** How a search returns to a state that it has visited. */
export type Method = 'snapshots' | 're-execution';

/** A search that keeps every order rarely finds a property's step in the cache, so it must yield more often. */
const ORDERED_EXPANSIONS = 128;

export interface BoundedSearchOptions {
  readonly startDraws?: Schedule['startDraws'];
  /** Whether each order of a Map or a Set in a user's property is a separate state. */
  readonly keepsOrder?: boolean;
  /** Whether a violation ends the search. By default, every violation does. */
  readonly counts?: (runner: HandlerRunner, finding: Finding) => boolean;
}

/**
 * Runs searches that use the same method and initial state. Searches at different budget levels share the computed
 * transitions.
 */
export class BoundedSearch {
  readonly method: Method;
  readonly runner: HandlerRunner;
  readonly system: TransitionSystem;
  readonly monitor: PropertyMonitor;
  readonly stateGoal: StateGoal | null;
  level!: BudgetLevel;
  budgets!: Budgets;
  search!: Search;
  private readonly scenario: Scenario;
  private readonly question: Question;
  private readonly counts: BoundedSearchOptions['counts'];

  constructor(
    scenario: Scenario,
    question: Question,
    method: Method,
    level: BudgetLevel,
    earlier: EarlierViews,
    { startDraws, keepsOrder, counts }: BoundedSearchOptions = {},
  ) {
    const { goal } = question;
    const runner = new HandlerRunner(scenario, startDraws);
    if (keepsOrder) runner.expansionsPerTurn = ORDERED_EXPANSIONS;
    const checked = goal === null ? checkedProperties(scenario) : [];
    const atEnd = checked.filter((property) => {
      return (
        !isCheckedLive(property, scenario, runner.simulation) &&
        isCheckedByHistory(property, scenario, runner.simulation)
      );
    });
    this.scenario = scenario;
    this.question = question;
    this.counts = counts;
    this.method = method;
    this.runner = runner;
    this.stateGoal = stateGoalOf(goal, scenario, earlier);
    if (this.stateGoal !== null) runner.nodes.viewOf = (machine) => viewOf(scenario, machine);
    if (method === 'snapshots') {
      const live = checked.filter((property) => !atEnd.includes(property));
      this.system = runner;
      this.monitor = new Observers({ live, atEnd }, scenario, runner, goal, keepsOrder);
    } else {
      const replays = new ReplayRunner(scenario, runner, { goal, byHistory: atEnd.map(({ name }) => name) });
      this.system = replays;
      this.monitor = replays;
    }
    this.begin(level);
  }

  /** Replaces the current search with a new one, which keeps the outcomes that have been found. */
  begin(level: BudgetLevel): void {
    const { system, monitor, question, scenario } = this;
    const { plan, hasRequests } = level;
    const previous = this.search as Search | undefined;
    this.level = level;
    this.budgets = new Budgets(plan, system.simulation.clients, hasRequests);
    const options = {
      budgets: this.budgets,
      changes: this.changes(),
      stateGoal: this.stateGoal,
      counts: (finding: Finding) => this.counts?.(this.runner, finding) ?? true,
      rankOf: plan.hasNoRivals ? outcomesOf(scenario).rankOf : undefined,
      leaderRole: question.goal === twoLeaders(scenario) ? scenario.protocol.leaderRole : null,
    };
    const isSet = plan.duplicates === Number.POSITIVE_INFINITY && this.method === 'snapshots';
    this.search =
      question.by === 'steps' && !level.isByDeviations
        ? new StepSearch(system, monitor, {
            ...options,
            isSet,
            isReduced: isSet,
            ...(question.goal === AN_OUTCOME && { advancesClocks: true, syncsFirst: hasFastSyncs(plan) }),
            isTimely: level.isTimely ?? false,
          })
        : new DeviationSearch(system, monitor, options);
    for (const [outcome, finding] of previous?.outcomes ?? []) this.search.outcomes.set(outcome, finding);
  }

  /** Returns true if the search finished before it exceeded `mostStates`. */
  *runUpTo(mostStates: number): Interruptible<boolean> {
    const { search } = this;
    for (const turn of search.run(this.question.most)) {
      yield turn;
      if (search.states > mostStates) return false;
    }
    return true;
  }

  /** The membership changes of the plan, as the messages that an operator sends to each server. */
  private changes(): MembershipChanges {
    const { runner } = this;
    const { servers } = runner.simulation;
    const changes = (this.level.plan.changes ?? []).map(({ change, node: name }) => {
      const node = servers.find((server) => runner.simulation.nameOf(server) === name);
      if (node === undefined) throw new Unexplorable(`there is no node ${name} to ${change}`, 'Name one of the nodes');
      const message: Reconfigure = { type: 'Reconfigure', change, node };
      return servers.map((server) => runner.action(DELIVER, server, message.type, { message }).id);
    });
    return { role: this.scenario.protocol.leaderRole ?? null, changes };
  }
}
