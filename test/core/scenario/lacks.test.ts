import { expect, test } from 'vitest';
import { loadScenarios } from '../../../src/core/scenario/index.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';

function load(clients: string) {
  const text = `scenario: lacks\nprotocol: quorum-replication\nclients: ${clients}\n`;
  return loadScenarios({ file: 'lacks.yaml', text, registry: defaultRegistry() });
}

test('clients never issue an unsupported operation', () => {
  expect(load('{ count: 1 }').scenarios[0]!.clients.mix).toEqual({ read: 1, write: 1 });
});

test('a mix with an unsupported operation is rejected, and the error lists the supported ones', () => {
  const [problem] = load('{ count: 1, mix: { read: 1, cas: 1 } }').problems;
  expect(problem).toMatchObject({
    message: "quorum-replication does not support 'cas'",
    expected: 'one of read, write',
  });
});
