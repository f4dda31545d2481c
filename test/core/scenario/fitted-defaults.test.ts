// Defaults that depend on the system under test.
import { describe, expect, it } from 'vitest';
import { defineProtocol } from '../../../src/core/protocol/define.ts';
import { startRoleOf } from '../../../src/core/scenario/start-role.ts';
import { Node } from '../../../src/core/sim/node.ts';
import { timeoutAt } from '../../../src/core/workloads/workload.ts';
import { recorded, scenarioOf, scenariosOf } from '../runner/scenario-of.ts';

const REGIONS = 'nodes: 3\nregions: { east: [n1], west: [n2] }\n';

describe('those that no region names', () => {
  it('get the latencies of a region: clients in turn, and servers those of the first', () => {
    const { between } = scenarioOf(`${REGIONS}network: { between: 40ms }`).network;
    expect(between![0]).toMatchObject({ from: ['n1', 'n3', 'c1', 'c3'], to: ['n2', 'c2'] });
  });

  it('are not hit by a fault on that region', () => {
    const lines = 'network: { between: 10ms }\nrun: { for: 1s, settle: 0 }\nfaults: [{ at: 500ms, crash: east }]';
    expect(recorded(scenarioOf(REGIONS + lines)).result.faults).toMatchObject([{ nodes: ['n1'] }]);
  });
});

it.each([
  ['', 100],
  ['network: { latency: 10ms }', 100],
  ['network: { latency: 40..60ms }', 400],
  ['network: { between: 70ms }', 560],
  ['network: { links: [{ from: n3, to: n2, latency: 400ms }] }\nrun: { timeScale: 1x }', 100],
  ['disk: { sync: 100ms }', 300],
  ['network: { latency: 50ms }\nclients: { timeout: 100ms }', 100],
])("the clients' timeout with '%s' is %i ms", (lines, timeoutMs) => {
  expect(scenarioOf(REGIONS + lines).clients.timeoutUs).toBe(timeoutMs * 1000);
});

it.each([
  ['raft', 'n1, n2, n3, n4, c1, c2, c3', 'n5', 100],
  ['raft', 'n1, n2, n3, c1, c2, c3', 'n4, n5', 800],
  ['raft', 'n1, n2, n3, n4, c1, c2', 'n5, c3', 800],
  ['primary-backup', 'n1, n2, n3, n4, view1, c1, c2, c3', 'n5', 800],
])(
  'in %s, the longest timeout for a request to n1 with [%s] far from [%s] is %i ms',
  (protocol, near, far, timeoutMs) => {
    const regions = `regions: { us: [${near}], ap: [${far}] }\nnetwork: { between: 100ms }`;
    const [scenario] = scenariosOf(`scenario: a\nprotocol: ${protocol}\nnodes: 5\nclients: 3\n${regions}`);
    expect(timeoutAt(scenario!.clients, 0)).toBe(timeoutMs * 1000);
  },
);

describe.each([
  ['primary-backup', 'n1', 'view1'],
  ['two-phase-commit', 'participant1', 'coordinator1'],
])('in %s', (protocol, node, helper) => {
  it.each([
    [`link: { from: ${node}, to: all }, loss: 1%`, true],
    [`block: { from: [all], to: ${node} }`, true],
    [`block: { from: ${node}, to: all-members }`, false],
    ['pause: all', false],
  ])(`%s hits ${helper}: %s`, (fault, isHit) => {
    const text = `scenario: a\nprotocol: ${protocol}\nrun: { for: 10ms, settle: 0 }\nfaults: [{ at: 0s, ${fault} }]`;
    expect(recorded(scenariosOf(text)[0]!).result.faults[0]!.nodes.includes(helper)).toBe(isHit);
  });
});

describe('the role in which a node starts', () => {
  const withRoles = (heldRoles: readonly string[]) =>
    defineProtocol<never, never>({
      ...{ name: 'idle', about: 'Does nothing.', node: class extends Node {}, nodes: 3, receives: {}, timers: {} },
      ...{ heldRoles, leaderRole: 'leader' },
    });

  it.each([
    [['leader', 'follower'], '', 'follower'],
    [['follower', 'leader'], '', 'follower'],
    [['leader'], '', 'node'],
    [['leader'], 'nodes: 1', 'leader'],
    [['follower', 'leader'], 'run: { startRole: leader }', 'leader'],
  ])("with %j and '%s' is %s", (roles, lines, role) => {
    expect(startRoleOf(scenarioOf(lines, withRoles(roles)))).toBe(role);
  });

  it("must be one of the protocol's", () => {
    expect(() => scenarioOf('run: { startRole: leeder }')).toThrow(/unknown role 'leeder'.*'leader'/);
  });
});
