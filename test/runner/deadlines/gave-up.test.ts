import { describe, expect, it } from 'vitest';
import { checked, eventually, faults } from './checked.js';

const raft = (clients: string, fault: string, seed: number, ...rest: readonly string[]) =>
  checked(
    ['protocol: raft', 'nodes: 3', 'run: { for: 5s, settle: 6s }', `clients: { ${clients} }`, faults(fault), ...rest],
    [seed],
  );

const blamesClients = ({ message }: { message: string }) => message.includes('gave up');

const AFTER_CRASH = eventually('{ progress: true, within: 1s, after: crash }');

describe('a miss only by clients that gave up', () => {
  it("names 'clients.until', and passes without it", () => {
    const outage = '{ at: 1s..3s, crash: majority }';
    const { verdict, report } = raft('until: settle', outage, 7);
    expect(verdict).toBe('fail');
    expect(report).toMatch(/gave up and did not ask again: c1, c2, c3 .* remove 'clients.until'/);
    expect(raft('', outage, 7).verdict).toBe('pass');
  });

  it('is named even if the next request comes exactly at the deadline', () => {
    const { ofKind } = checked(
      [
        'protocol: raft',
        'nodes: 3',
        'run: { for: 3s, settle: 6s }',
        'clients: { count: 1, rate: 0.5/s, retry: { attempts: 1 } }',
        faults('{ at: 1s, crash: leader, for: forever }'),
      ],
      [3],
    );
    expect(ofKind('beside-failure').filter(blamesClients)).toHaveLength(1);
  });

  it.each([
    ['attempts: 1', "increase 'clients.retry.attempts'"],
    ['budget: 0%', "remove 'clients.retry.budget'"],
  ])('names the retries with %s, and passes with the usual ones', (retry, advice) => {
    const [clients, outage] = ['count: 5, rate: 0.5/s', '{ at: 1s, crash: all, for: 500ms }'];
    const { verdict, ofKind } = raft(`${clients}, retry: { ${retry} }`, outage, 1, AFTER_CRASH);
    expect(verdict).toBe('fail');
    expect(ofKind('beside-failure')[0]!.message).toContain(advice);
    expect(raft(clients, outage, 1, AFTER_CRASH).verdict).toBe('pass');
  });
});

it.each([
  [
    'a client still waits',
    'until: settle, retry: { attempts: 1000 }',
    '{ at: 4900ms, crash: all }',
    [AFTER_CRASH.replace('1s', '200ms')],
  ],
  [
    'a client keeps asking in vain',
    'count: 1, rate: 10/s, retry: { attempts: 1 }',
    '{ at: 1s, kill: all, for: 3s }',
    [AFTER_CRASH.replace('crash', 'kill')],
  ],
  [
    'the servers are still down at the deadline',
    'count: 1, rate: 0.5/s, retry: { attempts: 1 }',
    '{ at: 1s, crash: majority, for: 3900ms }',
    [AFTER_CRASH.replace('1s', '2500ms')],
  ],
  ['no correct server could respond', 'until: settle', '{ at: 1s, crash: majority, for: forever }', []],
])('a miss does not blame the clients if %s', (_, clients, fault, rest) => {
  const { verdict, ofKind } = raft(clients, fault, 1, ...rest);
  expect(verdict).toBe('fail');
  expect(ofKind('beside-failure').filter(blamesClients)).toEqual([]);
});
