import { describe, expect, it } from 'vitest';
import { metricsOf } from './cost.ts';

const FILE = 'test/fidelity/diagnosis.yaml';

describe('diagnosis', () => {
  it.each([
    [5, 10],
    [9, 36],
  ])('PMC diagnosis of %i nodes takes %i tests per round (t per node) and one round', (nodes, tests) => {
    const metrics = metricsOf(FILE, `nodes=${nodes}`);
    expect(metrics['tests-per-round']).toMatchObject({ max: tests });
    expect(metrics['rounds-to-know']).toMatchObject({ count: 8, min: 1, max: 1 });
  });

  it.each([5, 9])('adaptive diagnosis of %i nodes takes one test per node per round, and at most n rounds', (nodes) => {
    const metrics = metricsOf(FILE, `nodes=${nodes}`, 'protocol.model=adaptive');
    expect(metrics['tests-per-round']).toMatchObject({ min: nodes, max: nodes });
    expect(metrics['rounds-to-know']).toMatchObject({ count: 8, max: nodes });
    expect(metrics['rounds-to-know']!.min).toBeGreaterThan(1);
  });
});
