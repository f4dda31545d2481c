import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { scenarioSchema } from '../../../scripts/reference/json-schema.ts';
import { programBlocks } from '../../../scripts/reference/program-reference.ts';
import { scenarioReference } from '../../../scripts/reference/reference.ts';
import { loadScenarios } from '../../../src/core/scenario/index.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { protocols } from '../../../src/protocols/registry.ts';
import {
  glossaryBlocks,
  metricBlocks,
  observationBlocks,
  propertyBlocks,
  verdictBlocks,
  withBlocks,
} from '../../docs/generated-blocks.ts';
import { protocolPages } from '../../docs/protocol-blocks.ts';
import { cliBlocks } from '../../docs/reference-blocks.ts';

const STALE = 'To regenerate the reference, run: npx vitest run test/core/scenario/generated.quick.test.ts -u';

test("the schema's patterns use no lookaround, which some languages do not support", () => {
  const patterns = [...JSON.stringify(scenarioSchema(defaultRegistry())).matchAll(/"pattern":"(.*?)"[,}]/g)];
  expect(patterns.length).toBeGreaterThan(10);
  expect(patterns.map(([, pattern]) => pattern).filter((pattern) => /\(\?[<=!]/.test(pattern!))).toEqual([]);
});

test('docs/reference/scenario.md matches the field tables', async () => {
  await expect(scenarioReference(defaultRegistry()), STALE).toMatchFileSnapshot('../../../docs/reference/scenario.md');
});

test('the examples in docs/reference/scenario.md are valid', () => {
  const blocks = [...scenarioReference(defaultRegistry()).matchAll(/```yaml\n(.*?)```/gs)].map((match) => match[1]!);
  const texts = blocks.map((block) => {
    // Wrap faults and fragments in a minimal scenario.
    const part = block.startsWith('- ') ? `faults:\n  ${block}` : block;
    if (part.startsWith('scenario:')) return part;
    const needsCommit = /participant1/.test(part) ? 'two-phase-commit' : 'raft';
    const crash = part.includes('faults.0') ? 'faults: [{ at: 1s, crash: n1, for: 2s }]\n' : '';
    return `scenario: shown\nprotocol: ${needsCommit}\nexpect: { always: all }\n${crash}${part}`;
  });
  const registry = defaultRegistry();
  const problems = texts.flatMap((text) => loadScenarios({ file: 'shown', text, registry }).problems);
  const needsProtocol =
    /requires protocol support|only beside a native program|does not define the Byzantine behaviour/;
  expect(problems.map(({ message }) => message).filter((message) => !needsProtocol.test(message))).toEqual([]);
  expect(texts.length).toBeGreaterThan(15);
});

test.each([
  ['docs/reference/cli.md', cliBlocks()] as const,
  ['docs/reference/glossary.md', glossaryBlocks()] as const,
  ['docs/reference/properties.md', propertyBlocks()] as const,
  ['docs/reference/programs.md', programBlocks()] as const,
  ['docs/reference/events.md', observationBlocks()] as const,
  ['docs/reference/diagnostics.md', verdictBlocks()] as const,
  ['docs/reference/metrics.md', metricBlocks(protocols)] as const,
  ...protocolPages(),
])('the generated blocks of %s match the definitions', async (path, blocks) => {
  const text = readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');
  await expect(withBlocks(text, blocks), STALE).toMatchFileSnapshot(`../../../${path}`);
});
