import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import type { ProtocolDefinition } from '../../../../src/core/protocol/definition.ts';
import { loadScenarios } from '../../../../src/core/scenario/load.ts';
import { defaultRegistry } from '../../../../src/operations/default-registry.ts';
import { migrateArtifact } from '../../../../src/operations/store/migrations/artifacts.ts';
import { releaseOfRegression } from '../../../../src/operations/store/migrations/regressions.ts';
import { migrateScenario } from '../../../../src/operations/store/migrations/scenarios/steps.ts';
import { raft } from '../../../../src/protocols/consensus/raft/index.ts';
import { asStoredBy } from './as-stored.ts';

function loaded(text: string) {
  const { scenarios, problems } = loadScenarios({ file: 'a.yaml', text, registry: defaultRegistry(), isStored: true });
  expect(problems).toEqual([]);
  return scenarios[0]!;
}

const load = (release: string | undefined, fields: string) => loaded(asStoredBy(release, `scenario: a\n${fields}`));
const migrated = (text: string, protocol: ProtocolDefinition | null = null) =>
  parse(migrateScenario({ text, overrides: [] }, { release: '1.4.6', protocol }).text);

describe('a scenario of 1.x', () => {
  it('gets the new names of its properties and metrics, but not of its marks', () => {
    const { expect: checks } = migrated(`expect:
  always: [epochs-kept]
  violated: votes-kept
  known: ['places-kept: a cause']
  eventually: [keeps-offering, { taken-in-time: true, within: 1s }]
  metrics: { aftermath.p99: { atMost: 1s } }
  sometimes: [left-alone]`);
    expect(checks).toEqual({
      always: ['epoch-promise-kept'],
      violated: 'vote-retention',
      known: ['read-lease-safety: a cause'],
      eventually: ['hinted-handoff-retry', { 'prompt-delivery': true, within: '1s' }],
      metrics: { 'goodput-recovery-time.p99': { atMost: '1s' } },
      sometimes: ['left-alone'],
    });
  });

  it('gets them in its overrides too', () => {
    const overrides = [
      { path: 'expect.metrics.aftermath.atMost', value: '1s' },
      { path: 'expect.always', value: '[epochs-kept]' },
      { path: 'expect.deadline', value: '2s' },
    ];
    expect(migrateScenario({ text: '', overrides }, { release: '1.4.6', protocol: null }).overrides).toEqual([
      { path: 'expect.metrics.goodput-recovery-time.atMost', value: '1s' },
      { path: 'expect.always', value: '["epoch-promise-kept"]' },
      { path: 'expect.outageThreshold', value: '2s' },
    ]);
  });

  it("keeps the names of the user's own property and option", () => {
    const own = {
      ...raft,
      properties: [{ ...raft.properties[0]!, name: 'votes-kept' }],
      options: { patience: raft.options.heartbeat! },
    };
    const fields = { protocol: { use: './own.js', patience: '1s' }, expect: { always: ['votes-kept'] } };
    expect(migrated(JSON.stringify(fields), own)).toMatchObject(fields);
  });

  it.each([
    ['pbft', 'viewChangeTimeout'],
    ['hash-ring', 'retryTimeout'],
    ['quorum-replication', 'retryTimeout'],
  ])('gives the patience of %s to %s', (protocol, option) => {
    const scenario = load(
      '1.4.6',
      `protocol: { use: ${protocol}, patience: 321ms }\noptions: { n1: { patience: 432ms } }`,
    );
    expect([scenario.options[option], scenario.nodeOptions!.n1![option]]).toEqual([321_000, 432_000]);
  });

  it('gets the calm timing for which needsControl stood, unless it sets its own', () => {
    const { expect: checks } = migrated('expect: { needsControl: true, calmSync: 2ms }');
    expect(checks).toEqual({ calmLatency: '1..5ms', calmSync: '2ms' });
    expect(migrated('expect: { needsControl: false }').expect).toEqual({});
  });

  it("loses the frame of a runtime's exit in a known cause", () => {
    const text = "expect: { known: ['exited with 2 at runtime.exit (sys.s:1)', 'exited with 2 at main.go:7'] }";
    expect(migrated(text).expect.known).toEqual(['exited with 2', 'exited with 2 at main.go:7']);
  });
});

it.each([
  ['0.7.0', false],
  ['0.8.0', true],
  ['0.10.0', true],
])('the phases of a scenario of %s fit its timeouts: %s', (release, isFitted) => {
  const { run } = load(release, 'protocol: { use: raft, electionTimeout: 20..30s, heartbeat: 1s }');
  expect([run.forUs > 10_000_000, run.settleUs > 3_000_000]).toEqual([isFitted, isFitted]);
});

it('a late fault lengthens a run of 0.7.0', () => {
  expect(load('0.7.0', 'protocol: raft\nfaults: [{ at: 12s, crash: n1, for: 1s }]').run.forUs).toBe(23_000_000);
});

it.each([
  [{}, { quorumTimeout: null, catchUpRounds: 10, handOver: true }],
  [{ hasFittedDefaults: true }, { quorumTimeout: 1_000_000, catchUpRounds: 10, handOver: true }],
  [
    { hasFittedDefaults: true, derivesAfterOverrides: true },
    { catchUpRounds: 0, handOver: true },
  ],
  [{ hasFittedDefaults: true, derivesAfterOverrides: true, presetsStateHandOver: true }, { handOver: false }],
])('an artifact with the marks %o keeps the options of its preset', async (marks, options) => {
  const source = { file: 'a.yaml', text: 'scenario: a\nprotocol: { preset: etcd }' };
  const stored = { schemaVersion: 1, ...marks, source, changes: { overrides: [] }, violation: null };
  const artifact = await migrateArtifact(stored, 'a.json', async () => ({ protocol: null }));
  expect(loaded((artifact.source as typeof source).text).options).toMatchObject(options);
});

it.each([
  ['a.yaml', 'scenario: a-shrunk', '1.4.6'],
  ['a.yaml', '# Shrunk from a.yaml, a, seed 1.\nscenario: renamed', '1.4.6'],
  ['a.yaml', '# Found by splitbrain hunt raft, seed 3. Not shrunk.\nscenario: raft-hunt', '1.4.6'],
  ['a.original', 'scenario: a-original', '1.4.6'],
  ['a.yaml', 'scenario: a-shrunk\nsavedBy: 2.0.0', '2.0.0'],
  ['a.yaml', 'scenario: a\nextends: a-shrunk.yaml', null],
  ['a.yaml', '# Found by a customer.\nscenario: a-original', null],
])('the file %s with %j is a regression of %s', (file, text, release) => {
  expect(releaseOfRegression(text, file.endsWith('.original'))).toBe(release);
});
