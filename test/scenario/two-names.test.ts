import { expect, it } from 'vitest';
import { scenarioOf } from '../runner/scenario-of.js';

it.each(['deadline', 'outageThreshold'])('an override of %s wins over both names of that field', (name) => {
  const scenario = scenarioOf(`expect: { deadline: 200ms, outageThreshold: 300ms }
variants: { longer: { expect.${name}: 2s } }`);
  expect(scenario.expect.outageThresholdUs).toBe(2_000_000);
});
