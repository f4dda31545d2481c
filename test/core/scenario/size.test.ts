import { describe, expect, it } from 'vitest';
import { loadScenarios } from '../../../src/core/scenario/index.ts';
import { sizeOf } from '../../../src/core/scenario/size.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';

function load(text: string) {
  return loadScenarios({ file: 'a.yaml', text: `scenario: a\n${text}`, registry: defaultRegistry() });
}

describe('a run that is too large', () => {
  it('is rejected in advance, with its size, the limit and a duration that would fit', () => {
    const { problems } = load('protocol: heartbeat\nnodes: 1000\nrun: { for: 2m, settle: 0 }');
    expect(problems).toHaveLength(1);
    expect(problems[0]).toMatchObject({
      ...{ line: 4, column: 13, expected: 'at most 500 million' },
      message: 'simulating 1000 nodes for 120s would take at least 1199 million events',
      suggestion: "Shorten 'run.for' to 50s, use fewer nodes or clients, or lower the message rate.",
    });
  });

  it('leaves room for the settle phase in the duration that it suggests', () => {
    const adviceFor = (settle: string) =>
      load(`protocol: heartbeat\nnodes: 1000\nrun: { for: 2m, settle: ${settle} }`).problems[0]!.suggestion;
    expect(adviceFor('20s')).toContain("'run.for' to 30s");
    expect(adviceFor('1m')).not.toContain('run.for');
  });

  it('can result from many nodes, many clients or a long duration', () => {
    expect(load('protocol: heartbeat\nnodes: 1000\nrun: { for: 45s }').problems).toEqual([]);
    expect(load('protocol: { use: heartbeat, period: 1s }\nnodes: 1000\nrun: { for: 2m }').problems).toEqual([]);
    expect(load('protocol: raft\nrun: { for: 24h }').problems).toEqual([]);
    expect(load('protocol: raft\nrun: { for: 1000h }').problems[0]!.message).toContain('5 nodes and ');
    expect(load('protocol: raft\nclients: { count: 1000, rate: 100/s }\nrun: { for: 1h }').problems).toHaveLength(1);
  });
});

describe('the size of a run', () => {
  const [scenario] = load('protocol: raft\nclients: { count: 3, rate: 40/s }\nrun: { for: 58s, settle: 2s }').scenarios;

  it('counts operations at the configured rate, limited by latency', () => {
    expect(sizeOf(scenario!).operations).toBe(7200);
    const slow = load(
      'protocol: raft\nclients: { count: 1, rate: 40/s }\nnetwork: { latency: 500ms }\nrun: { for: 10s, settle: 0 }',
    );
    expect(sizeOf(slow.scenarios[0]!).operations).toBe(10);
  });
});

describe('the size of a nemesis', () => {
  const problemsOf = (...entries: readonly string[]) =>
    load(`protocol: raft\nnemesis: [${entries.map((entry) => `{ pause: any, ${entry} }`)}]\nrun: { for: 2000s }`)
      .problems;

  it.each([
    [['times: 1000001'], ['times: 1000000']],
    [['every: 1ms'], ['every: 1ms, between: [0s, 1000s]']],
    [['gap: 500us, for: 500us'], ['gap: 1ms, for: 1ms']],
    [
      ['times: 600000', 'every: 4ms'],
      ['times: 500000', 'every: 4ms'],
    ],
  ])('is too large for %j, but not for %j', (tooLarge, largest) => {
    expect(problemsOf(...tooLarge)).toMatchObject([{ line: 3, expected: 'at most 1,000,000' }]);
    expect(problemsOf(...largest)).toEqual([]);
  });
});
