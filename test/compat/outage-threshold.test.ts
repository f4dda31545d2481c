import { expect, it } from 'vitest';
import { defaultRegistry, loadScenarios, runSeed } from '../../src/api/index.js';

const TEXT = `scenario: crash
protocol: raft
nodes: 3
clients: { count: 1, rate: 20/s }
run: { for: 2s, settle: 1s }
faults: [{ at: 1s, crash: leader, for: 500ms }]
`;

const load = (text: string) => loadScenarios({ file: 'a.yaml', text, registry: defaultRegistry() }).scenarios[0]!;
const availableTime = (scenario: ReturnType<typeof load>) => runSeed(scenario, 1).result.metrics['available-time'];

it.each(['outageThresholdUs', 'deadlineUs'])('a program that overrides %s changes the outage threshold', (name) => {
  const usual = load(TEXT);
  const overridden = { ...usual, expect: { ...structuredClone(usual.expect), [name]: 100_000 } };
  const written = load(`${TEXT}expect: { outageThreshold: 100ms }\n`);
  expect(availableTime(written)).not.toEqual(availableTime(usual));
  expect(availableTime(overridden)).toEqual(availableTime(written));
});

it.each([
  ['outageThreshold', []],
  ['deadline', [true]],
])('the field %s sets the outage threshold, and only the old name gets a note', (name, notes) => {
  const text = `${TEXT}expect: { ${name}: 100ms }\n`;
  const { scenarios, warnings } = loadScenarios({ file: 'a.yaml', text, registry: defaultRegistry() });
  expect(scenarios[0]!.expect.outageThresholdUs).toBe(100_000);
  expect(warnings.map(({ isNote }) => isNote)).toEqual(notes);
});
