// Up to 2.0.0, a protocol had the same default times on every network, and all clients had one default timeout.

import { asDuration } from '../../../../core/base/text/written-durations.ts';
import { loadScenarios } from '../../../../core/scenario/load.ts';
import type { Scenario } from '../../../../core/scenario/scenario.ts';
import { documentOf } from '../../../../core/scenario/text/document.ts';
import { registryWith } from '../../../../protocols/registry-with.ts';
import { latenciesIn, sharedTimeoutUs, takesDefault } from './distant-clients.ts';
import { fieldsOf, withDefault } from './fields.ts';
import type { Origin, ScenarioStep, StoredScenario } from './step.ts';

const DELAY = /^(network\.(latency|between|links)|disk\.sync)/;

export const unscaledTimes: ScenarioStep = {
  changedIn: '3.0.0',
  apply(stored, origin) {
    if (!fieldsOf(stored).some(({ path }) => DELAY.test(path))) return stored;
    const isScaled = loaded(stored, origin).some(({ timeScale }) => timeScale !== undefined);
    return isScaled ? withDefault(stored, 'run.timeScale', '1x') : stored;
  },
};

/** Variants whose clients had different timeouts get theirs only if one of them is selected. */
export const sharedClientTimeout: ScenarioStep = {
  changedIn: '3.0.0',
  apply(stored, origin) {
    if (!fieldsOf(stored).some(({ path }) => path.startsWith('network.between'))) return stored;
    const scenarios = loaded(stored, origin);
    const [timeoutUs, ...others] = new Set(
      scenarios.length > 0 ? timeoutsToKeep(scenarios) : timeoutsOfPrograms(stored),
    );
    if (timeoutUs === undefined || others.length > 0) return stored;
    return withDefault(stored, 'clients.timeout', asDuration(timeoutUs));
  },
};

/** Real programs do not load, because the registry has no plugins. */
function loaded(stored: StoredScenario, { builtIns = [], protocol }: Origin): readonly Scenario[] {
  const registry = registryWith(builtIns, protocol ?? undefined);
  return loadScenarios({ ...stored, file: '', registry, isStored: true, probedPeriods: {} }).scenarios;
}

function timeoutsToKeep(scenarios: readonly Scenario[]): readonly number[] {
  const fitted = scenarios.filter(({ clients }) => clients.hasDefaultTimeout);
  const isChanged = (scenario: Scenario) =>
    scenario.clients.timeoutsUs !== undefined || scenario.clients.timeoutUs !== formerTimeoutUs(scenario);
  return fitted.some(isChanged) ? fitted.map(formerTimeoutUs) : [];
}

function timeoutsOfPrograms(stored: StoredScenario): readonly number[] {
  const document = documentOf({ ...stored, file: '', registry: registryWith([]) });
  const fields = document === null ? [] : fieldsOf({ text: JSON.stringify(document), overrides: [] });
  return document !== null && takesDefault(fields) ? [sharedTimeoutUs(latenciesIn(fields))] : [];
}

function formerTimeoutUs(scenario: Scenario): number {
  const { latency, between = [], sites = {} } = scenario.network;
  const home = Object.values(sites).find((members) => servesAlone(members, scenario));
  const isAtHome = (ends: readonly string[] | null) => home === undefined || ends?.some((end) => home.includes(end));
  const needed = between.filter(({ from, to }) => isAtHome(from) && isAtHome(to));
  return sharedTimeoutUs([latency, ...needed.flatMap((rule) => rule.latency ?? [])]);
}

/** The other regions did not count if one had all the clients and more than a quorum. */
function servesAlone(region: readonly string[], { protocol, options, nodes, clients }: Scenario): boolean {
  if (!protocol.progressDespite?.(options).includes('minority-down')) return false;
  const servers = nodes.filter(({ joins }) => !joins);
  const dispensable = protocol.tolerates?.(servers.length, options) ?? Math.floor((servers.length - 1) / 2);
  const distant = servers.filter(({ name }) => !region.includes(name));
  const names = Array.from({ length: clients.count }, (_, index) => `c${index + 1}`);
  return distant.length < dispensable && names.every((name) => region.includes(name));
}
