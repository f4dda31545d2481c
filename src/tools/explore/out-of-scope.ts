import { faultOf } from '../../core/faults/traits.ts';
import type { ExplorePlan, Scenario } from '../../core/scenario/scenario.ts';
import { timedProperties, violatedSafety } from './explored-scenario.ts';
import { AN_OUTCOME } from './search/search-goal.ts';

/** Lists the parts of a scenario that an exploration within `plan` does not check, with one phrase for each. */
export function outOfScope(scenario: Scenario, plan: ExplorePlan): readonly string[] {
  return [...expectations(scenario), ...faults(scenario, plan)];
}

/** Lists the faults that the search for a goal ignores. Any fault can prevent an outcome that the search finds. */
export function ignoredFaults(scenario: Scenario, plan: ExplorePlan, goal: string): readonly string[] {
  if (goal !== AN_OUTCOME) return faults(scenario, plan);
  const verbs = [...scenario.faults, ...(scenario.nemesis?.entries ?? [])].map(({ verb }) => verb);
  return listed('faults', verbs, "the search has no times, so write them under 'given' or 'steps'");
}

/** Lists the safety properties that the scenario names, but that random walks leave out. */
export function unwalkedProperties(scenario: Scenario): readonly string[] {
  const named = scenario.expect.always.filter(({ position }) => position !== null).map(({ property }) => property);
  const timed = timedProperties(scenario).filter((name) => named.includes(name));
  return listed('expect.always', timed, 'a late timer alone can violate it');
}

function expectations({ expect, protocol }: Scenario): readonly string[] {
  const liveness = expect.eventually.filter(({ position }) => position !== null).map(({ property }) => property);
  const stalls = liveness.filter((name) => expect.violated.some(({ property }) => property === name));
  const eventually = liveness.filter((name) => !stalls.includes(name));
  const bounds = expect.metrics.filter(({ atLeast, atMost }) => atLeast !== null || atMost !== null);
  const never = expect.never.map(({ mark }) => mark).filter((mark) => !Object.hasOwn(protocol.marks, mark));
  const violated = violatedSafety(expect).map(({ property }) => property);
  return [
    ...listed('expect.eventually', eventually, 'liveness needs time'),
    ...listed(
      'expect.metrics',
      bounds.map(({ name }) => name),
      'metrics need time',
    ),
    ...listed('expect.never', never, 'only injected faults set these marks'),
    ...listed('expect.violated', stalls, 'liveness needs time'),
    ...listed('expect.violated', violated, 'no violation was found'),
  ];
}

function faults({ faults, nemesis, network, protocol }: Scenario, plan: ExplorePlan): readonly string[] {
  const isCovered: Readonly<Record<string, boolean>> = {
    always: true,
    crashes: plan.crashes > 0,
    pauses: plan.pauses > 0,
    changes: (plan.changes ?? []).length > 0,
    torn: plan.tornWrites,
    duplicate: plan.duplicates > 0,
  };
  const entries = [...faults, ...(nemesis?.entries ?? [])];
  const modifiers = [
    network,
    ...network.links,
    nemesis?.network?.atMost ?? {},
    ...entries.map((entry) => entry.modifiers),
  ];
  const effects = modifiers.flatMap((each) => Object.entries(each).filter(([, value]) => Boolean(value)));
  const actions = entries.flatMap(({ subject }) => (subject.kind === 'message' ? [subject.action] : []));
  const missing = [
    ...entries.filter((entry) => isCovered[faultOf(entry).explored ?? ''] !== true).map(({ verb }) => verb),
    ...[...effects.map(([name]) => name), ...actions].filter((name) => isCovered[name] === false),
    ...(protocol.links === 'connections' ? ['broken connections'] : []),
  ];
  return listed('faults', missing, "the budgets under 'explore' do not include these faults");
}

function listed(field: string, names: readonly string[], why: string): readonly string[] {
  return names.length === 0 ? [] : [`${field} (${[...new Set(names)].join(', ')}): ${why}`];
}
