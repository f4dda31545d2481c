import { expect, it } from 'vitest';
import { lawsOf } from '../../src/metrics/laws.js';
import { metricsOf } from '../../src/metrics/registry.js';

it('every common metric declares its laws', () => {
  const names = metricsOf({}).map(({ name }) => name);
  const undeclared = names.filter((name) => lawsOf(name) === undefined);
  expect(undeclared, 'Add each of these metrics to a group in src/metrics/laws.ts').toEqual([]);
});
