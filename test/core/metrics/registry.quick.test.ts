import { expect, it } from 'vitest';
import { lawsOf } from '../../../src/core/metrics/laws.ts';
import { metricsOf } from '../../../src/core/metrics/registry.ts';

it('every common metric declares its laws', () => {
  const names = metricsOf({}).map(({ name }) => name);
  const undeclared = names.filter((name) => lawsOf(name) === undefined);
  expect(undeclared, 'Add each of these metrics to a group in src/core/metrics/laws.ts').toEqual([]);
});
