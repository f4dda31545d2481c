// The periods of the timers that tick from a server's start, and the phases that a seed draws for them.

import { entryOf } from '../../collections/maps.js';
import { hostOf } from '../../plugin/host-of.js';
import { hasUserClasses } from '../../protocols/kit/built-in.js';
import type { ProtocolDefinition } from '../../protocols/kit/definition.js';
import type { Microseconds } from '../../sim/message.js';
import { uniform } from '../../sim/random/distributions.js';
import type { TimerPhase } from '../../sim/time/timer-phase.js';
import type { Scenario } from '../scenario.js';
import { optionsFor } from '../server-plans.js';
import { probeTimers, type ServerTimers } from './probe.js';

/** Returns the longest period of a timer that ticks from a server's start, or 0 if there is no such timer. */
export function longestPeriodOf(scenario: Scenario): Microseconds {
  return Math.max(0, ...timersOf(scenario).map(({ longestUs }) => longestUs));
}

/** Returns the phase of each server, which is null if the server's run does not depend on one. */
export function timerPhasesOf(scenario: Scenario): readonly (TimerPhase | null)[] {
  const { run, given, steps, protocol } = scenario;
  if (!run.hasDefaultStart || given !== undefined || steps !== undefined) return [];
  if (protocol.followsClock) {
    // The servers share the origin of their wall clocks, so they need the same range.
    const periodUs = longestPeriodOf(scenario);
    return scenario.nodes.map(() => (periodUs > 0 ? { origin: 'epoch', lead: uniform(1, periodUs) } : null));
  }
  return timersOf(scenario).map(({ longestLeadUs, periods }) =>
    longestLeadUs > 0 ? { origin: 'start', lead: uniform(1, longestLeadUs), periods } : null,
  );
}

export function hasTimerPhases(scenario: Scenario): boolean {
  return timerPhasesOf(scenario).some((phase) => phase !== null);
}

const ofScenario = new WeakMap<Scenario, readonly ServerTimers[]>();

function timersOf(scenario: Scenario): readonly ServerTimers[] {
  if (!ofScenario.has(scenario)) ofScenario.set(scenario, findTimers(scenario));
  return ofScenario.get(scenario)!;
}

function findTimers(scenario: Scenario): readonly ServerTimers[] {
  const { protocol, nodes } = scenario;
  const { period } = protocol;
  if (period === undefined) return hostOf(protocol).isDeclared && hasUserClasses(protocol) ? probedOnce(scenario) : [];
  return nodes.map((server) => {
    // A derived protocol may have replaced the option that holds the period.
    const periodUs = period(optionsFor(scenario, server)) || 0;
    return { longestUs: periodUs, longestLeadUs: periodUs, periods: new Map() };
  });
}

const ofProtocol = new WeakMap<ProtocolDefinition, Map<string, readonly ServerTimers[]>>();

/** Reruns, hunts and the shrinker make many scenarios that differ only in what the probe ignores. */
function probedOnce(scenario: Scenario): readonly ServerTimers[] {
  const { protocol, bug, nodes, regions, clients, options, roleOptions, nodeOptions } = scenario;
  if (!ofProtocol.has(protocol)) ofProtocol.set(protocol, new Map());
  const inputs = [bug?.name, nodes, regions, clients.workload?.name, options, roleOptions, nodeOptions];
  return entryOf(ofProtocol.get(protocol)!, JSON.stringify(inputs), () => probeTimers(scenario));
}
