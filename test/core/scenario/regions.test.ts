import { describe, expect, it } from 'vitest';
import { recorded, scenarioOf } from '../runner/scenario-of.ts';
import { problemsOf } from './fixtures.ts';

const REGIONS = 'regions: { east: [n1, n2, c1], west: [n3, n4, n5, c2] }\n';
const WORLD = `nodes: 5\nclients: { count: 2, rate: 20/s }\n${REGIONS}run: { for: 3s, settle: 1s }\n`;

const home = (name: unknown) => (['n1', 'n2', 'c1'].includes(String(name)) ? 'east' : 'west');

/** Returns the distinct latencies of messages from one region to another, in milliseconds. */
function latencies(network: string, from: string, to: string): readonly number[] {
  const { trace } = recorded(scenarioOf(`${WORLD}network: ${network}`));
  const sent = new Map(trace.filter(({ kind }) => kind === 'send').map((row) => [row.id, row]));
  const times = trace
    .filter((row) => row.kind === 'deliver' && home(row.from) === from && home(row.node) === to)
    .map((row) => (row.timeUs - sent.get(row.id)!.timeUs) / 1000);
  return [...new Set(times)];
}

describe('regions', () => {
  it('use the default latency internally and the given latency between them', () => {
    const network = '{ latency: 1ms, between: 40ms }';
    expect(latencies(network, 'west', 'west')).toEqual([1]);
    expect(latencies(network, 'east', 'west')).toEqual([40]);
  });

  it('have a symmetric latency per pair unless both directions are given, and link rules take precedence', () => {
    expect(latencies('{ between: { east: { west: 40ms } } }', 'west', 'east')).toEqual([40]);
    const uneven = '{ between: { east: { west: 40ms }, west: { east: 20ms } } }';
    expect(latencies(uneven, 'west', 'east')).toEqual([20]);
    const ruled = '{ between: 40ms, links: [{ from: west, to: east, latency: 7ms }] }';
    expect(latencies(ruled, 'west', 'east')).toEqual([7]);
    expect(latencies(ruled, 'east', 'west')).toEqual([40]);
    expect(latencies('{ between: 40ms, links: [{ from: west, loss: 0% }] }', 'west', 'east')).toEqual([40]);
  });

  function hit(entry: string) {
    const { trace } = recorded(scenarioOf(`${WORLD}faults: [{ at: 1s, ${entry} }]\nexpect: { always: all }`));
    const row = trace.find(({ kind, phase }) => kind === 'fault' && phase === 'start')!;
    return { nodes: row.nodes as readonly string[], cut: (row.cut as readonly (readonly string[])[]) ?? [] };
  }

  it('are partitioned as a whole, with their clients', () => {
    const { cut } = hit('isolate: east, for: 1s');
    const [east, west] = [
      ['n1', 'n2', 'c1'],
      ['n3', 'n4', 'n5', 'c2'],
    ];
    expect(cut).toHaveLength(2 * east.length * west.length);
    expect(cut.filter(([from, to]) => east.includes(from!) === east.includes(to!))).toEqual([]);
    expect(new Set(hit('partition: [[east], [west]], for: 1s').cut.map(String))).toEqual(new Set(cut.map(String)));
  });

  it('resolve to their nodes in node faults and selectors', () => {
    expect(hit('crash: east, for: 1s').nodes).toEqual(['n1', 'n2']);
    expect(hit('crash: { all: west }, for: 1s').nodes).toEqual(['n3', 'n4', 'n5']);
    expect(['n1', 'n2']).toContain(hit('crash: { any: 1, of: east }, for: 1s').nodes[0]);
  });

  it('do not change a run unless they are used', () => {
    const hash = (regions: string) => recorded(scenarioOf(`clients: 2\n${regions}run: { for: 1s }`)).result.hash;
    expect(hash(REGIONS)).toBe(hash(''));
  });

  it.each([
    ['regions: { east: [n1, n9] }', "3:23  unknown node 'n9'. Expected one of n1, n2, n3, n4, n5, c1, c2, c3."],
    ['regions: { east: [n1], west: [n1] }', "3:31  'n1' is already in region east. Expected one region per node."],
    [
      'regions: { leader: [n1] }',
      "3:12  'leader' is already in use as a fault target. Expected a different region name, such as east.",
    ],
    ['regions: { east: [] }', '3:18  region east is empty. Expected a list such as [n1, n2, c1].'],
    [
      'network: { between: 40ms }',
      "3:21  'between' requires at least two regions. Expected a 'regions' field such as 'regions: { east: [n1, n2], west: [n3] }'.",
    ],
    [
      'regions: { a: n1, b: n2, c: n3 }\nnetwork: { between: { a: { b: 40ms, c: 40ms } } }',
      "4:21  the latency between b and c is missing. Expected a latency for each pair of regions, as in 'b: { c: 40ms }'.",
    ],
    [
      'regions: { a: n1, b: n2 }\nnetwork: { between: { a: { bb: 40ms } } }',
      "4:28  unknown region 'bb'. Expected one of a, b.",
    ],
    [
      'regions: { east: [n1] }\nfaults: [{ at: 1s, crash: eats }]',
      "4:27  unknown node or role 'eats'. Did you mean 'east'?",
    ],
  ])('%s is rejected', (text, problem) => {
    expect(problemsOf(text)).toContain(problem);
  });

  it('may contain a node that is added later', () => {
    const text = 'regions: { east: [n1, n6] }\nfaults: [{ at: 1s, reconfigure: { add: n6 } }]\nexpect: { always: all }';
    expect(problemsOf(text)).toEqual([]);
  });
});
