import { expect, it } from 'vitest';
import { type Balances, bank } from '../../../../src/core/models/bank.ts';
import type { Reply, Request } from '../../../../src/core/models/client.ts';
import { defineProtocol } from '../../../../src/core/protocol/define.ts';
import { runSeed } from '../../../../src/core/runner/run.ts';
import { loadScenarios } from '../../../../src/core/scenario/index.ts';
import type { NodeId } from '../../../../src/core/sim/message.ts';
import { Node } from '../../../../src/core/sim/node.ts';
import { defaultRegistry } from '../../../../src/operations/default-registry.ts';

class Teller extends Node<Reply, { readonly forgets: boolean }> {
  private balances: Balances = bank.initial;

  onRequest(from: NodeId, { session, sequence, operation }: Request): void {
    const { state, ok, value } = bank.apply(this.balances, operation);
    if (!this.options.forgets) this.balances = state;
    this.send(from, { type: 'Reply', session, sequence, result: ok ? { outcome: 'ok', value } : { outcome: 'fail' } });
  }
}

const teller = defineProtocol<Request, never>({
  name: 'teller',
  about: 'A bank on one server.',
  nodes: 1,
  node: Teller,
  receives: { Request: true },
  timers: {},
  options: { forgets: { kind: 'flag', about: 'applies no transfer', default: false } },
  workloads: ['bank'],
});

function resultOf(forgets: boolean, loss: string) {
  const text = `scenario: bank
protocol: { use: ./teller.js, forgets: ${forgets} }
clients: { workload: bank, retry: { attempts: 1 } }
network: { loss: ${loss} }
run: { for: 2s, settle: 1s }
`;
  const { scenarios } = loadScenarios({ file: 'a.yaml', text, registry: defaultRegistry(teller) });
  return runSeed(scenarios[0]!, 1, { searchBudget: 1000 }).result;
}

it('a correct bank needs no search, although many transfers have unknown outcomes', () => {
  expect(resultOf(false, '20%')).toMatchObject({ violations: [], inconclusive: [] });
});

it('the order of the responses does not excuse a lost transfer', () => {
  expect(resultOf(true, '0%').violations).toMatchObject([{ property: 'linearizable' }]);
});
