import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../../src/core/runner/run.ts';
import { raft } from '../../../../src/protocols/consensus/raft/index.ts';
import { Raft } from '../../../../src/protocols/consensus/raft/raft.ts';
import { recorded, scenariosOf } from '../../../core/runner/scenario-of.ts';

/** The transfer takes 100 MB ÷ 100 MB/s = 1 s, and the installation another second. */
const SNAPSHOT_SECONDS = 2;
const TRAILING_ENTRIES = 40;
/** Writes per second, by the condition in hashicorp/consul pull 6186. */
const THRESHOLD = TRAILING_ENTRIES / SNAPSHOT_SECONDS;

class IgnoresSnapshots extends Raft {
  override onInstallSnapshot() {}
}

function scenarioAt(rate: number, { loss = '0%', more = '', eventually = '' } = {}) {
  const [scenario] = scenariosOf(`scenario: large-snapshots
protocol:
  { use: raft, snapshotEvery: 2, trailingEntries: ${TRAILING_ENTRIES}, snapshotSize: 100MB, snapshotChunk: 4000000, snapshotInstall: 1s }
nodes: 3
options: { n3: { priority: 0, ${more} } }
clients: { count: 1, rate: ${rate}/s, mix: { write: 1 } }
network: { latency: 200us..500us, bandwidth: 100MB/s, loss: ${loss} }
run: { for: 5s, settle: 7s }
faults: [{ at: 500ms, crash: n3, for: 4s }]
expect: { eventually: [${eventually}] }`);
  return scenario!;
}

function resultAt(...settings: Parameters<typeof scenarioAt>) {
  const { result, trace } = recorded(scenarioAt(...settings));
  const marks = trace.filter(({ kind }) => kind === 'mark').map(({ name }) => name);
  expect(result.violations).toEqual([]);
  return { marks, catchUpSeconds: (result.metrics['catch-up-time']![0]!.value ?? Number.NaN) / 1e6 };
}

it('below the threshold, a follower catches up after one transfer and one installation', () => {
  const { marks, catchUpSeconds } = resultAt(0.8 * THRESHOLD);
  expect(marks).not.toContain('snapshot-outdated');
  expect(catchUpSeconds).toBeGreaterThan(SNAPSHOT_SECONDS);
  expect(catchUpSeconds).toBeLessThan(1.15 * SNAPSHOT_SECONDS);
});

it('above the threshold, every snapshot is out of date when it has been installed', () => {
  const outcomes = resultAt(1.2 * THRESHOLD).marks.filter((name) =>
    /^snapshot-(installed|outdated)$/.test(String(name)),
  );
  const oneRound = ['snapshot-installed', 'snapshot-outdated'];
  expect(outcomes).toEqual([...oneRound, ...oneRound, ...oneRound]);
});

it('a follower that only ever receives snapshots has neither converged nor caught up', () => {
  const eventually = '{ converged: true, within: 6s }';
  expect(runSeed(scenarioAt(0.8 * THRESHOLD, { eventually }), 1).result.violations).toEqual([]);
  expect(runSeed(scenarioAt(1.2 * THRESHOLD, { eventually }), 1).result.violations).toMatchObject([
    { property: 'converged', message: expect.stringContaining('n3 did not catch up') },
  ]);
  expect(resultAt(1.2 * THRESHOLD).catchUpSeconds).toBeNaN();
});

it('a lost chunk is sent again', () => {
  expect(resultAt(0.8 * THRESHOLD, { loss: '5%' }).marks).toContain('snapshot-installed');
});

it("a witness's snapshot has no size and no installation time", () => {
  const { marks, catchUpSeconds } = resultAt(THRESHOLD, { more: 'witness: true' });
  expect(marks).toContain('snapshot-installed');
  expect(catchUpSeconds).toBeLessThan(0.2);
});

it('a follower finishes an installation after its leader has crashed', () => {
  const [scenario] = scenariosOf(`scenario: orphaned-installation
protocol: { use: raft, snapshotEvery: 10, trailingEntries: 10, snapshotInstall: 1s }
nodes: 3
clients: { count: 1, rate: 50/s, mix: { write: 1 } }
run: { for: 4s, settle: 3s }
faults: [{ at: 500ms, crash: follower, for: 2s }, { at: 3s, crash: leader, for: forever }]
expect: { eventually: [{ progress: true, within: 3s, after: settle }] }`);
  const { result, trace } = recorded(scenario!);
  const leaderCrash = trace.findLastIndex(({ kind }) => kind === 'crash');
  const firstInstallation = trace.findIndex(({ name }) => name === 'snapshot-installed');
  expect(firstInstallation).toBeGreaterThan(leaderCrash);
  expect(result.verdict).toBe('pass');
});

