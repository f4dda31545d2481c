import { expect, test } from 'vitest';
import type { ProtocolDefinition } from '../../../src/core/protocol/definition.ts';
import { type LoadInput, loadScenarios } from '../../../src/core/scenario/index.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { pbft } from '../../../src/protocols/byzantine/pbft/index.ts';

const renamed: ProtocolDefinition = {
  ...pbft,
  options: { ...pbft.options, lease: { kind: 'duration', about: 'a renamed option', default: '1s', alias: 'grant' } },
};

function load(text: string, more: Partial<LoadInput> = {}) {
  const registry = { ...defaultRegistry(), protocols: [renamed] };
  return loadScenarios({ file: 'alias.yaml', text: `scenario: alias\n${text}`, registry, ...more });
}

test.each(['lease', 'grant'])('an option with an alias can be set as %s, and nodes can read both names', (key) => {
  const [scenario] = load(`protocol: { use: pbft, ${key}: 70ms }\noptions: { n1: { ${key}: 80ms } }`).scenarios;
  expect(scenario!.options).toMatchObject({ lease: 70_000, grant: 70_000 });
  expect(scenario!.nodeOptions).toEqual({ n1: { lease: 80_000, grant: 80_000 } });
});

test.each([
  ['grant', 'lease'],
  ['lease', 'grant'],
])('--set overrides %s in the file with %s', (inFile, inFlag) => {
  const overrides = [{ path: `protocol.${inFlag}`, value: '90ms' }];
  const [scenario] = load(`protocol: { use: pbft, ${inFile}: 70ms }`, { overrides }).scenarios;
  expect(scenario!.options).toMatchObject({ lease: 90_000, grant: 90_000 });
});

test('an error lists no aliases', () => {
  const [problem] = load('protocol: { use: pbft, unknown: 1 }').problems;
  expect(problem!.expected).toBe('one of viewChangeTimeout, progress, checkpoint, lease');
});
