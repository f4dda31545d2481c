import { describe, expect, it } from 'vitest';
import { swept } from '../../relations/systems.ts';

describe('a detection', () => {
  it.each([
    ['false suspicions that late heartbeats retract', '110ms', true],
    ['no false suspicions', '35ms', false],
  ])('takes at least the shift on a link with %s', (_, latency, isMistaken) => {
    const protocol = { use: 'heartbeat', period: '100ms', shift: '100ms' };
    const faults = [{ at: '1..2s', crash: 'n2', for: 'forever' }];
    const { metrics } = swept({ protocol, nodes: 2, network: { latency }, run: { for: '3s', settle: 0 }, faults }, 5);
    expect(metrics['mistake-rate']!.max! > 0).toBe(isMistaken);
    expect(metrics['detection-time']!.min).toBeGreaterThanOrEqual(100);
    expect(metrics['detection-time']!.max).toBeLessThanOrEqual(200);
  });
});

describe('the time until a SWIM member is dead', () => {
  const metricsAfter = (length: string) =>
    swept({
      protocol: { use: 'swim', period: '200ms', suspicion: 10 },
      run: { for: '6s', settle: '1s' },
      faults: [{ at: '1s', crash: 'n1', for: length }],
    }).metrics;

  it('adds the periods of the suspicion to the detection', () => {
    const metrics = metricsAfter('forever');
    expect(metrics['detection-time.dead']!.max).toBeCloseTo(metrics['detection-time']!.max! + 2000);
  });

  it('is a lower limit if the member returns first', () => {
    expect(metricsAfter('1500ms')['detection-time.dead']).toMatchObject({ cutShort: 3, lowerLimits: { max: 1500 } });
  });
});

describe('a transfer', () => {
  const raft = { protocol: 'raft', nodes: 3, clients: { count: 1, rate: '10/s' }, run: { for: '3s', settle: '1s' } };
  const transfer = { at: '1s', reconfigure: { transfer: 'follower' } };

  it('is named as the cause of the outage while it is repeated to a follower that lags', () => {
    const lag = { at: '2s', link: { from: 'leader', to: 'n3' }, delay: '2s', for: '7s' };
    const { runs } = swept({
      ...raft,
      protocol: { use: 'raft', electionTimeout: '600..1000ms' },
      run: { for: '10s', settle: '1s' },
      faults: [lag, { at: '5s', reconfigure: { transfer: 'n3' } }],
    });
    expect(JSON.stringify([...runs].map(({ explanation }) => explanation))).toMatch(/transfer to n3 was requested/);
  });

  it.each([
    ['is repeated', [transfer, { when: { send: 'TimeoutNow' }, message: 'drop' }], true],
    ['succeeds at once', [transfer], false],
  ])('gives a sample of failover-time if it %s, and only a repetition gets a note', (_, faults, isRepeated) => {
    const { runs, diagnostics } = swept({ ...raft, faults });
    for (const { metrics } of runs) expect(metrics['failover-time']).toMatchObject([{ fault: 0 }]);
    expect(diagnostics.some(({ message }) => message.includes('requested its transfer'))).toBe(isRepeated);
  });
});
