import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { scenarioSchema } from '../../../scripts/reference/json-schema.ts';
import { formatProblem, loadScenarios } from '../../../src/core/scenario/index.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { accepts } from './accepts.ts';

const files = readdirSync('scenarios', { recursive: true })
  .map(String)
  .filter((file) => file.endsWith('.yaml'));

const schema = scenarioSchema(defaultRegistry());

test.each(files)('scenarios/%s is valid without a warning, for the validator and for editors', (file) => {
  const text = readFileSync(`scenarios/${file}`, 'utf8');
  const loaded = loadScenarios({ file, text, registry: defaultRegistry() });
  expect(loaded.problems.map((problem) => formatProblem(problem, text)).join('\n')).toBe('');
  expect(loaded.warnings.filter(({ isNote }) => !isNote).map(({ message }) => message)).toEqual([]);
  expect(accepts(schema, parse(text))).toBe(true);
});

test('options that break a protocol get a warning, unless the scenario expects a violation', () => {
  const text = readFileSync('scenarios/quorum-replication/quorums-that-miss.yaml', 'utf8').replace(/ +violated:.*/, '');
  const { warnings } = loadScenarios({ file: 'a.yaml', text, registry: defaultRegistry() });
  expect(warnings.map(({ isNote }) => isNote)).toEqual([undefined]);
});
