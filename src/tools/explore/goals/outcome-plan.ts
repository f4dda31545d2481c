import { link } from '../../../core/faults/verbs/link.ts';
import {
  type Cluster,
  nextLeader,
  type OutcomesDefinition,
  type Ruling,
  type ServerView,
} from '../../../core/protocol/examples.ts';
import type { ExplorePlan, Scenario } from '../../../core/scenario/scenario.ts';
import { requestsIn } from '../../../core/scenario/sections/examples/steps.ts';
import { optionsFor } from '../../../core/scenario/server-plans.ts';
import type { BudgetLevel } from '../search/budget-levels.ts';
import { Unexplorable } from '../unexplorable.ts';

/** @throws Unexplorable if the protocol has no outcomes */
export function outcomesOf({ given, protocol: { name, examples, leaderRole } }: Scenario): OutcomesDefinition {
  if (given?.outcomes !== undefined) return given.outcomes;
  if (examples?.outcomes !== undefined) return examples.outcomes;
  if (leaderRole != null) return nextLeader(leaderRole);
  throw new Unexplorable(
    `--outcomes needs a leader, a chosen value or a transaction, and ${name} declares none of them`,
    'Search for a coverage mark with --reach',
  );
}

export function clusterOf(scenario: Scenario): Cluster {
  const { nodes, options } = scenario;
  return { servers: nodes, options, ownOptions: nodes.map((node) => optionsFor(scenario, node)) };
}

/**
 * Returns the budgets of a search for outcomes. Whatever the scenario sets under `explore` is kept.
 *
 * @throws Unexplorable
 */
export function outcomePlanOf(scenario: Scenario, plan: ExplorePlan): ExplorePlan {
  const { rankOf, isOfRequest = false } = outcomesOf(scenario);
  const timers = defaultTimersOf(scenario);
  const isOmitted = (field: string) => !plan.written?.includes(field);
  const requests = requestsIn(scenario.steps).length;
  const commands = isOmitted('commands') ? plan.commands.slice(0, isOfRequest ? 1 : 0) : plan.commands;
  if (isOfRequest && requests + commands.flat().length > 1) {
    throw new Unexplorable(
      '--outcomes follows one transaction, but this scenario has several requests',
      "Keep one request, or ask for a state with 'explore.reach'",
    );
  }
  return {
    ...plan,
    commands,
    ...(timers && isOmitted('crashes') && { crashes: 0 }),
    ...(isOmitted('retries') && { retries: 0 }),
    ...(timers && isOmitted('timers') && { timers, otherTimers: 0, hasNoRivals: rankOf !== undefined }),
  };
}

function defaultTimersOf(scenario: Scenario): OutcomesDefinition['timers'] {
  const { timers, idleFirings } = outcomesOf(scenario);
  const idle = idleFirings?.(clusterOf(scenario)) ?? 0;
  return timers && Object.fromEntries(Object.entries(timers).map(([name, count]) => [name, count + idle]));
}

/** The number of firings of the timers that the defaults leave out, in each relaxed search. */
const RELAXED_FIRINGS = [1, 2];

/** Returns the searches for outcomes, narrowest first. Budgets that the scenario sets are never relaxed. */
export function outcomeLevels(scenario: Scenario, plan: ExplorePlan): readonly BudgetLevel[] {
  const usual = { plan, hasRequests: true, runs: null };
  const isOmitted = (field: string) => !plan.written?.includes(field);
  const hasDefaults = outcomesOf(scenario).timers !== undefined && isOmitted('timers');
  const relaxed = RELAXED_FIRINGS.map((otherTimers) => ({
    ...usual,
    isRelaxed: true,
    plan: { ...plan, otherTimers, ...(isOmitted('crashes') && { crashes: 1 }) },
  }));
  const wider = hasDefaults ? [{ ...relaxed[0]!, isByDeviations: true }, ...relaxed] : [];
  const needsTimelyMessages = !scenario.protocol.survives.includes(link.verb);
  return [...(needsTimelyMessages ? [{ ...usual, isTimely: true }] : []), usual, ...wider];
}

/** The order of syncs matters only to a crash, and is explored only if the scenario asks for crashes. */
export function hasFastSyncs({ crashes, written, hasNoRivals }: ExplorePlan): boolean {
  return crashes === 0 || (hasNoRivals !== undefined && !written?.includes('crashes'));
}

export function hasFaults({ faults, nemesis }: Scenario): boolean {
  return faults.length > 0 || (nemesis?.entries.length ?? 0) > 0;
}

/** Whether the nodes follow the rules of a built-in protocol. */
export function isUnchanged({ bug, explore }: Scenario): boolean {
  return bug === null && explore?.builtIn?.nodes === 'all';
}

/** Returns an argument that rules an outcome out for any budgets, or null if there is none. */
export function rulingOf(
  outcome: string,
  start: readonly ServerView[],
  found: readonly string[],
  scenario: Scenario,
): Ruling | null {
  if (scenario.nodes.some(({ name }, id) => name === outcome && start[id]!.down))
    return { reason: 'it is down', pluralReason: 'they are down', allowsOldMessages: true };
  if (!isUnchanged(scenario)) return null;
  return outcomesOf(scenario).ruleOut?.(outcome, start, clusterOf(scenario), found) ?? null;
}
