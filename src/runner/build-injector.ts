import { type FaultWatcher, Injector } from '../faults/injector.js';
import { mayBeTest } from '../programs/checks/tests.js';
import type { Scenario } from '../scenario/scenario.js';
import type { Simulation } from '../sim/simulation.js';
import { extraLoadOf } from './extra-load.js';

/** @param simulation returns the simulation, which is built after its injector */
export function injectorOf(
  scenario: Scenario,
  seed: number,
  watchers: readonly FaultWatcher[],
  simulation: () => Simulation,
): Injector {
  const { protocol, options, faults, nemesis, run, clients } = scenario;
  return new Injector({
    entries: faults,
    nemesis,
    settleAt: run.forUs,
    seed: String(seed),
    leaderRole: protocol.leaderRole ?? null,
    tolerates: protocol.tolerates && ((members) => protocol.tolerates!(members, options)),
    countedRole: protocol.roles === undefined ? null : (protocol.countedRole ?? null),
    mayBeTest: (node) => mayBeTest(scenario, simulation(), node),
    tests: run.tests,
    extraLoad: extraLoadOf(clients.workload),
    watchers,
  });
}
