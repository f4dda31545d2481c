import { describe, expect, it } from 'vitest';
import { recovery } from '../../../src/core/metrics/availability/outage-metrics.ts';
import type { MeasuredEpisode } from '../../../src/core/metrics/measured-episode.ts';
import type { Sample } from '../../../src/core/metrics/metric.ts';
import { runSeed } from '../../../src/core/runner/run.ts';
import type { ClientOperation } from '../../../src/core/workloads/history-recorder.ts';
import { isAnswered } from '../../../src/core/workloads/history-recorder.ts';
import { id } from '../checkers/fake-world.ts';
import { scenariosOf } from '../runner/scenario-of.ts';
import { samplesOf } from './availability/measured.ts';
import { episode, measuredRun, operation, serviceOf } from './runs.ts';

describe('hand-made histories of 30 s', () => {
  /** One request every 50 ms, from and to a time in milliseconds. It succeeds after 10 ms unless `fails` picks it. */
  function requests(from: number, to: number, fails = (_index: number) => false, given: Partial<ClientOperation> = {}) {
    return Array.from({ length: (to - from) / 50 }, (_, index) => {
      const invokedUs = (from + 50 * index) * 1000;
      return operation(fails(index) ? 'info' : 'ok', { invokedUs, endedUs: invokedUs + 10_000, ...given });
    });
  }
  const waiting = (from: number, to: number | null, client = id(3)) =>
    operation(to === null ? null : 'ok', { client, invokedUs: from * 1000, endedUs: to && to * 1000 });
  const fault = (from: number, to: number | null, given: Partial<MeasuredEpisode> = {}) =>
    episode({ startUs: from * 1000, endUs: to && to * 1000, ...given });

  /** Per incident: recovery time and outage in milliseconds, and whether it was tolerated. */
  function impacts(faults: readonly MeasuredEpisode[], history: readonly ClientOperation[]) {
    const operations = history.toSorted((a, b) => a.invokedUs - b.invokedUs);
    const samples = samplesOf(recovery, measuredRun(serviceOf(operations, 30_000_000), faults)) as Record<
      string,
      Sample[]
    >;
    const inMs = ({ value }: Sample) => value && value / 1000;
    return samples['recovery-time']!.map((sample, index) => [
      inMs(sample),
      inMs(samples.unavailability![index]!),
      samples['fault-tolerance']![index]!.value === 1,
    ]);
  }

  it('do not count responses before the outage as recovery', () => {
    const history = [...requests(0, 6000), waiting(6000, 15_000), ...requests(15_000, 30_000)];
    expect(impacts([fault(5000, 14_000)], history)).toEqual([[9000, 9000, false]]);
  });

  it('do not charge a fault with a long undisturbed time before its outage', () => {
    const history = [...requests(0, 20_000), waiting(20_000, 23_000), ...requests(23_000, 30_000)];
    expect(impacts([fault(5000, 25_000)], history)).toEqual([[3000, 3000, false]]);
  });

  it('do not extend a recovery across healthy time to a later outage', () => {
    const recoveryWithOutageAt = (at: number) => {
      const history = [...requests(0, 5000), waiting(5000, 7000), ...requests(7000, at), waiting(at, at + 1100)];
      return impacts([fault(5000, null)], [...history, ...requests(at + 1100, 30_000)])[0]![0];
    };
    expect([recoveryWithOutageAt(9000), recoveryWithOutageAt(25_000)]).toEqual([2000, 2000]);
  });

  it('count short stalls after the first answer only under a degrading fault', () => {
    const history = [...requests(0, 5200), waiting(5200, 5600), waiting(5700, 6100), ...requests(6100, 30_000)];
    expect(impacts([fault(5000, 7000, { disrupts: false })], history)).toEqual([[1100, 400, true]]);
    expect(impacts([fault(5000, 7000)], history)).toEqual([[0, 10, true]]);
  });

  it('count service that only trickles as an outage if clients go unserved beyond the deadline', () => {
    const trickle = (every: number) => [
      ...requests(0, 5000),
      ...requests(5000, 15_000, (index) => index % every !== every - 1),
      ...requests(15_000, 30_000),
    ];
    expect(impacts([fault(5000, 15_000)], trickle(40))).toEqual([[1960, 1920, false]]);
    // One answer in three is a high error rate, which `availability` measures.
    expect(impacts([fault(5000, 15_000)], trickle(3))).toEqual([[110, 70, true]]);
    expect(measuredRun(serviceOf(trickle(3), 30_000_000)).window.fractionOf(isAnswered)).toBeCloseTo(7 / 9, 2);
  });

  it('count a wait that spans an abandoned operation and the next one', () => {
    const abandoned = operation('info', { invokedUs: 5_000_000, endedUs: 5_900_000 });
    const history = [...requests(0, 5000), abandoned, waiting(5900, 6800), ...requests(6800, 30_000)];
    expect(impacts([fault(5000, 6000)], history)).toEqual([[1800, 1800, true]]);
  });

  it('do not count a local read as recovery while a write is waiting', () => {
    const reads = requests(0, 30_000, undefined, { f: 'read' });
    expect(impacts([fault(5000, 6000)], [...reads, waiting(5100, 5600)])[0]![0]).toBe(600);
    expect(impacts([fault(5000, 6000)], reads)[0]![0]).toBe(0);
  });

  it('do not count occasional failures as an outage', () => {
    const history = requests(0, 30_000, (index) => index % 5 === 4);
    expect(impacts([fault(5000, 15_000)], history)).toEqual([[0, 10, true]]);
  });

  it('count failing writes as an outage while reads succeed', () => {
    const reads = [1, 2, 3].flatMap(() => requests(0, 30_000, undefined, { f: 'read' }));
    const writes = requests(0, 30_000, (index) => index >= 100 && index < 300);
    expect(impacts([fault(5000, 15_000)], [...reads, ...writes])).toEqual([[10_010, 9970, false]]);
  });

  it('count a stalled majority of clients as an outage, but not a minority', () => {
    const served = (client: number) => requests(0, 30_000, undefined, { client: id(client) });
    const stalled = (client: number) => [
      ...requests(0, 5000, undefined, { client: id(client) }),
      waiting(5000, 15_000, id(client)),
    ];
    expect(impacts([fault(5000, 15_000)], [...served(3), ...stalled(4), ...stalled(5)])).toEqual([
      [10_000, 10_000, false],
    ]);
    expect(impacts([fault(5000, 15_000)], [...served(3), ...served(4), ...stalled(5)])[0]![2]).toBe(true);
  });

  it('give an outage to the later of two overlapping faults that caused one each', () => {
    const history = [...requests(0, 5000), waiting(5000, 5500), ...requests(5500, 10_000), waiting(9999, 20_000)];
    expect(impacts([fault(5000, 25_000), fault(10_000, 20_000, { id: 1 })], history)).toEqual([
      [500, 500, true],
      [10_000, 10_000, false],
    ]);
  });

  it('count an outage once if another fault starts during it', () => {
    const history = [...requests(0, 5000), waiting(5000, 9000), ...requests(9000, 30_000)];
    expect(impacts([fault(5000, 9000), fault(8000, 8100, { id: 1 })], history)).toEqual([[4010, 4000, false]]);
  });

  it('do not count idle time as an outage', () => {
    expect(impacts([fault(5000, 15_000)], [...requests(0, 1000), ...requests(20_000, 21_000)])).toEqual([
      [0, 10, true],
    ]);
  });

  it('are censored if the run ends in an outage, total or partial', () => {
    const faults = [fault(5000, null)];
    expect(impacts(faults, [...requests(0, 6000), waiting(6000, null)])).toEqual([[null, null, false]]);
    const others = [4, 5].flatMap((client) => waiting(5000, null, id(client)));
    expect(impacts(faults, [...requests(0, 30_000), ...others])).toEqual([[null, null, false]]);
  });
});

