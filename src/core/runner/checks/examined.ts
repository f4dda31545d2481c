import { describeAwaited } from '../../faults/describe-fault.ts';
import type { Injector } from '../../faults/injector.ts';
import { DECISION_TIME, QUORUM_TO_DECISION } from '../../metrics/protocol/ballots.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { listenerMethod } from '../../sim/listening/listener.ts';
import type { Simulation } from '../../sim/simulation.ts';
import { idleFact, type SeedFact } from '../facts/seed-facts.ts';
import { timesOf } from '../liveness/ledger-totals.ts';
import type { Counts, RunResult } from '../run-result.ts';
import { ballotsUnder } from './decision-watch.ts';
import type { Observers } from './observers.ts';
import { unusedCallbacks } from './property-mistakes.ts';
import { entering } from './running-property.ts';

/** Counts what each check of a run examined, and lists the checks that examined nothing. */
export function examinedIn(
  scenario: Scenario,
  simulation: Simulation,
  { checker, history, decision, definition, listeners, liveness }: Observers,
  { episodes, delayed }: Pick<Injector, 'episodes' | 'delayed'>,
): Pick<RunResult, 'examined' | 'invoked' | 'succeeded' | 'impliedOutcomes' | 'observed'> & {
  readonly idle: readonly SeedFact[];
} {
  const { invoked, succeeded } = history.countByType();
  const events = new Map(simulation.eventCounts());
  for (const [role, count] of definition.entered) events.set(entering(role), count);
  const examined: Record<string, Counts> = {};
  const idle = unusedCallbacks(checker, [...events.keys()], listeners).map(({ property, why }) =>
    idleFact('callback', property, why),
  );
  for (const property of checker.properties) {
    if (property.lacksRequests) {
      examined[property.name] = { operations: 0 };
      idle.push(idleFact('property', property.name, "too few of the requests in 'steps' read a value"));
      continue;
    }
    const calls = property.countEvidence(events);
    const isOfHistory =
      property.readsHistory && (property.user === null || (calls === 0 && !property.user.readsFinalState));
    const counts: Counts = isOfHistory
      ? { operations: property.countOperations(total(succeeded)) }
      : { events: calls, ...(property.examinesFinalState && { 'final states': 1 }) };
    examined[property.name] = counts;
    if (total(counts) === 0) idle.push(idleFact('property', property.name, property.whyIdle));
  }
  for (const { name, whyUnfailable } of checker.properties) {
    const isListed = scenario.expect.always.some(({ property, position }) => property === name && position !== null);
    const isUsed = isListed || !scenario.expect.unused?.includes(name);
    if (isUsed && whyUnfailable !== null) idle.push(idleFact('comparison', name, whyUnfailable));
  }
  for (const role of reportingRoles(scenario)) {
    if (!history.latestOperations.some(({ client }) => (scenario.nodes[client]?.role ?? 'node') === role))
      idle.push(idleFact('role', operationsOf(role), `the role ${role} reported no operation`));
  }
  if (scenario.expect.mayStop !== undefined) idle.push(...liveness.waivers.unmatchedBy(history.latestOperations));
  const [first] = episodes;
  const isMeasured = scenario.expect.metrics.some(({ metric }) => [DECISION_TIME, QUORUM_TO_DECISION].includes(metric));
  if (isMeasured && first !== undefined && decision.atUs < first.startUs)
    idle.push(idleFact('metric', DECISION_TIME, 'every fault started after the decision'));
  for (const entry of scenario.faults.filter((each) => decision.precedes(each)))
    idle.push(idleFact('fault', ballotsUnder(entry), 'started only after the nodes had learned the decision'));
  for (const entry of delayed) {
    if (episodes.some((episode) => episode.entry === entry)) continue;
    const why = `it waited for ${describeAwaited(entry, scenario.protocol.leaderRole)}, but there was none from then on`;
    idle.push(idleFact('fault', targetOf(entry.path), why));
  }
  const impliedOutcomes = liveness.checks.all
    .slice(scenario.expect.eventually.length)
    .map(({ index }) => timesOf(checker.ledger, index));
  const hasImplied = impliedOutcomes.some((outcomes) => outcomes.length > 0);
  const needed = (scenario.expect.usual ?? []).flatMap(({ needs = [] }) => needs.flat());
  const observed = [...new Set(needed)].filter((kind) => events.get(listenerMethod(kind)));
  return {
    examined,
    invoked,
    succeeded,
    idle,
    ...(hasImplied && { impliedOutcomes }),
    ...(needed.length > 0 && { observed }),
  };
}

/** A late response is not passed to a user's `onOk`, which may rely on the operation still being open. */
export function ignoredResponses({ checker, history }: Observers): readonly SeedFact[] {
  if (!history.hasLateSuccess) return [];
  return checker.properties
    .filter(({ ignoresLateResponses }) => ignoresLateResponses)
    .map(({ name }) => {
      const message =
        `${name} did not see the successful responses that arrived after their clients had given up. ` +
        'To check them, add the callback onLate(client, { process, sequence, outcome, value })';
      return { kind: 'not-covered', subject: 'callback', property: `${name}.onLate`, message };
    });
}

/** Whether a property concerns a program only if that program makes the observations that the property needs. */
export function isOptional(
  name: string,
  { properties, monitors, checkedIfReported = [] }: Scenario['protocol'],
): boolean {
  const safety = checkedIfReported.includes(name) ? properties.find((each) => each.name === name) : undefined;
  return (safety ?? monitors?.[name])?.needs !== undefined;
}

/** The roles in `clients.from`. */
export function reportingRoles({ nodes, clients: { from } }: Scenario): readonly string[] {
  if (from === undefined) return [];
  return [...new Set(nodes.filter(({ name }) => from.includes(name)).map(({ role }) => role ?? 'node'))];
}

/** The name under which a run lists a reporting role as idle. */
export function operationsOf(role: string): string {
  return `operations of ${role}`;
}

/** The name under which a run lists a fault that was due, but never found its target, as idle. */
export function targetOf(path: string): string {
  return `target of ${path}`;
}

export function total(counts: Counts = {}): number {
  return Object.values(counts).reduce((sum, count) => sum + count, 0);
}
