import { expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { loadScenarios } from '../../../src/core/scenario/load.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { protocols } from '../../../src/protocols/registry.ts';

function flooding(protocol: string, target: string) {
  const fault = `{ at: 10ms, flood: ${target}, rate: 100/s, for: 50ms }`;
  const text = `{ scenario: a, protocol: ${protocol}, run: { for: 100ms, settle: 0 }, faults: [${fault}], expect: { always: all, eventually: [] } }`;
  return loadScenarios({ file: 'a.yaml', text, registry: defaultRegistry() });
}

it('a flood of the servers behind a load balancer is refused, with the role to flood instead', () => {
  expect(flooding('load-balancer', 'all').problems).toMatchObject([
    { message: expect.stringContaining('a server does not handle'), expected: 'a target with the role balancer' },
  ]);
  expect(flooding('load-balancer', 'balancer').problems).toEqual([]);
});

it.each(protocols.filter(({ roles, workloads }) => roles !== undefined && workloads.length > 0))(
  'a flood that $name accepts reaches only nodes that can handle it',
  ({ name, roles }) => {
    for (const target of ['all', 'any', 'all-servers', 'majority', ...Object.keys(roles!)]) {
      for (const scenario of flooding(name, target).scenarios) {
        const messages = runSeed(scenario, 1).result.violations.map(({ message }) => message);
        expect(messages.join(), target).not.toContain('has no method');
      }
    }
  },
);