it.each([
  ['the default deadline allows for it', '', 'pass'],
  ['a shorter deadline is missed', 'expect: { eventually: [{ progress: true, within: 2s, after: settle }] }', 'fail'],
])('if the majority needs a follower that is installing a snapshot, %s', (_, expectation, verdict) => {
  const [scenario] = scenariosOf(`scenario: install
protocol: { use: raft, snapshotEvery: 10, trailingEntries: 10, snapshotInstall: 30s }
nodes: 3
clients: { count: 1, rate: 50/s, mix: { write: 1 } }
run: { for: 4s }
faults: [{ at: 500ms, crash: follower, for: 2s }, { at: 3s, crash: leader, for: forever }]
${expectation}`);
  expect(runSeed(scenario!, 1).result.verdict).toBe(verdict);
});

describe('if the majority needs a follower that is receiving a snapshot', () => {
  function verdictOf(network: string, node: typeof Raft, furtherFault = '') {
    const text = `scenario: transfer
protocol: { use: ./test.js, snapshotEvery: 10, trailingEntries: 10, snapshotSize: 20MB, snapshotChunk: 100000 }
nodes: 3
clients: { count: 1, rate: 50/s, mix: { write: 1 } }
network: ${network}
run: { for: 4s }
faults: [{ at: 500ms, crash: follower, for: 2s }, { at: 3s, crash: leader, for: forever }, ${furtherFault}]`;
    const [scenario] = scenariosOf(text, { ...raft, node });
    return runSeed(scenario!, 1).result.verdict;
  }

  it.each(['{ bandwidth: 2MB/s }', '{ latency: 20ms }'])(
    'the default deadline allows for a network of %s',
    (network) => {
      expect(verdictOf(network, Raft)).toBe('pass');
    },
  );

  it.each(['rate: 2MB/s', 'delay: 20ms'])('the default deadline allows for a permanent fault with %s', (trouble) => {
    expect(verdictOf('{}', Raft, `{ at: 0s, link: { from: all, to: all }, ${trouble}, for: forever }`)).toBe('pass');
  });

  it('a follower that ignores the snapshot misses the default deadline', () => {
    expect(verdictOf('{ bandwidth: 2MB/s }', IgnoresSnapshots)).toBe('fail');
  });
});

it('the time to install a snapshot does not lengthen the phases', () => {
  const [quick, slow] = scenariosOf(`scenario: phases
protocol: { preset: consul, snapshotEvery: 10 }
matrix: { protocol.snapshotInstall: [1ms, 10m] }`);
  expect(slow!.run).toEqual(quick!.run);
});

it('late replies after a slow transfer do not make a client wait for a dead server until the deadline', () => {
  const [scenario] = scenariosOf(`scenario: late-replies
protocol: { use: raft, snapshotEvery: 20, snapshotSize: 2MB, snapshotChunk: 20000 }
nodes: 3
clients: { count: 2, rate: 10/s }
run: { for: 5s }
faults:
  - { at: 1s, crash: n3, for: 3s }
  - { at: 4s, crash: n2, for: forever }
  - { at: 0.5s, link: { from: all, to: n3 }, delay: 30ms, for: forever }
  - { at: 0.6s, link: { from: all, to: n3 }, rate: 500KB/s, for: forever }`);
  expect(runSeed(scenario!, 17).result.verdict).toBe('pass');
});

it('the time to install a snapshot does not lengthen a deadline if no server takes one', () => {
  const [quick, slow] = scenariosOf(
    'scenario: unused\nprotocol: raft\nmatrix: { protocol.snapshotInstall: [1ms, 10m] }',
  );
  expect(slow!.expect.eventually).toEqual(quick!.expect.eventually);
});

describe('if one server installs snapshots slowly, and only the others take them', () => {
  function verdictOf(node: typeof Raft) {
    const text = `scenario: separate
protocol: { use: ./test.js }
nodes: 3
options: { n1: { snapshotInstall: 3s }, n2: { snapshotEvery: 20 }, n3: { snapshotEvery: 20 } }
run: { for: 4s }
faults: [{ at: 1s, crash: n1, for: 2900ms }, { at: 3950ms, crash: n2, for: forever }]`;
    return runSeed(scenariosOf(text, { ...raft, node })[0]!, 2).result.verdict;
  }

  it('the default deadline allows for the installation', () => {
    expect(verdictOf(Raft)).toBe('pass');
  });

  it('a follower that ignores the snapshot still fails', () => {
    expect(verdictOf(IgnoresSnapshots)).toBe('fail');
  });
});
