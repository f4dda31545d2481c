import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { Reply, Request } from '../../../src/core/models/client.ts';
import { defineProtocol } from '../../../src/core/protocol/define.ts';
import { runSeed } from '../../../src/core/runner/run.ts';
import type { RunResult } from '../../../src/core/runner/scenario-result.ts';
import { loadScenarios } from '../../../src/core/scenario/index.ts';
import type { NodeId } from '../../../src/core/sim/message.ts';
import { Node } from '../../../src/core/sim/node.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { scenarioOf } from '../runner/scenario-of.ts';

function run(protocol: string, seed: number, bug: string | null = null, rest = ''): RunResult {
  const text = `scenario: transactions
protocol: ${protocol}
clients: { count: 4, workload: txn, rate: 20/s }
run: { for: 3s, settle: 2s }
expect: { always: [strict-serializable], eventually: [] }
${rest}`;
  const { scenarios, problems } = loadScenarios({ file: 'transactions.yaml', text, registry: defaultRegistry(), bug });
  expect(problems).toEqual([]);
  return runSeed(scenarios[0]!, seed).result;
}

describe.each(['two-phase-commit', 'three-phase-commit', 'raft', 'multi-paxos'])('%s', (protocol) => {
  it('is strictly serializable under its default nemesis', () => {
    for (const seed of [1, 2, 3])
      expect(run(protocol, seed, null, 'nemesis: default')).toMatchObject({ verdict: 'pass' });
  });
});

describe.each(['two-phase-commit', 'three-phase-commit'])('locks released at the yes vote, in %s', (protocol) => {
  it('cause an anomaly that clients can see', () => {
    const [violation] = run(protocol, 1, 'locks-released-at-yes').violations;
    expect(violation).toMatchObject({ property: 'strict-serializable', kind: 'safety' });
    expect(violation!.message).toMatch(/^[\w-]+: .*T1.*\(refuted by .*\)\.$/s);
    expect(violation!.nodes.length).toBeGreaterThan(0);
  });
});

it('is inconclusive if clients read nothing', () => {
  const silent = run('two-phase-commit', 1, null, 'faults: [{ at: 0s, crash: coordinator1, for: forever }]');
  expect(silent).toMatchObject({ verdict: 'inconclusive', violations: [] });
});

it('has a bundled control scenario that must detect the bug in every seed', () => {
  const file = 'scenarios/two-phase-commit/locks-released-at-yes.yaml';
  const { scenarios } = loadScenarios({ file, text: readFileSync(file, 'utf8'), registry: defaultRegistry() });
  for (const seed of [1, 2, 3]) {
    const properties = runSeed(scenarios[0]!, seed).result.violations.map(({ property }) => property);
    expect(properties).toEqual(['strict-serializable']);
  }
});

it('reports a malformed response as a violation that shows the request and the response', () => {
  class Echo extends Node<Reply> {
    onRequest(client: NodeId, { session, sequence }: Request): void {
      this.send(client, { type: 'Reply', session, sequence, result: { outcome: 'ok', value: [[7]] } });
    }
  }
  const definition = { name: 'echo', about: 'Responds wrongly.', node: Echo, nodes: 1, workloads: ['txn'] };
  const scenario = scenarioOf(
    'run: { for: 100ms, settle: 0s }\nexpect: { always: [strict-serializable], eventually: [] }',
    defineProtocol<Request, never>({ ...definition, receives: { Request: true }, timers: {} }),
  );
  expect(runSeed(scenario, 1).result.violations).toMatchObject([
    { property: 'strict-serializable', message: expect.stringMatching(/sent txn \[\[.* malformed response \[\[7\]\]/) },
  ]);
});
