import { describe, expect, it, vi } from 'vitest';
import { scenarioSchema } from '../../../scripts/reference/json-schema.ts';
import { scenarioReference } from '../../../scripts/reference/reference.ts';
import { catalogue } from '../../../src/cli/commands/explain/catalogue.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { faultInWords } from '../../../src/report/faults-in-words.ts';
import { recorded, scenarioOf } from '../runner/scenario-of.ts';

/** Adding a fault takes only a definition and a line in the registry. */
vi.mock(import('../../../src/core/faults/registry.ts'), async (original) => {
  const { faults } = await original();
  const { defineFault } = await import('../../../src/core/faults/definition.ts');
  const suspend = defineFault({
    verb: 'suspend',
    noun: 'suspension',
    about: 'A virtual machine is suspended: its processes stand still, and its clock is behind afterwards.',
    example: '{ at: 2s, suspend: leader, behind: 300ms, for: 1s }',
    subject: 'target',
    modifiers: { behind: { kind: 'duration', about: 'what the wall clock lacks afterwards', default: null } },
    momentary: false,
    disables: true,
    noWorseThan: () => 'pause',
    start(simulation, { nodes }) {
      for (const node of nodes) simulation.pause(node);
    },
    end(simulation, { nodes, entry }) {
      for (const node of nodes) {
        simulation.hardware.jumpClock(node, -(entry.modifiers.behind ?? 0));
        simulation.resume(node);
      }
    },
  });
  return { faults: [...faults, suspend] };
});

const BASE = 'nodes: 5\nclients: { count: 2, rate: 20/s }\nrun: { for: 5s, settle: 3s }\n';

describe('a new fault', () => {
  it('is run and checked like the built-in faults', () => {
    const faults = 'faults: [{ at: 2s, suspend: leader, behind: 300ms, for: 1s }]\n';
    const scenario = scenarioOf(`${BASE}${faults}expect: { sometimes: [clock-jumped] }`);
    expect(faultInWords(scenario.faults[0]!)).toBe('suspension of the leader');
    const { result, trace } = recorded(scenario);
    expect(result.verdict).toBe('pass');
    const [hit] = result.faults;
    expect(hit).toMatchObject({ verb: 'suspend', startUs: 2_000_000, endUs: 3_000_000 });
    expect(trace.filter(({ kind }) => kind === 'pause' || kind === 'resume')).toMatchObject([
      { kind: 'pause', node: hit!.nodes[0], timeUs: 2_000_000 },
      { kind: 'resume', node: hit!.nodes[0], timeUs: 3_000_000 },
    ]);
    expect(result.metrics['recovery-time.leader']).toHaveLength(1);
    expect(result.marks).toContain('clock-jumped');
  });

  it('fires at random and respects keep: majority', () => {
    const nemesis = (keep: string) =>
      recorded(scenarioOf(`${BASE}nemesis: [{ suspend: any, every: 200ms, for: 1s${keep} }]`));
    const mostAtOnce = ({ trace }: ReturnType<typeof recorded>) => {
      const paused = new Set<string | null>();
      return Math.max(
        ...trace.map(({ kind, node }) => {
          if (kind === 'pause') paused.add(node);
          if (kind === 'resume') paused.delete(node);
          return paused.size;
        }),
      );
    };
    expect(mostAtOnce(nemesis(', keep: majority'))).toBe(2);
    expect(mostAtOnce(nemesis(''))).toBeGreaterThan(2);
  });

  it('exempts permanently failed nodes from liveness checks', () => {
    const { result } = recorded(scenarioOf(`${BASE}faults: [{ at: 2s, suspend: [n1, n2], for: forever }]`));
    expect(result.verdict).toBe('pass');
  });

  it('appears in the reference, the schema and explain', () => {
    expect(scenarioReference(defaultRegistry())).toContain('### `suspend`\n\nA virtual machine is suspended');
    expect(JSON.stringify(scenarioSchema(defaultRegistry()))).toContain('"title":"suspend"');
    expect(catalogue().find(({ name }) => name === 'suspend')).toMatchObject({ kind: 'faults' });
  });
});
