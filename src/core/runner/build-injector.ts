import { Injector } from '../faults/injector.ts';
import type { Scenario } from '../scenario/scenario.ts';
import type { Observers } from './checks/observers.ts';
import { extraLoadOf } from './extra-load.ts';

export function injectorOf(scenario: Scenario, seed: number, { watchers, programs }: Observers): Injector {
  const { protocol, options, faults, nemesis, run, clients } = scenario;
  return new Injector({
    entries: faults,
    nemesis,
    settleAt: run.forUs,
    seed: String(seed),
    leaderRole: protocol.leaderRole ?? null,
    tolerates: protocol.tolerates && ((members) => protocol.tolerates!(members, options)),
    countedRole: protocol.roles === undefined ? null : (protocol.countedRole ?? null),
    mayBeTest: (node) => programs?.mayBeTest(node) ?? false,
    tests: run.tests,
    extraLoad: extraLoadOf(clients.workload),
    watchers,
  });
}
