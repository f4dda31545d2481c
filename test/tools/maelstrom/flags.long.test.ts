import { describe, expect, it } from 'vitest';
import { fieldsOf } from './command-line.ts';

describe('maelstrom test', () => {
  it("has Maelstrom's defaults", () => {
    expect(fieldsOf('--concurrency 2n')).toMatchObject({
      protocol: { firstNode: 'n1', keys: 'integers' },
      nodes: 5,
      clients: { count: 10, workload: 'lin-kv', timeout: '1s', maelstrom: { rate: '5/s' } },
      run: { for: '60s', seeds: 1 },
    });
    expect(fieldsOf('-w txn-list-append --node-count 3')).toMatchObject({
      protocol: { firstNode: 'n0' },
      clients: { count: 3, timeout: '5s', maelstrom: { keyCount: 10, maxTxnLength: 4, maxWritesPerKey: 16 } },
      expect: { always: ['strict-serializable'] },
    });
  });

  it.each([
    ['--concurrency 10 --latency 200', { clients: { timeout: '2s' }, network: { latency: '200ms' } }],
    ['-w echo --latency 5 --latency-dist uniform', { network: { latency: '0ms..10ms' } }],
    ['-w echo --nodes n1', { nodes: 1, protocol: { firstNode: 'n1' } }],
    ['-w echo -n n0 -n n1', { nodes: 2, protocol: { firstNode: 'n0' } }],
    ['-w echo --nodes a,b --node-count 3', { nodes: 3 }],
    ['-w g-set --nemesis partition --nemesis-interval 0.25', { nemesis: [{ for: '0s..500ms', gap: '0s..500ms' }] }],
    ['-w g-set --availability 0.57', { expect: { metrics: { 'ok-fraction.min': { atLeast: '57%' } } } }],
    ['-w g-set --test-count 7', { run: { seeds: 7 } }],
  ])('translates %s', (line, fields) => {
    expect(fieldsOf(line)).toMatchObject(fields);
  });

  it.each([
    ['', 'lin-kv needs a multiple of 10 clients'],
    ['-w brodcast', "--workload does not support 'brodcast'"],
    ['-w echo --nemesis partition,clock', "--nemesis does not support 'clock'"],
    ['-w txn-rw-register --consistency-models causal-cerone', "--consistency-models does not support 'causal-cerone'"],
    ['-w echo --nodes a,b', '--nodes does not support the names a, b'],
    ['-w echo --availability 2', '--availability takes total or a number from 0 to 1'],
    ['-w echo --time-limit 1.5', '--time-limit takes a whole number'],
    ['-w echo --rate fast', '--rate takes a number'],
    ['-w echo --concurrency n', '--concurrency takes'],
    ['-w echo --no-ssh', "Maelstrom's flag --no-ssh is not supported"],
    ['-w echo --username root', "Maelstrom's flag --username is not supported"],
  ])('refuses "%s"', (line, message) => {
    expect(() => fieldsOf(line)).toThrow(message);
  });
});
