// A figure or a cause belongs to the period that it describes.
import { expect, it } from 'vitest';
import { span } from '../../../src/core/base/text/quantities.ts';
import { runSeed } from '../../../src/core/runner/run.ts';
import { scenariosOf } from '../runner/scenario-of.ts';

function run(text: string, seed = 1) {
  const { result } = runSeed(scenariosOf(`scenario: a\n${text}`)[0]!, seed);
  return { ...result, valuesOf: (metric: string) => (result.metrics[metric] ?? []).map(({ value }) => value!) };
}

it('a coordinator that fails while no participant is in doubt blocks no locks', () => {
  const { explanation } =
    run(`protocol: { use: two-phase-commit, voteTimeout: 2s, decisionTimeout: 1s, lockTimeout: 500ms }
clients: { count: 2, rate: 36/m, keys: 30, timeout: 3s }\nnetwork: { loss: 2% }
faults: [{ at: 8000..10000ms, kill: coordinator, for: 10000ms }]`);
  expect(explanation?.obstacle).toContain('could neither start nor decide a transaction');
});

it('the usual latency of a distant client is no interruption', () => {
  const recoveriesAfter = (fault: string) => {
    const text = `protocol: { use: primary-backup, mode: asynchronous }\nregions: { near: [n1, n2, n3, view1, c1, c2], far: [c3] }
network: { between: 40ms }\nclients: { count: 3, rate: 3/s, mix: { write: 1 } }\nrun: { for: 5s }\nfaults: [{ at: 3..4s, ${fault}, for: 1s }]`;
    return [1, 2, 3, 4].flatMap((seed) => run(text, seed).valuesOf('recovery-time'));
  };
  expect(recoveriesAfter('crash: backup')).toEqual([0, 0, 0, 0]);
  expect(recoveriesAfter('crash: primary')).not.toContain(0);
});

it('a cause names a leader that keeps its quorum, but that no client reaches', () => {
  const causeAfter = (cut: string) =>
    run(
      `protocol: raft\nnodes: 3\nclients: { count: 1, rate: 5/s }\nrun: { for: 4s }\nfaults: [{ at: 1s, partition: ${cut}, for: 2s }]`,
    ).explanation?.obstacle;
  expect(causeAfter('[[c1], [leader]]')).toMatch(/^no client could reach the leader n\d/);
  expect(causeAfter('[[c1], [follower]]')).toBeUndefined();
});

it('the cause of a failover counts its elections if the first one failed', () => {
  const text = `protocol: { use: raft, electionTimeout: 600..640ms, preVote: false }\nnodes: 3\nnetwork: { latency: 20ms }
clients: { count: 1, rate: 5/s }\nrun: { for: 12s }\nfaults: [{ at: 6s, crash: leader, for: 5s }]`;
  const causes = [1, 2, 3, 4].map((seed) => run(text, seed).explanation?.obstacle);
  expect(causes).toContainEqual(expect.stringMatching(/took over after [\d.]+ s and \d+ elections/));
});

it('a cause names the timeout for which participants stay in doubt after their coordinator is back', () => {
  const { explanation } = run(`protocol: { use: two-phase-commit, decisionTimeout: 3s }
clients: { count: 1, rate: 10/s, keys: 2 }\nrun: { for: 6s }\nfaults: [{ when: { deliver: Vote, nth: 9 }, crash: coordinator, for: 200ms }]`);
  expect(explanation?.obstacle).toContain('decisionTimeout of 3 s');
});

it('the cause of a failover has the times of detection-time and failover-time', () => {
  const { explanation, valuesOf } = run(`protocol: { preset: patroni, synchronous_mode: 'on' }
clients: { count: 3, rate: 20/m, timeout: 3s }\nrun: { for: 100s, settle: 1s }\nexpect: { eventually: [] }
faults: [{ at: 45s, isolate: primary, clients: true, for: 50s }]`);
  const [detection, failover] = ['detection-time', 'failover-time'].map((metric) => span(valuesOf(metric)[0]!));
  expect(detection).not.toBe(failover);
  expect(explanation?.obstacle).toMatch(`stepped down after ${detection}, and n2 took over after ${failover}`);
});

it.each([
  ['no backups, and only a backup can take over', false, 'at: 1s, crash: n2, for: 1500ms'],
  ['no backup that was known to be alive', false, 'at: 2s, isolate: n2, for: 4s'],
  // An unclean election promotes any live replica.
  ['no backup that was known to be alive', true, 'at: 1s, isolate: n2, for: 5s'],
])('the cause of a missing failover is that the view had %s (uncleanElection: %s)', (reason, isUnclean, fault) => {
  const { explanation } = run(`protocol: { use: primary-backup, uncleanElection: ${isUnclean} }
nodes: { replica: 2, view-service: 1 }\nrun: { for: 8s }
faults: [{ ${fault} }, { at: 2s, crash: n1, for: 4s }]`);
  expect(explanation?.obstacle).toMatch(new RegExp(`no other node took over, because view \\d+ had ${reason}`));
});

it('a leader that had been deposed is not blamed for its later isolation as a follower', () => {
  const scenarioWith = (target: string) =>
    `protocol: { use: raft, heartbeat: 100ms, electionTimeout: 1000..2000ms, preVote: false }\nnodes: 5
clients: { count: 3, rate: 10/s, timeout: 500ms }\nnetwork: { latency: 1..3ms }\ndisk: { sync: 1..4ms }
run: { for: 20s, settle: 6s }\nfaults: [{ at: 4s, repeatEvery: 5s, isolate: ${target}, for: 3s }]`;
  const deposed = run(scenarioWith('follower'), 17);
  expect(deposed.valuesOf('longest-outage')[0]).toBeGreaterThan(2_000_000);
  expect(deposed.explanation?.obstacle ?? '').not.toContain('cut off');
  expect(run(scenarioWith('leader'), 17).explanation?.obstacle).toMatch(/the leader n\d was cut off/);
});

