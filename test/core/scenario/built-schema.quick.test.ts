// This test needs a build, so it is apart from generated.quick.test.ts, which must run without one.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { scenarioSchema } from '../../../scripts/reference/json-schema.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';

test('the build writes schema/scenario.json from the field tables', () => {
  const written = readFileSync(new URL('../../../schema/scenario.json', import.meta.url), 'utf8');
  expect(JSON.parse(written), "If the build is stale, run 'npm run build'").toEqual(scenarioSchema(defaultRegistry()));
});
