import { describe, expect, it } from 'vitest';
import { loadScenarios } from '../../src/core/scenario/index.ts';
import { defaultRegistry } from '../../src/operations/default-registry.ts';
import { forecastMemory } from '../../src/operations/sweeps/memory-forecast.ts';

function told(duration: string): readonly string[] {
  const text = `scenario: long\nprotocol: raft\nclients: { count: 10, rate: 50/s }\nrun: { for: ${duration}, settle: 0 }`;
  return forecastMemory(loadScenarios({ file: 'a.yaml', text, registry: defaultRegistry() }).scenarios, 4 * 2 ** 30);
}

describe('a run that will not fit into memory', () => {
  it('gets a warning in advance, with the required memory, the limit and a remedy', () => {
    expect(told('10h')).toEqual([
      "note: long: a run of 18.0 million operations needs about 11.7 GB, and this process may use 4.0 GB. Shorten 'run.for', " +
        "lower 'clients.rate', or allow more with NODE_OPTIONS=--max-old-space-size=13000.",
    ]);
  });

  it('is not predicted for a one-hour run', () => {
    expect(told('1h')).toEqual([]);
  });
});
