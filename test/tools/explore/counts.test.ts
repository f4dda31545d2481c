import { describe, expect, it } from 'vitest';
import type { ProtocolDefinition } from '../../../src/api/index.ts';
import { linearizable } from '../../../src/core/checkers/linearizable.ts';
import { withoutPause } from '../../../src/core/runner/turns.ts';
import type { ExplorePlan } from '../../../src/core/scenario/scenario.ts';
import { registerWorkload } from '../../../src/core/workloads/register.ts';
import { Observers } from '../../../src/tools/explore/properties/property-listeners.ts';
import { Budgets } from '../../../src/tools/explore/search/budgets.ts';
import { StepSearch } from '../../../src/tools/explore/search/step-search.ts';
import { HandlerRunner } from '../../../src/tools/explore/state/handler-runner.ts';
import { scenarioOf } from '../../core/runner/scenario-of.ts';
import { sized } from '../../size.ts';
import { abd } from './models/abd.ts';
import { oneCopy } from './models/one-copy.ts';
import { smallPaxos } from './models/small-paxos.ts';
import { twoPhase } from './models/two-phase.ts';

const FULL = sized(false, true);

/** No faults and unlimited timers. */
const plan: ExplorePlan = {
  ...{ crashes: 0, pauses: 0, duplicates: 0, retries: 0, tornWrites: false },
  ...{ timers: {}, otherTimers: Number.POSITIVE_INFINITY, commands: [] },
};

/** Explores a small protocol to the end: unique states, generated states, depth. */
function explored(protocol: ProtocolDefinition, nodes: string) {
  const plain = scenarioOf(`nodes: ${nodes}\ndisk: { sync: 0 }\n`, protocol);
  // The protocol has its own client nodes.
  const scenario = { ...plain, clients: { ...plain.clients, workload: registerWorkload } };
  const runner = new HandlerRunner(scenario);
  const isRegister = 'Put' in protocol.receives;
  const observers = new Observers({ live: [], atEnd: isRegister ? [linearizable] : [] }, scenario, runner);
  // TLA+ specifications usually model the network as a set of messages that can be delivered repeatedly.
  const search = new StepSearch(runner, observers, { budgets: new Budgets(plan, []), isSet: !isRegister });
  withoutPause(search.run());
  expect(search.finding).toBeNull();
  return [search.states, search.generated, search.depth];
}

describe('state counts match published figures', () => {
  // Output of TLC for TwoPhase.tla of the TLA+ examples.
  it.each<[nodes: string, published: readonly number[]]>([
    ['{ resource: 3, manager: 1 }', [288, 1146, 11]],
    ['{ resource: 5, manager: 1 }', [8832, 58_146, 17]],
    ...(FULL ? [['{ resource: 7, manager: 1 }', [296_448, 2_744_706, 23]] satisfies [string, number[]]] : []),
  ])('for two-phase commit with %s', (nodes, published) => {
    expect(explored(twoPhase, nodes)).toEqual(published);
  });

  // Stateright's own tests and the output of its examples.
  const registers: readonly [ProtocolDefinition, nodes: string, published: readonly number[]][] = [
    [smallPaxos, '{ server: 3, client: 1 }', [265, 482]],
    [smallPaxos, '{ server: 3, client: 2 }', [16_668, 32_971]],
    [abd, '{ server: 2, client: 2 }', [544, 875]],
    [abd, '{ server: 3, client: 1 }', [1449, 3728]],
    [oneCopy, '{ server: 1, client: 2 }', [93, 121]],
    [oneCopy, '{ server: 1, client: 3 }', [4243, 6778]],
  ];
  const large: typeof registers = [
    [smallPaxos, '{ server: 3, client: 3 }', [1_194_428, 2_420_477]],
    [oneCopy, '{ server: 1, client: 4 }', [400_233, 731_789]],
  ];
  it.each([...registers, ...(FULL ? large : [])].map((each) => [each[0].name, ...each] as const))(
    'for %s',
    (_name, protocol, nodes, published) => {
      expect(explored(protocol, nodes).slice(0, 2)).toEqual(published);
    },
  );
});
