import { describe, expect, it } from 'vitest';
import type { NodeId } from '../../../../src/core/sim/message.ts';
import { phiAccrualOptions } from '../../../../src/protocols/detection/phi-accrual/options.ts';
import { PhiAccrual } from '../../../../src/protocols/detection/phi-accrual/phi-accrual.ts';
import { FakeHost } from '../../fake-host.ts';

const [own, other] = [0 as NodeId, 1 as NodeId];
const OPTIONS = { period: 100_000, threshold: 8, window: 10, minDeviation: 10_000, acceptablePause: 0 };

/** Node n1 of two, which has received a heartbeat from n2 every 100 ms for 1 s. */
function steady(given: Partial<typeof OPTIONS> = {}) {
  const host = new FakeHost({
    id: own,
    nodes: [own, other],
    declared: phiAccrualOptions,
    options: { ...OPTIONS, ...given },
  });
  const node = new PhiAccrual(host);
  node.onStart();
  const at = (ms: number, what: () => void) => {
    host.time = ms * 1000;
    what();
    return node.status().suspected;
  };
  /** Delivers a heartbeat that was sent `ago` milliseconds earlier. */
  const hear = (ago = 3) => node.onHeartbeat(other, { type: 'Heartbeat', sentUs: host.time - ago * 1000 });
  const beats = (from: number, to: number) => {
    for (let ms = from; ms <= to; ms += 100) {
      at(ms, () => node.onBeatTimeout());
      at(ms + 3, () => hear());
    }
  };
  beats(0, 1200);
  /** The time until the peer is suspected, in milliseconds. */
  const patience = () => host.timers.get('Suspicion')! / 1000;
  return { host, node, at, hear, beats, patience };
}

/** Hayashibara et al. 2004, section 4. */
describe('φ accrual', () => {
  it('suspects a peer when its silence becomes improbable, and trusts it on the next heartbeat', () => {
    const { node, at, hear, patience } = steady();
    expect(patience()).toBeCloseTo(100 + 5.612 * 10, 1);
    expect(at(1203 + 150, () => node.onSuspicionTimeout())).toEqual([]);
    expect(at(1203 + 157, () => node.onSuspicionTimeout())).toEqual([1]);
    expect(at(1400, () => hear())).toEqual([]);
  });

  it('applies the minimum deviation and adds the acceptable pause', () => {
    expect(steady({ minDeviation: 20_000, acceptablePause: 50_000 }).patience()).toBeCloseTo(150 + 5.612 * 20, 1);
  });

  it('does not sample an outage', () => {
    const { node, at, beats, patience } = steady();
    at(1300, () => node.onBeatTimeout());
    expect(at(1360, () => node.onSuspicionTimeout())).toEqual([1]);
    for (let ms = 1400; ms <= 2900; ms += 100) at(ms, () => node.onBeatTimeout());
    beats(3000, 3000);
    expect(patience()).toBeCloseTo(156.1, 1);
  });

  it('samples a late heartbeat, even if it suspected the sender', () => {
    const { node, at, beats, patience } = steady();
    at(1300, () => node.onBeatTimeout());
    expect(at(1360, () => node.onSuspicionTimeout())).toEqual([1]);
    beats(1400, 1400);
    // One of the ten intervals was 200 ms, so the mean is 110 ms and the deviation is 30 ms.
    expect(patience()).toBeCloseTo(110 + 5.612 * 30, 1);
  });

  it('ignores duplicate and out-of-order heartbeats', () => {
    const { node, at, hear, patience } = steady();
    at(1210, () => hear(10));
    at(1240, () => hear(1000));
    expect(patience()).toBeCloseTo(100 + 5.612 * 10, 1);
    expect(at(1203 + 157, () => node.onSuspicionTimeout())).toEqual([1]);
    expect(at(1400, () => hear(200))).toEqual([1]);
  });

  it('neither suspects its peers nor samples an interval because of its own pause', () => {
    const { node, at, hear, beats, patience } = steady();
    expect(at(4000, () => node.onSuspicionTimeout())).toEqual([]);
    at(4000, () => hear());
    beats(4100, 4100);
    expect(patience()).toBeLessThan(160);
  });
});
