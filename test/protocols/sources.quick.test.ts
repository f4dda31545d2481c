import { describe, expect, it } from 'vitest';
import { runSeed } from '../../src/core/runner/run.ts';
import { scenariosOf } from '../core/runner/scenario-of.ts';

function run(text: string, seed = 1) {
  return runSeed(scenariosOf(`scenario: sources\n${text}`)[0]!, seed).result;
}

it('PBFT: a backup that was isolated does not run ahead of the others (section 4.5.2)', () => {
  const text = `
protocol: pbft
nodes: 4
clients: { count: 2, workload: register, rate: 5/s }
run: { for: 4s, settle: 3s }
faults:
  - { at: 1s, isolate: n4, for: 1s }
  - { at: 3s, crash: n1, for: forever }`;
  for (let seed = 1; seed <= 20; seed += 1) expect(run(text, seed).violations).toEqual([]);
});

it.each(['tail', 'any'])('chain replication: reads at %s continue while the master is down', (reads) => {
  const { violations, metrics } = run(`
protocol: { use: chain-replication, reads: ${reads} }
clients: { count: 2, workload: register, rate: 20/s, mix: { read: 9, write: 1 } }
run: { for: 3s, settle: 0 }
faults: [{ at: 1s, crash: master1, for: forever }]
expect: { eventually: [] }`);
  expect(violations).toEqual([]);
  expect(metrics['client-outage']!.map(({ value }) => value !== null && value < 100_000)).toEqual([true, true]);
});

it('phi-accrual: the default deviation and pause follow the period, as in Akka', () => {
  const hashWith = (options: string) =>
    run(`
protocol: { use: phi-accrual, period: 1s${options} }
nodes: 3
run: { for: 10s, settle: 10s }
faults: [{ at: 5s, crash: n1, for: forever }]`).hash;
  expect(hashWith('')).toBe(hashWith(', minDeviation: 100ms, acceptablePause: 3s'));
  expect(hashWith('')).not.toBe(hashWith(', minDeviation: 10ms, acceptablePause: 300ms'));
});

describe('clients of a server without a queue', () => {
  const operations = (clients: string, faults = '[]') =>
    run(`
protocol: { use: load-balancer, workers: 1, queue: 0, service: 100ms }
nodes: 1
clients: { count: 1, timeout: 250ms, ${clients} }
run: { for: 5s, settle: 0 }
faults: ${faults}
expect: { eventually: [] }`).operations;
  const breaker = 'breaker: { failures: 5, pause: 1s }';

  it('wait for the first request when the hedged request is refused (gRPC proposal A6)', () => {
    expect(operations('rate: 2/s, hedge: 50ms, retry: { attempts: 1 }').ok).toBeGreaterThanOrEqual(9);
  });

  it('open the circuit breaker on refusals', () => {
    expect(operations('arrivals: open, rate: 200/s, retry: { attempts: 1 }').info).toBeGreaterThan(800);
    expect(operations(`arrivals: open, rate: 200/s, retry: { attempts: 1, ${breaker} }`).info).toBeLessThan(100);
  });

  it('send one trial request after each pause of the breaker', () => {
    const paused = '[{ at: 0s, pause: balancer1, for: forever }]';
    const { info } = operations(`arrivals: open, rate: 200/s, retry: { attempts: 3, ${breaker} }`, paused);
    // About 55 operations start before the first five time out. Without the half-open state, each pause adds as many.
    expect(info).toBeLessThan(80);
  });
});
