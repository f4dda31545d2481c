import { describe, expect, it } from 'vitest';
import { migrateScenario } from '../../../../src/operations/store/migrations/scenarios/steps.ts';
import { scenariosOf } from '../../../core/runner/scenario-of.ts';
import { asStoredBy } from './as-stored.ts';

const stored = (lines: string, protocol = 'raft') =>
  asStoredBy('1.4.6', `scenario: a\nprotocol: ${protocol}\n${lines}`);

describe('a scenario of 1.x', () => {
  it('rolls back the deployments of its nemesis and its variants', () => {
    const text = stored('nemesis: [{ deploy: n1, every: 1s }]\nvariants: { a: { faults: [{ at: 1s, deploy: n2 }] } }');
    const { faults, nemesis } = scenariosOf(text)[0]!;
    expect([faults[0]!.lasts, nemesis!.entries[0]!.lasts]).toEqual([null, null]);
  });

  it('keeps the label of a matrix cell whose value is rewritten', () => {
    const lines = 'faults: [{ at: 1s, block: { from: n1, to: n2 } }]\nmatrix: { faults.0.block.to: [n2, all] }';
    const scenarios = scenariosOf(stored(lines, 'primary-backup'));
    expect(scenarios.map(({ variant }) => variant)).toEqual(['to=n2', 'to=all']);
    expect(scenarios[1]!.faults[0]!.subject).toMatchObject({ to: { among: { without: ['view1'] } } });
  });

  it('keeps its timeout if a flag has slowed the network', () => {
    const overrides = [{ path: 'network.latency', value: '50ms' }];
    const { text } = migrateScenario(
      { text: 'scenario: a\nprotocol: raft\nclients: 2', overrides },
      { release: '1.4.6', protocol: null },
    );
    expect(text).toContain('timeout: 100ms');
  });

  it.each([
    ['raft', '5ms'],
    ['{ system: etcd }', '50ms'],
    ['{ main: ./app.js }', '50ms'],
  ])('gets no timeout with the protocol %s and a latency of %s', (protocol, latency) => {
    expect(stored(`network: { latency: ${latency} }`, protocol)).not.toContain('timeout');
  });
});

it.each(['etcd', 'consul', 'zookeeper', 'patroni'])(
  'a scenario of 1.x with the preset %s and a fault loads',
  (preset) => {
    expect(scenariosOf(stored('faults: [{ at: 1s, crash: any, for: 1s }]', `{ preset: ${preset} }`))).toHaveLength(1);
  },
);
