import { expect, test } from 'vitest';
import { defaultRegistry } from '../../src/programs/default-registry.js';
import { pbft } from '../../src/protocols/byzantine/pbft/index.js';
import { defineProtocol } from '../../src/protocols/kit/define.js';
import type { ProtocolDefinition } from '../../src/protocols/kit/definition.js';
import { type LoadInput, loadScenarios } from '../../src/scenario/index.js';

function load(text: string, more: Partial<LoadInput> = {}) {
  return loadScenarios({ file: 'alias.yaml', text: `scenario: alias\n${text}`, registry: defaultRegistry(), ...more });
}

test.each([
  ['pbft', 'viewChangeTimeout'],
  ['hash-ring', 'retryTimeout'],
  ['quorum-replication', 'retryTimeout'],
])('%s accepts both patience and %s, and nodes can read both', (protocol, name) => {
  for (const key of ['patience', name]) {
    const [scenario] = load(
      `protocol: { use: ${protocol}, ${key}: 70ms }\noptions: { n1: { ${key}: 80ms } }`,
    ).scenarios;
    expect(scenario!.options).toMatchObject({ [name]: 70_000, patience: 70_000 });
    expect(scenario!.nodeOptions).toEqual({ n1: { [name]: 80_000, patience: 80_000 } });
  }
});

test.each([
  ['patience', 'viewChangeTimeout'],
  ['viewChangeTimeout', 'patience'],
])('--set overrides %s in the file with %s', (inFile, inFlag) => {
  const overrides = [{ path: `protocol.${inFlag}`, value: '90ms' }];
  const [scenario] = load(`protocol: { use: pbft, ${inFile}: 70ms }`, { overrides }).scenarios;
  expect(scenario!.options).toMatchObject({ viewChangeTimeout: 90_000, patience: 90_000 });
});

test('an error lists only the current names', () => {
  const [problem] = load('protocol: { use: pbft, unknown: 1 }').problems;
  expect(problem!.expected).toBe('one of viewChangeTimeout, progress, checkpoint');
});

test.each<[string, (source: ProtocolDefinition) => ProtocolDefinition]>([
  ['defineProtocol', (source) => defineProtocol(source as never)],
  ['a spread', (source) => source],
])('a protocol derived with %s can redeclare an option under its alias', (_, define) => {
  const options = { ...pbft.options, patience: { ...pbft.options.patience!, default: '30ms' } as never };
  const registry = { ...defaultRegistry(), protocols: [define({ ...pbft, options })] };
  const [scenario] = load('protocol: pbft', { registry }).scenarios;
  expect(scenario!.options).toMatchObject({ viewChangeTimeout: 30_000, patience: 30_000 });
});