it('a primary that has demoted itself is still the appointed one, so its crash is a cause', () => {
  const { explanation } = run(
    `protocol: { preset: patroni }\nnodes: 3\nclients: { count: 1, rate: 2/s, timeout: 2s }\nrun: { for: 200s }
faults: [{ at: 60s, crash: view1, for: 25s }, { at: 80s..84s, crash: n1, for: 80s }]`,
    2,
  );
  expect(explanation?.obstacle).toContain('the primary n1 was down');
});

it('each half of an even split detects the other within its timeout', () => {
  const times = run(`protocol: { use: heartbeat, period: 1s, timeout: 3s }\nnodes: 4
faults: [{ at: 5500ms, partition: [[n1, n2], [n3, n4]], for: 6s }]`).valuesOf('detection-time.last');
  expect(times).toHaveLength(4);
  expect(times.every((timeUs) => timeUs >= 2_000_000 && timeUs <= 3_100_000)).toBe(true);
});

it('no follower detects a lossy leader sooner than its timeout allows', () => {
  const times = run(
    `protocol: { use: multi-paxos, leaderTimeout: 400..600ms, heartbeat: 150ms }\nnodes: 3\nclients: { count: 1, rate: 2/s }
run: { for: 12s, settle: 3s }\nfaults: [{ at: 2..3s, link: { from: leader, to: all }, loss: 50%, for: 8s }]`,
    2,
  ).valuesOf('detection-time');
  expect(times).toHaveLength(3);
  expect(Math.min(...times)).toBeGreaterThanOrEqual(400_000);
});

it('the start-up does not include the wait for a late first request', () => {
  const { valuesOf } = run('protocol: raft\nnodes: 3\nclients: { count: 1, rate: 2/m }\nrun: { for: 90s }');
  expect(valuesOf('start-up-time')[0]! - valuesOf('first-leader-time')[0]!).toBeLessThan(100_000);
});

it('an ordinary write is no interruption beside local reads', () => {
  const { valuesOf } = run(`protocol: { use: raft, electionTimeout: 1..2s, heartbeat: 200ms, reads: lease }\nnodes: 3
options: { n1: { electionTimeout: 500..600ms } }\nregions: { us: [n1, c1], eu: [n2, n3] }\nnetwork: { latency: 1ms, between: 50ms }
clients: { count: 1, rate: 5/s, mix: { read: 4, write: 1 } }\nfaults: [{ at: 5s, crash: n3, for: 2s }]`);
  expect(valuesOf('recovery-time')).toEqual([0]);
});

it('an election that the backlog of a flood causes belongs to the flood', () => {
  const { metrics } = run(
    `protocol: { use: raft, electionTimeout: 2500..5000ms, heartbeat: 250ms, pipeline: true, maxInflight: 2, serviceTime: 2ms }
nodes: 3\nclients: { count: 2, rate: 5/s, timeout: 2s }\nrun: { for: 30s }
faults: [{ at: 10s, flood: leader, rate: 2000/s, for: 3s }]`,
    2,
  );
  expect(metrics['failover-time']).toMatchObject([{ fault: 0 }]);
  expect(metrics['failover-time']![0]!.period!.untilUs).toBeGreaterThan(14_000_000);
});

it('the recovery after a failover reaches the first answer, also if loss makes such waits common', () => {
  const { valuesOf } = run(`protocol: multi-paxos\nclients: { count: 3, rate: 10/s }\nrun: { for: 6s, settle: 1s }
network: { loss: 20% }\nfaults: [{ at: 4s, crash: leader, for: 2s }]`);
  expect(valuesOf('recovery-time')[0]).toBeGreaterThanOrEqual(valuesOf('unavailability')[0]!);
});

it('the healthy time between two failovers during a rollout is no part of a recovery', () => {
  const { valuesOf } =
    run(`protocol: { preset: consul }\nnodes: 5\nclients: { count: 3, rate: 2/s, timeout: 1s }\nrun: { for: 70s }
faults: [{ at: 20s, deploy: all, graceful: true, every: 8s, down: 4s, for: forever }, { at: 30s, isolate: leader, for: 20s }]`);
  expect(valuesOf('failover-time')).toHaveLength(2);
  expect(Math.max(...valuesOf('recovery-time'))).toBeLessThan(valuesOf('longest-outage')[0]! + 1_000_000);
});

it('an outage that two faults prolong in turn has both causes', () => {
  const { explanation } = run(`protocol: two-phase-commit\nclients: { count: 3, rate: 10/s }\nrun: { for: 10s }
faults: [{ at: 2s, crash: coordinator, for: 2s }, { at: 3500ms, crash: participant1, for: 3s }]`);
  expect(explanation?.obstacle).toMatch(/^coordinator1 was down.*Also, participant1 was down/);
});

it('an outage that outlasts a quick failover is put down to the timeout of the clients', () => {
  const { explanation } =
    run(`protocol: raft\nnodes: 3\nclients: { count: 2, rate: 20/s, timeout: 2s }\nrun: { for: 6s }
faults: [{ at: 3s, pause: leader, for: 3s }]`);
  expect(explanation?.obstacle).toMatch(/took over after \d+ ms, but .* clients.timeout, which is 2 s/);
});

it('a run without any reported suspicion does not claim that no node suspected the leader', () => {
  const { explanation } = run(`protocol: { use: primary-backup, pingInterval: 500ms, deadAfter: 5s }
run: { for: 6s }\nfaults: [{ at: 3s, pause: primary, for: 2s }]`);
  expect(explanation?.obstacle).toMatch(/was paused for 2 s, and no other node took over in that time$/);
});
