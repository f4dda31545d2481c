import { reconfigure } from '../../../core/faults/verbs/reconfigure.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import { SEPARATOR } from '../../../report/terminal/answer.ts';
import { budgetsInWords } from '../budgets-in-words.ts';
import type { ExplorationResult } from '../result.ts';
import { AN_OUTCOME } from '../search/search-goal.ts';
import { clusterOf, hasFaults, outcomesOf } from './outcome-plan.ts';

const NO_OLD_MESSAGES = 'no message is in flight in the given state';

/** Lists what the search for a goal filled in, ignored or held fixed. */
export function assumptionsOf(result: ExplorationResult, scenario: Scenario): readonly string[] {
  const { question, coverage, plan } = result;
  const { allowed, never } = budgetsInWords(result, scenario);
  const isForOutcomes = question.goal === AN_OUTCOME;
  const hasClients = scenario.protocol.workloads.length > 0;
  const fixed = [
    ...never,
    ...(result.cuts?.length ? ['the end of a cut'] : []),
    ...(hasClients && plan.commands.length === 0 ? ['further requests'] : []),
    ...(scenario.protocol.cooperates.includes(reconfigure.verb) && !plan.changes?.length ? ['membership changes'] : []),
  ];
  const limit = isForOutcomes ? outcomesOf(scenario).limitIn?.(clusterOf(scenario)) : null;
  const { given } = scenario;
  const isUnproven = given?.hasContents && given.answer().kind !== 'yes';
  return [
    ...(isUnproven ? ['the given state can occur, which was not shown'] : []),
    ...((given?.hasContents && given.defaults) || []),
    ...(hasPast(scenario) ? [NO_OLD_MESSAGES] : []),
    `allowed: ${allowed.join(SEPARATOR)}`,
    ...(fixed.length === 0 ? [] : [`never: ${fixed.join(SEPARATOR)}`]),
    ...(limit == null ? [] : [limit]),
    ...coverage.assumptions,
    ...(hasFaults(scenario) && !isForOutcomes ? ["the budgets replace the scenario's faults"] : []),
    ...coverage.unchecked.map((gap) => `not checked: ${gap}`),
  ];
}

/** Returns a clause for the servers that are down and the links that are cut. The search leaves both as they are. */
export function permanentFaults({ start = [], cuts = [] }: ExplorationResult, { nodes }: Scenario): readonly string[] {
  const servers = nodes.filter(({ joins }) => !joins).map(({ name }) => name);
  const down = nodes.filter((_, id) => start[id]?.down).map(({ name }) => name);
  const isCut = (a: string, b: string) => cuts.some((ends) => ends.includes(a) && ends.includes(b));
  const isIsolated = (name: string) =>
    servers.length > 2 && servers.every((other) => other === name || isCut(name, other));
  const isolated = servers.filter(isIsolated);
  const links = cuts.filter((ends) => !ends.some((end) => isolated.includes(end))).map((ends) => ends.join('–'));
  const facts = [...stay(down, 'down'), ...stay(isolated, 'cut off'), ...stay(links, 'cut')];
  return facts.length === 0 ? [] : [`while ${facts.join(' and ')}`];
}

function stay(names: readonly string[], state: string): readonly string[] {
  return names.length === 0 ? [] : [`${names.join(', ')} ${names.length === 1 ? 'stays' : 'stay'} ${state}`];
}

/** Returns a clause if the history behind the given state could have left messages, which the search does not have. */
export function withoutOldMessages(scenario: Scenario): readonly string[] {
  return hasPast(scenario) ? [`if ${NO_OLD_MESSAGES}`] : [];
}

function hasPast({ given }: Scenario): boolean {
  return given?.hasContents === true && given.isInitial !== true;
}
