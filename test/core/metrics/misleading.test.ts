import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { Sweep } from '../../../src/core/runner/sweep/sweep.ts';
import { scenariosOf } from '../runner/scenario-of.ts';

/** Scenarios in which a figure could mislead, with three seeds each. */
function swept(text: string) {
  const scenario = scenariosOf(`scenario: misleading${text}`)[0]!;
  const sweep = new Sweep(scenario, { seedsArePartial: false });
  for (const seed of [1, 2, 3]) sweep.add(runSeed(scenario, seed).result);
  const { metrics, diagnostics } = sweep.finish();
  return {
    metrics,
    warnings: diagnostics.filter(({ severity }) => severity === 'warning').map(({ message }) => message),
  };
}

const quiet = 'clients: { count: 2, rate: 5/s }\nrun: { for: 5s, settle: 2s }';

it('recovery-time covers a harmless leader fault and a harmful other fault', () => {
  const { metrics } = swept(`
protocol: raft
nodes: 3
${quiet}
faults: [{ at: 500ms, crash: leader, for: 500ms }, { at: 2s, isolate: [c1, c2], for: 3s }]`);
  expect(metrics['recovery-time']!.count).toBe(6);
  expect(metrics['recovery-time']!.max).toBeGreaterThan(3000);
});

it('an abort is not service', () => {
  const { metrics } = swept(`
protocol: two-phase-commit
${quiet}
faults: [{ at: 1s, crash: { all: participant }, for: 3s }]`);
  expect(metrics['recovery-time']!.min).toBeGreaterThan(3000);
  expect(metrics['available-time']!.max).toBeLessThan(0.65);
  expect(metrics['fault-tolerance']!.max).toBe(0);
  expect(metrics['abort-rate']!.min).toBeGreaterThan(0.1);
});

it('the deadline decides what is an outage', () => {
  const availableWith = (deadline: string) =>
    swept(
      `\nprotocol: raft\nnodes: 3\n${quiet}\nfaults: [{ at: 2s, crash: all, for: 1s }]\nexpect: { outageThreshold: ${deadline} }`,
    ).metrics['available-time']!;
  expect(availableWith('3s').min).toBe(1);
  expect(availableWith('500ms').max).toBeLessThan(0.9);
});

it('a leader that restarts and wins again has no infinite detection time', () => {
  const { metrics } = swept(`\nprotocol: raft\nnodes: 3\n${quiet}\nfaults: [{ at: 1s, restart: leader }]`);
  expect(metrics['detection-time']?.censored ?? 0).toBe(0);
  // The control shows that the metric is measured: a leader that stays down is detected in every seed.
  const control = swept(`\nprotocol: raft\nnodes: 3\n${quiet}\nfaults: [{ at: 1s, crash: leader, for: 2s }]`);
  expect(control.metrics['detection-time']).toMatchObject({ count: 3, censored: 0 });
});

it.each([true, false])('with preVote %s, clients recover soon after message loss replaces the leader', (preVote) => {
  const [scenario] = scenariosOf(`
scenario: lossy
protocol: { use: raft, preVote: ${preVote} }
clients: { count: 2, rate: 20/s }
run: { for: 20s }
faults: [{ at: 1s, link: { from: leader, to: all }, loss: 55%, for: 18s }]`);
  const lagsUs = Array.from({ length: 16 }, (_, index) => runSeed(scenario!, index + 1).result.metrics)
    .filter((metrics) => metrics['failover-time']?.length === 1)
    .map((metrics) => ({
      recovery: metrics['recovery-time']![0]!.value! - metrics['failover-time']![0]!.value!,
      unexplained: metrics['failover-time']![0]!.value! - metrics['longest-outage']![0]!.value!,
    }));
  expect(lagsUs.length).toBeGreaterThan(5);
  expect(lagsUs.filter(({ recovery }) => recovery < 0)).toEqual([]);
  // The old leader serves clients only while its followers wait for their election timeouts.
  expect(lagsUs.filter(({ unexplained }) => unexplained > 600_000)).toEqual([]);
});

describe('a primary', () => {
  const failovers = (nodes: string, faults: string) =>
    swept(`\nprotocol: { use: primary-backup, mode: asynchronous }\nnodes: ${nodes}\n${quiet}\nfaults: [${faults}]`)
      .metrics['failover-time'];

  it('fails over once, from the crash, if it was cut off from its backups before', () => {
    const faults = '{ at: 1s, block: { from: n1, to: [n2, n3] }, for: 2s }, { at: 2500ms, crash: primary, for: 1s }';
    expect(failovers('3', faults)).toMatchObject({ count: 3, max: expect.closeTo(130, -2) });
  });

  it('fails over if it is cut off together with one member of the view service', () => {
    const fault = '{ at: 2s, partition: [[n1, view1, c1], [n2, n3, view2, view3, c2]], for: 2s }';
    expect(failovers('{ replica: 3, view-service: 3 }', fault)).toMatchObject({ count: 3, censored: 0 });
  });
});

describe('a warning', () => {
  it('says that a bound on availability hides an outage', () => {
    const warningsWith = (bounds: string) =>
      swept(
        `\nprotocol: raft\nnodes: 3\n${quiet}\nfaults: [{ at: 1s, crash: all, for: 3s }]\nexpect: { metrics: { ${bounds} } }`,
      ).warnings;
    expect(warningsWith('availability: { atLeast: 80% }')).toEqual([expect.stringContaining('hides an outage')]);
    expect(warningsWith('availability: { atLeast: 20% }')).toEqual([]);
  });
});