describe('simulated incidents', () => {
  /** Returns a metric's samples; times are in microseconds. */
  function measure(text: string) {
    const [scenario] = scenariosOf(`scenario: incident\nexpect: { always: [], eventually: [] }${text}`);
    const { metrics } = runSeed(scenario!, 1).result;
    return (name: string) => (metrics[name] ?? []).map(({ value }) => value);
  }

  it('a leader that serves lease reads after losing its quorum has not recovered', () => {
    const samples = measure(`
protocol: { use: raft, reads: lease, electionTimeout: 1..2s, heartbeat: 100ms }
nodes: 3
clients: { count: 3, rate: 10/s, timeout: 1s, mix: { read: 9, write: 1 } }
run: { for: 12s, settle: 3s }
faults: [{ at: 5s, crash: { all: follower }, for: 6s }]`);
    expect(samples('recovery-time.leader')[0]).toBeGreaterThan(6_000_000);
    expect(samples('fault-tolerance')).toEqual([0]);
  });

  it('a healthy cluster whose clients send in bursts is never down', () => {
    const samples = measure(`
protocol: { use: raft, electionTimeout: 1..2s, heartbeat: 100ms }
nodes: 3
clients: { count: 30, rate: 2/s, timeout: 1s, retry: { attempts: 100 } }
run: { for: 10s, settle: 0 }`);
    expect(samples('available-time')[0]).toBe(1);
  });

  it.each(['raft', 'multi-paxos', 'zab'])('%s loses no write that is on the disk of a restarted server', (protocol) => {
    const samples = measure(`
protocol: ${protocol}
nodes: 3
run: { for: 3s, settle: 0 }
faults:
  - { at: 0s, crash: n1, for: forever }
  - { at: 2s, crash: n2, for: forever }
  - { at: 2500ms, restart: n3 }`);
    expect(samples('lost-writes')).toEqual([0]);
    // The servers that never return have no redundancy time.
    expect(samples('redundancy-time')).toHaveLength(1);
  });

  it('writes that last-writer-wins discards because of a slow clock are lost', () => {
    const lostWith = (faults: string) =>
      measure(`
protocol: { use: multi-primary, resolve: last-writer, clock: wall }
nodes: 3
clients: { count: 1, workload: register, keys: 1, rate: 5/s, ask: any, mix: { read: 1, write: 1 } }
run: { for: 30s, settle: 1s }
faults: ${faults}`)('lost-writes')[0];
    expect(lostWith('[{ at: 1s, clock: n2, jump: -5s }]')).toBeGreaterThanOrEqual(10);
    expect(lostWith('[]')).toBe(0);
  });

  it('a server that is ejected twice during one fault has one ejection and one readmission', () => {
    const samples = measure(`
protocol: { use: load-balancer, check: deep, interval: 1s, fall: 3, rise: 5, panic: 0%, service: 50..150ms, workers: 4, queue: 20 }
nodes: { balancer: 1, server: 3 }
clients: { count: 4, arrivals: open, rate: 10/s, timeout: 15s, retry: { attempts: 1 } }
run: { for: 50s, settle: 2s, start: 0 }
faults: [{ at: 15s, slow: { all: server }, by: 20x, for: 30s }]`);
    expect(samples('ejection-time')).toEqual([4_000_000, 4_000_000, 4_000_000]);
    expect(samples('readmission-time').map((us) => us! > 2_000_000)).toEqual([true, true, true]);
  });

  it.each([
    'crash: leader, at: 2s, for: 500ms',
    'reconfigure: { transfer: n1 }, at: 2s }, { at: 2500ms, reconfigure: { transfer: n2 }',
  ])('a short pause that the leader survives is no failover (then %s)', (later) => {
    const samples = measure(`
protocol: raft
nodes: 3
run: { for: 3s, settle: 0 }
faults: [{ at: 1s, pause: leader, for: 20ms }, { ${later} }]`);
    expect(samples('failover-time')).toHaveLength(samples('leader-changes')[0]!);
    for (const name of ['detection-time', 'failover-time', 'election-time'])
      for (const timeUs of samples(name)) expect(timeUs).toBeLessThan(1_000_000);
  });
});
