import { describe, expect, it } from 'vitest';
import { loadScenarios } from '../../../../src/core/scenario/load.ts';
import { defaultRegistry } from '../../../../src/operations/default-registry.ts';
import { migrateArtifact } from '../../../../src/operations/store/migrations/artifacts.ts';
import type { StoredScenario } from '../../../../src/operations/store/migrations/scenarios/step.ts';
import { migrateScenario } from '../../../../src/operations/store/migrations/scenarios/steps.ts';
import { raft } from '../../../../src/protocols/consensus/raft/index.ts';

const HEAD = 'scenario: a\nprotocol: raft\n';

function loaded(stored: StoredScenario) {
  const migrated = migrateScenario(stored, { release: '2.0.0', protocol: null });
  const input = { file: 'a.yaml', ...migrated, registry: defaultRegistry(), isStored: true } as const;
  const { scenarios, problems } = loadScenarios(input);
  expect(problems).toEqual([]);
  return scenarios;
}

describe('a scenario that 2.0.0 has stored with a field that restored a bug', () => {
  it('keeps the other fields of the section', () => {
    const text = `${HEAD}disk: { interruptSyncs: false, size: 1KB }\nnetwork:\n  countCollections: false\n  bandwidth: 1KB/s`;
    expect(loaded({ text, overrides: [] })).toMatchObject([{ disk: { size: 1000 }, network: { bandwidth: 1000 } }]);
  });

  it.each([
    'disk: { interruptSyncs: false }',
    'disk:\n  interruptSyncs: false',
    'variants:\n  a:\n    disk: { interruptSyncs: false }\n  b:\n    disk.interruptSyncs: true',
    'matrix: { disk: [{ interruptSyncs: false }, { interruptSyncs: true }] }',
  ])('keeps the section that it inherits, with %j', (lines) => {
    const files = { bases: [{ path: 'base.yaml', text: `${HEAD}disk: { writeback: false }` }], configs: [] };
    const scenarios = loaded({ text: `scenario: b\nextends: base.yaml\n${lines}`, files, overrides: [] });
    expect(new Set(scenarios.map(({ disk }) => disk.writeback))).toEqual(new Set([false]));
  });

  it('loads if the file that it extends has no other field', () => {
    const files = { bases: [{ path: 'base.yaml', text: 'disk: { interruptSyncs: false }\n' }], configs: [] };
    expect(loaded({ text: `${HEAD}extends: base.yaml`, files, overrides: [] })).toHaveLength(1);
  });

  it('keeps the variants of its matrix', () => {
    const scenarios = loaded({ text: `${HEAD}matrix: { disk.interruptSyncs: [true, false] }`, overrides: [] });
    expect(scenarios.map(({ variant }) => variant)).toEqual(['interruptSyncs=true', 'interruptSyncs=false']);
  });

  it('loses the field in the text and the flags of an artifact', async () => {
    const artifact = {
      schemaVersion: 2,
      tool: { version: '2.0.0' },
      source: { file: 'a.yaml', text: `${HEAD}disk: { interruptSyncs: false }` },
      changes: { overrides: [{ path: 'network.countCollections', value: 'false' }], variant: null, bug: null },
    };
    expect(await migrateArtifact(artifact, 'a.json', async () => ({ protocol: null }))).toMatchObject({
      source: { file: 'a.yaml', text: HEAD },
      changes: { overrides: [] },
    });
  });
});

it('a scenario of 1.x has such a field only in the form that a report of 2.0.0 has hashed', () => {
  const stored = { text: 'scenario: a\nprotocol: ./test.js\nnetwork: { bandwidth: 1KB/s }', overrides: [] };
  const origin = { release: '1.4.6', protocol: raft };
  expect(migrateScenario(stored, origin, '2.0.0').text).toContain('countCollections: false');
  expect(migrateScenario(stored, origin).text).not.toContain('countCollections');
});
