// Decides whether a generated scenario stays within the protocol's definition, and is worth running.

import { capabilitiesOf } from '../../../core/plugin/capabilities-of.ts';
import type { ProtocolDefinition } from '../../../core/protocol/definition.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import type { Draws } from '../../../core/sim/random/draws.ts';
import type { BaseScenario } from './base-scenario.ts';
import { toleratesUnknownOutcomes } from './client-patterns.ts';

/** The probability of accepting a set of options that gives up some of the protocol's guarantees but adds others. */
const OTHER_PROMISES = 0.3;

/**
 * Options that weaken a protocol's guarantees leave few properties to check, so such options are useful only if they
 * add other guarantees.
 */
export function promisesEnough(base: BaseScenario, { protocol, options }: Scenario, draws: Draws): boolean {
  const [usual, now] = [base.scenario.options, options].map((given) => [
    ...(protocol.promises?.(given) ?? []),
    ...(protocol.promisesEventually?.(given) ?? []),
  ]);
  if (usual!.every((promise) => now!.includes(promise))) return true;
  return now!.some((promise) => !usual!.includes(promise)) && draws.chance(OTHER_PROMISES);
}

/** Whether the generated options give up a guarantee that the user has listed under `expect.always`. */
export function checksTooMuch(base: BaseScenario, { protocol, options, expect }: Scenario): boolean {
  const [usual, now] = [base.scenario.options, options].map((given) => [...(protocol.promises?.(given) ?? [])]);
  return expect.always.some(({ property }) => usual!.includes(property) && !now!.includes(property));
}

/**
 * Whether generated clients stop retrying early, in a workload in which later writes do not overwrite the abandoned
 * operations. The checker would have to try every subset of these operations, and would probably run out of budget.
 */
export function isHardToCheck(base: BaseScenario, { clients: { workload, retry } }: Scenario): boolean {
  if (workload === null || retry.attempts >= base.scenario.clients.retry.attempts) return false;
  return !toleratesUnknownOutcomes(workload);
}

/**
 * Whether the generated timeout is shorter than two mean round trips, in a workload that is checked by its last reads.
 * Those reads might all time out, and the seed would be inconclusive.
 */
export function missesFinalReads(base: BaseScenario, { clients, network }: Scenario): boolean {
  const isGenerated = !base.sets('clients', 'timeout') && !base.sets('network', 'latency');
  return isGenerated && clients.workload?.endsWith !== undefined && clients.timeoutUs < 4 * network.latency.mean;
}

/**
 * Whether generated clients send an operation again, although the scenario's own clients never do. A program that
 * serves such clients has not promised to recognise a retry.
 */
export function resendsUnasked(base: BaseScenario, scenario: Scenario): boolean {
  const resends = ({ clients }: Scenario) => clients.retry.attempts > 1 || clients.hedgeUs != null;
  return !capabilitiesOf(scenario.protocol).isDeclared && resends(scenario) && !resends(base.scenario);
}

/**
 * Varies fewer options after each rejected scenario. Otherwise, if most combinations of options weaken the protocol's
 * guarantees, a hunt would spend its time generating scenarios that are rejected.
 */
export function withFewerOptions(draws: Draws, protocol: ProtocolDefinition, rejections: number): ProtocolDefinition {
  if (rejections === 0) return protocol;
  const kept = Object.entries(protocol.options).filter(() => draws.chance(1 / (1 + rejections)));
  return { ...protocol, options: Object.fromEntries(kept) };
}

/** Removes options, messages and coverage marks from a definition. */
export function without(protocol: ProtocolDefinition, names: readonly string[] = []): ProtocolDefinition {
  const { options, receives, marks } = protocol;
  const kept = <Value>(all: Readonly<Record<string, Value>>) =>
    Object.fromEntries(Object.entries(all).filter(([name]) => !names.includes(name)));
  const heldRoles = protocol.heldRoles.filter((role) => !names.includes(role));
  return { ...protocol, heldRoles, options: kept(options), receives: kept(receives), marks: kept(marks) };
}
