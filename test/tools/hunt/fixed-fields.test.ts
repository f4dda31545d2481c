import { expect, it } from 'vitest';
import type { Scenario } from '../../../src/core/scenario/scenario.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { protocols } from '../../../src/protocols/registry.ts';
import { BaseScenario } from '../../../src/tools/hunt/generate/base-scenario.ts';
import { DEFAULT_PROFILE } from '../../../src/tools/hunt/generate/profile.ts';
import { SEEDS_PER_SCENARIO } from '../../../src/tools/hunt/generate/result.ts';
import { ScenarioGenerator } from '../../../src/tools/hunt/generate/scenario-generator.ts';
import { sized } from '../../size.ts';

const baseOf = (fields: object) => new BaseScenario({ scenario: 'a', ...fields }, 'a.yaml', defaultRegistry());

it("every generated scenario keeps the network's bandwidth", () => {
  const base = baseOf({ protocol: { use: 'raft' }, network: { bandwidth: '10MB/s' } });
  const generator = new ScenarioGenerator(base, { name: 'a', profile: DEFAULT_PROFILE });
  expect(base.scenario.network.bandwidth).toBeGreaterThan(0);
  for (let index = 0; index < 15; index += 1) {
    const { scenario } = generator.of(1 + index * SEEDS_PER_SCENARIO);
    expect(scenario.network.bandwidth).toBe(base.scenario.network.bandwidth);
  }
});

it.each([
  ['raft', 'witness-grants-any-log', { nodeOptions: { n2: { witness: true } } }],
  ['primary-backup', 'priority-before-position', { nodeOptions: { n2: { priority: 50 } } }],
  ['two-phase-commit', 'forgets-abandoned-decision', { options: { decisionRetries: 0 } }],
])('a hunt of %s sets the options that the bug %s needs', (use, bug, expected) => {
  expect(baseOf({ protocol: { use }, bug }).scenario).toMatchObject(expected);
});

it("the scenario's own options take precedence over those of a bug", () => {
  const limited = { protocol: { use: 'two-phase-commit', decisionRetries: 3 }, bug: 'forgets-abandoned-decision' };
  expect(baseOf(limited).scenario.options.decisionRetries).toBe(3);
  const witness = { protocol: { use: 'raft' }, bug: 'witness-grants-any-log', options: { n3: { witness: true } } };
  expect(Object.keys(baseOf(witness).scenario.nodeOptions!)).toEqual(['n3']);
});

it.each([...protocols.map(({ name }) => ({ use: name })), { preset: 'etcd' }, { preset: 'patroni' }])(
  'a generated scenario of %j is what its document loads as',
  (protocol) => {
    const base = baseOf({ protocol });
    const generator = new ScenarioGenerator(base, { name: 'a', profile: DEFAULT_PROFILE });
    const dataOf = ({ protocol: _, warnings: __, ...rest }: Scenario) => JSON.parse(JSON.stringify(rest));
    for (let index = 0; index < sized(4, 40); index += 1) {
      const generated = generator.of(1 + index * SEEDS_PER_SCENARIO);
      const [loaded] = base.load(generated.screeningDocument ?? generated.document).scenarios;
      expect(dataOf(generated.screening ?? generated.scenario)).toEqual(dataOf(loaded!));
    }
  },
);
