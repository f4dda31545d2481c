import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { chooseRun } from '../../../src/operations/load/failing-seed.ts';
import { artifactOf } from '../../../src/operations/store/formats/artifact.ts';
import { temporaryDirectory } from '../../cli/binary.ts';
import { load, runsOf, scenarioOf } from '../../protocols/presets/run.ts';

const SLOW_BACKUPS =
  'protocol: { use: primary-backup, pingInterval: 1s, deadAfter: 5s }\nclients: { count: 1, rate: 2/s }';
const SLOW_RAFT = 'protocol: { use: raft, electionTimeout: 1..2s }\nclients: { count: 1, rate: 2/s }';
const LATE_CRASH = `${SLOW_BACKUPS}\nfaults: [{ at: 8s, crash: primary, for: forever }]`;

describe('default phases', () => {
  it.each([
    [SLOW_BACKUPS, 10, 3],
    [`${SLOW_RAFT}\nfaults: [{ at: 4s, crash: leader }]`, 10, 3],
    [`${SLOW_RAFT}\nnemesis: default`, 10, 3],
    [`${SLOW_BACKUPS}\nrun: { for: 30s }\nfaults: [{ at: 10s, isolate: primary, for: 1s }]`, 30, 3],
    ['protocol: { use: heartbeat, period: 1s, shift: 60s }', 10, 3],
    ['protocol: raft\nfaults: [{ at: 2s, crash: n1, for: 8s }]', 10, 3],
    ['protocol: raft\nfaults: [{ at: 2s, crash: n1, for: 60s }]', 72, 3],
    ['protocol: raft\nfaults: [{ at: 10s, crash: n1 }]', 20, 3],
    ['protocol: raft\nexpect: { eventually: [{ progress: true, within: 8s, after: settle }] }', 10, 8],
    ['protocol: { use: raft, electionTimeout: 5..10s }', 10, 3],
    ['protocol: { use: raft, electionTimeout: 5..10s }\nfaults: [{ at: 2s, crash: leader }]', 60, 30],
    ['protocol: { use: raft, electionTimeout: 10..20s }', 120, 60],
    [LATE_CRASH, 30, 15],
    [`${LATE_CRASH}\nrun: { for: 9s }`, 9, 15],
  ])('grow only if the scenario does not fit: %j', (text, forS, settleS) => {
    expect(scenarioOf(text).run).toMatchObject({ forUs: forS * 1e6, settleUs: settleS * 1e6 });
    expect(load(text).warnings).toEqual([]);
  });

  it.each([
    { schemaVersion: 2, lengths: '' },
    { schemaVersion: 1, lengths: 'run: { for: 10s, settle: 3s, start: 0 }' },
  ])('are those of the release that wrote an artifact: %j', async ({ schemaVersion, lengths }) => {
    const scenario = scenarioOf(`${LATE_CRASH}\n${lengths}`);
    const source = { file: 'test.yaml', text: `scenario: test\n${LATE_CRASH}` };
    const artifact = artifactOf(scenario, source, runSeed(scenario, 1).result, false);
    const file = join(temporaryDirectory(), 'failure.json');
    writeFileSync(file, JSON.stringify({ ...artifact, schemaVersion }));
    const { subject } = await chooseRun(file, {}, 'replay');
    expect(runSeed(subject.scenario, 1).result.hash).toBe(artifact.hash);
  });
});

describe('a default deadline that lies after the end of the run', () => {
  const lostBackup = `${SLOW_BACKUPS}\nfaults: [{ at: 9s, crash: backup, for: forever }]`;

  it.each([
    ['is left out', ''],
    ['has a short settle phase', 'run: { for: 10s, settle: 3s }'],
    ['is listed by its name', 'expect: { eventually: [progress] }'],
    ['is listed without a deadline', 'expect: { eventually: [{ progress: true, after: settle }] }'],
  ])('is met in the extra time if the property %s', (_case, expectations) => {
    const { verdict, virtualTimeUs, facts = [] } = runSeed(scenarioOf(`${lostBackup}\n${expectations}`), 1).result;
    expect({ verdict, virtualTimeUs }).toEqual({ verdict: 'pass', virtualTimeUs: 13e6 });
    expect(facts.map(({ kind }) => kind)).toContain('needed-more-time');
  });

  it('is missed if the service never recovers', () => {
    const text = lostBackup.replace('deadAfter: 5s', 'deadAfter: 5s, minInSync: 3');
    expect(runSeed(scenarioOf(text), 1).result.verdict).toBe('fail');
  });
});

/** No replica can ever join, so a later fault would not help. */
const UNREACHABLE_BACKUPS = `protocol: primary-backup
network: { links: [{ from: n1, to: [n2, n3], loss: 100% }] }
clients: { count: 1, rate: 2/s }
run: { for: 6s }`;

it.each([
  [SLOW_RAFT, 'at: 500ms, crash: leader', true],
  [SLOW_RAFT, 'at: 500ms, crash: n1', true],
  [SLOW_RAFT, 'at: 0s, crash: n1', false],
  [SLOW_RAFT, 'at: 5s, crash: leader', false],
  [SLOW_BACKUPS, 'at: 1500ms, crash: primary', true],
  [SLOW_BACKUPS, 'at: 6s, crash: primary', false],
  [UNREACHABLE_BACKUPS, 'at: 3s, crash: primary', false],
])('a run says whether its fault struck before the cluster had formed: %j, %s', (text, fault, isEarly) => {
  for (const { facts = [] } of runsOf(`${text}\nfaults: [{ ${fault}, for: 2s }]`, 3))
    expect(facts.some(({ kind }) => kind === 'figure-misleads')).toBe(isEarly);
});

it('a view that its primary cannot acknowledge is no start-up', () => {
  const text = `protocol: primary-backup
bug: acknowledges-early
nodes: 3
network: { latency: 2..15ms, loss: 5% }
clients: { count: 4 }
run: { for: 1200ms, settle: 0s }
faults: [{ at: 1s, crash: primary }]`;
  for (const { facts = [] } of runsOf(text, 2)) expect(facts.map(({ kind }) => kind)).not.toContain('figure-misleads');
});
