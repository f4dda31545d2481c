import { describe, expect, it } from 'vitest';
import { defaultRegistry } from '../../../../src/api/index.ts';
import { loadScenarios } from '../../../../src/core/scenario/load.ts';
import { documentOf } from '../../../../src/core/scenario/text/document.ts';
import { parseOverride } from '../../../../src/operations/load/parse-override.ts';
import { embeddedFiles } from '../../../../src/operations/store/migrations/scenarios/embedded-files.ts';
import { replacedSections } from '../../../../src/operations/store/migrations/scenarios/replaced-sections.ts';
import type { StoredScenario } from '../../../../src/operations/store/migrations/scenarios/step.ts';

const ORIGIN = { release: '1.4.6', protocol: null };
const RAFT = 'scenario: a\nprotocol: raft\n';
const LOSSY = `${RAFT}network: { latency: 5ms, loss: 20% }\n`;

const extending = (own: string, base: string) =>
  `scenario: a\nextends: base.yaml\n${own}\n--- # splitbrain: extended file base.yaml\nprotocol: raft\n${base}`;

function migrated(text: string, set: readonly string[] = [], variant: string | null = null): StoredScenario {
  return replacedSections.apply(
    embeddedFiles.apply({ text, overrides: set.map(parseOverride), variant }, ORIGIN),
    ORIGIN,
  );
}

/** Returns one top-level field of each selected variant, by label. */
function fieldOf(field: string, scenario: StoredScenario) {
  const input = { ...scenario, file: 'a.yaml', registry: defaultRegistry() };
  const { scenarios, problems } = loadScenarios(input);
  expect(problems).toEqual([]);
  return Object.fromEntries(scenarios.map(({ variant }) => [variant ?? '', documentOf({ ...input, variant })![field]]));
}

describe('a scenario of 1.x', () => {
  it('keeps its text if both rules agree', () => {
    const text = `${LOSSY}variants: { far: { network.latency: 20ms } } # A comment`;
    expect(migrated(text, ['nodes=3'])).toEqual({ text, overrides: [{ path: 'nodes', value: '3' }], variant: null });
  });

  it('keeps its text if it is invalid', () => {
    const text = `${LOSSY}variants: { far: { network: { latency: 20ms } }, broken: 5 }`;
    expect(migrated(text).text).toBe(text);
  });

  it('loses the rest of a section only in the variant that replaced it', () => {
    expect(fieldOf('network', migrated(`${LOSSY}variants: { near: {}, far: { network: { latency: 20ms } } }`))).toEqual(
      {
        near: { latency: '5ms', loss: '20%' },
        far: { latency: '20ms' },
      },
    );
  });

  it("loses the protocol's options only in the cell that named it again", () => {
    const text = 'scenario: a\nprotocol: { use: raft, preVote: false }\nvariants: { a: {}, b: { protocol: raft } }';
    expect(fieldOf('protocol', migrated(text))).toEqual({ a: { use: 'raft', preVote: false }, b: { use: 'raft' } });
  });

  it('keeps the labels of the variants that were selected', () => {
    const text = `${RAFT}clients: { workload: bank }\nmatrix: { clients: [1, 2], nodes: [3, 5] }`;
    expect(fieldOf('clients', migrated(text, [], 'nodes=5'))).toEqual({
      'clients=1,nodes=5': { count: 1 },
      'clients=2,nodes=5': { count: 2 },
    });
  });

  it('keeps its flags, unless they would bring a replaced field back', () => {
    const once = migrated(LOSSY, ['network={ latency: 1ms }']);
    const twice = migrated(LOSSY, ['network.duplicate=1%', 'network={ latency: 1ms }']);
    for (const each of [once, twice]) expect(fieldOf('network', each)).toEqual({ '': { latency: '1ms' } });
    expect([once.overrides.length, twice.overrides.length]).toEqual([1, 0]);
  });

  it.each([
    ['nodes', 'nodes: 7', 'matrix: { nodes: [3] }', { 'nodes=3': 3 }],
    ['regions', 'regions: { b: [n2] }', 'regions: { a: [n1] }', { '': { a: ['n1'], b: ['n2'] } }],
    ['network', 'network: { loss: null }', 'network: { loss: 1% }', { '': { loss: '1%' } }],
    ['network', 'network: {}', 'network: { loss: 1% }', { '': { loss: '1%' } }],
    [
      'options',
      'options: { n1: { preVote: true } }',
      'options: { n1: { priority: 2 } }',
      { '': { n1: { preVote: true } } },
    ],
  ])('keeps the %s that it had with %s and the base %s', (field, own, base, expected) => {
    expect(fieldOf(field, migrated(extending(own, base)))).toEqual(expected);
  });

  it('keeps the configuration file of a flag, which followed the last base', () => {
    const config = { path: './etcd.yml', values: { 'heartbeat-interval': 20 }, isOfFlag: true };
    const own = 'scenario: a\nextends: shared/base.yaml\n--- # splitbrain: extended file shared/base.yaml\n';
    const text = `${own}protocol: { preset: etcd }\n# splitbrain: configuration file ${JSON.stringify(config)}\n`;
    expect(fieldOf('protocol', migrated(text, ['protocol.config=./etcd.yml']))).toEqual({
      '': { preset: 'etcd', config: config.values },
    });
  });
});
