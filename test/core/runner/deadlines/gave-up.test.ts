import { describe, expect, it } from 'vitest';
import { checked, eventually, faults } from './checked.ts';

const raft = (clients: string, fault: string, seed: number, ...rest: readonly string[]) =>
  checked(
    ['protocol: raft', 'nodes: 3', 'run: { for: 5s, settle: 6s }', `clients: { ${clients} }`, faults(fault), ...rest],
    [seed],
  );

const AFTER_CRASH = eventually('{ progress: true, within: 1s, after: crash }');

describe('a client that gives up and does not ask again in time', () => {
  it('misses no default limit, because the extra time asks again', () => {
    expect(raft('until: settle', '{ at: 1s..3s, crash: majority }', 7).verdict).toBe('pass');
    expect(
      raft('count: 1, rate: 0.5/s, retry: { attempts: 1 }', '{ at: 1s, crash: leader, for: forever }', 3).verdict,
    ).toBe('pass');
  });

  it('hides no lasting outage', () => {
    expect(raft('until: settle', '{ at: 1s, crash: majority, for: forever }', 1).verdict).toBe('fail');
  });

  it.each(['attempts: 1', 'budget: 0%'])(
    'leaves a written limit in doubt with %s, unlike the usual retries',
    (retry) => {
      const [clients, outage] = ['count: 5, rate: 0.5/s', '{ at: 1s, crash: all, for: 500ms }'];
      const { verdict, report } = raft(`${clients}, retry: { ${retry} }`, outage, 1, AFTER_CRASH);
      expect(verdict).toBe('inconclusive');
      expect(report).toMatch(/gave up at .* did not ask again in time.* keep the clients asking/);
      expect(raft(clients, outage, 1, AFTER_CRASH).verdict).toBe('pass');
    },
  );
});

it.each([
  [
    'still waits',
    'until: settle, retry: { attempts: 1000 }',
    '{ at: 4900ms, crash: all }',
    AFTER_CRASH.replace('1s', '200ms'),
  ],
  [
    'keeps asking in vain',
    'count: 1, rate: 10/s, retry: { attempts: 1 }',
    '{ at: 1s, kill: all, for: 3s }',
    AFTER_CRASH.replace('crash', 'kill'),
  ],
])('a written limit is missed by a client that %s', (_, clients, fault, limit) => {
  expect(raft(clients, fault, 1, limit).verdict).toBe('fail');
});
