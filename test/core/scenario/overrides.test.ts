import { describe, expect, test } from 'vitest';
import type { Override } from '../../../src/core/scenario/load.ts';
import { formatProblem } from '../../../src/core/scenario/text/frame.ts';
import { headings, load, MINIMAL, scenarioOf } from './fixtures.ts';

const set = (path: string, value: string): { overrides: readonly Override[] } => ({ overrides: [{ path, value }] });

describe('--set', () => {
  test('sets both existing and new fields', () => {
    expect(scenarioOf('network: { loss: 1% }', set('network.loss', '5%')).network.loss).toBe(0.05);
    expect(scenarioOf('', set('network.loss', '5%')).network.loss).toBe(0.05);
    expect(scenarioOf('', set('protocol.heartbeat', '20ms')).options.heartbeat).toBe(20_000);
    expect(scenarioOf('', set('clients.count', '1')).clients.count).toBe(1);
    expect(scenarioOf('clients: 2', set('clients.rate', '5/s')).clients).toMatchObject({ count: 2, ratePerSecond: 5 });
    expect(scenarioOf('', set('nodes', '3')).nodes).toHaveLength(3);
    expect(scenarioOf('', set('run.seeds', '7..9')).run.seeds).toEqual([{ first: 7, last: 9 }]);
  });

  test('accepts flow values and whole protocols', () => {
    expect(scenarioOf('', set('expect.always', '[log-matching]')).expect.always).toMatchObject([
      { property: 'log-matching' },
    ]);
    expect(scenarioOf('', set('protocol', 'primary-backup')).nodes.at(-1)?.name).toBe('view1');
  });

  test('matches metrics by their longest name, whether or not the file has them', () => {
    const bounded = 'expect: { metrics: { recovery-time.p99: { atMost: 900ms } } }';
    const path = 'expect.metrics.recovery-time.p99.atMost';
    expect(scenarioOf(bounded, set(path, '1s')).expect.metrics).toMatchObject([{ stat: 'p99', atMost: 1000 }]);
    expect(scenarioOf('', set(path, '1s')).expect.metrics).toMatchObject([{ stat: 'p99', atMost: 1000 }]);
    const plain = scenarioOf('expect: { metrics: { recovery-time: { atMost: 2s } } }', set(path, '1s'));
    expect(plain.expect.metrics).toMatchObject([{ stat: null }, { stat: 'p99', atMost: 1000 }]);
  });

  test('a metric may be added whole, with or without a bound', () => {
    const path = 'expect.metrics.recovery-time.p99';
    expect(scenarioOf('', set(path, '{}')).expect.metrics).toMatchObject([
      { stat: 'p99', atMost: null, atLeast: null },
    ]);
    expect(scenarioOf('', set(path, '{ atMost: 1s }')).expect.metrics).toMatchObject([{ stat: 'p99', atMost: 1000 }]);
  });

  test('removing a fault leaves the others unchanged', () => {
    const two = 'faults: [{ at: 1..3s, crash: n1 }, { at: 1..3s, crash: n2 }]';
    const both = scenarioOf(two).faults;
    expect(scenarioOf(two, set('faults.0', 'none')).faults).toEqual([
      { ...both[1], timing: { kind: 'at', at: expect.objectContaining({ min: 1_000_000, max: 3_000_000 }) } },
    ]);
    expect(scenarioOf(two, set('faults', 'none')).faults).toEqual([]);
    expect(scenarioOf('nemesis: default', set('nemesis', 'none')).nemesis).toBeNull();
  });

  test('indexes lists and can append one item', () => {
    const one = 'faults: [{ at: 2s, crash: n1 }]';
    expect(scenarioOf(one, set('faults.0.at', '3s')).faults[0]?.timing).toMatchObject({ at: { min: 3_000_000 } });
    expect(scenarioOf(one, set('faults.1', '{ at: 4s, crash: n2 }')).faults).toHaveLength(2);
    expect(scenarioOf('', set('faults.0', '{ at: 4s, crash: n2 }')).faults).toHaveLength(1);
  });

  test('the last override wins, and the scenario records it', () => {
    const overrides = [
      { path: 'network.loss', value: '5%' },
      { path: 'network.loss', value: '7%' },
    ];
    expect(scenarioOf('', { overrides })).toMatchObject({
      network: { loss: 0.07 },
      overrides: { 'network.loss': '7%' },
    });
  });

  test.each([
    ['network.loss', '5', '--set network.loss=5  5 has no unit. Expected a percentage such as 1%. Did you mean 5%?'],
    ['network.los', '5%', "--set network.los=5%  unknown field 'los' in network. Did you mean 'loss'?"],
    ['nodes.x', '5', "--set nodes.x=5  'nodes' is the scalar 5 in this file and has no fields"],
    [
      'faults.3.at',
      '5s',
      "--set faults.3.at=5s  the list 'faults' has no index '3'. Expected an index from 0 to 0, or 1 to append.",
    ],
    ['.a', '1', "--set .a=1  '.a' is not a valid path. Expected fields joined by dots, such as network.loss."],
    ['nodes', '', '--set nodes=  the value is missing. Expected a value.'],
    ['nodes', '> 2', '--set nodes=> 2  not valid YAML'],
    ['protocol', '{ heartbeat: }', '--set protocol={ heartbeat: }  the value is missing. Expected a duration'],
  ])('%s=%s is rejected', (path, value, heading) => {
    const loaded = load(`${MINIMAL}nodes: 5\nfaults: [{ at: 2s, crash: n1 }]\n`, set(path, value));
    expect(loaded.problems.map((problem) => formatProblem(problem, MINIMAL))[0]).toContain(heading);
  });
});

describe('null', () => {
  test('can turn off a field that is off by default', () => {
    const text = 'protocol: raft\nclients: { think: 10ms }\nbug: vote-not-persisted\n';
    const { scenarios, problems } = load(`scenario: off\n${text}`, {
      overrides: ['clients.think', 'bug'].map((path) => ({ path, value: 'null' })),
    });
    expect(problems).toEqual([]);
    expect(scenarios[0]).toMatchObject({ bug: null, clients: { think: null } });
  });
});

describe('--bug', () => {
  test('overrides the file', () => {
    expect(scenarioOf('', { bug: 'vote-not-persisted' })).toMatchObject({
      bug: { name: 'vote-not-persisted' },
      overrides: {},
    });
    expect(scenarioOf('bug: none').bug).toBeNull();
  });

  test('that does not exist', () => {
    const [heading] = headings(load(MINIMAL, { bug: 'vote-not-persistd' }));
    expect(heading).toContain("--bug vote-not-persistd  raft has no planted bug 'vote-not-persistd'. Did you mean");
  });
});

test('--bug skips variants that plant a different bug, unless one is selected', () => {
  const variants = 'variants:\n  correct: {}\n  one: { bug: vote-not-persisted }\n  other: { bug: no-deduplication }\n';
  const named = (more: object) =>
    load(`${MINIMAL}${variants}`, { bug: 'vote-not-persisted', ...more }).scenarios.map(({ variant }) => variant);
  expect(named({})).toEqual(['correct', 'one']);
  expect(named({ variant: 'other' })).toEqual(['other']);
});

describe('variants and matrix', () => {
  const text = `${MINIMAL}network: { loss: 1% }
variants:
  base: {}
  lossy: { network.loss: 5%, protocol.heartbeat: 20ms }
matrix: { nodes: [3, 5], network.duplicate: [0%, 1%] }
`;

  test('each runs as a separate scenario', () => {
    const { scenarios } = load(text);
    expect(scenarios.map(({ variant }) => variant)).toEqual([
      'base,nodes=3,duplicate=0%',
      'base,nodes=3,duplicate=1%',
      'base,nodes=5,duplicate=0%',
      'base,nodes=5,duplicate=1%',
      'lossy,nodes=3,duplicate=0%',
      'lossy,nodes=3,duplicate=1%',
      'lossy,nodes=5,duplicate=0%',
      'lossy,nodes=5,duplicate=1%',
    ]);
    expect(scenarios[7]).toMatchObject({ network: { loss: 0.05, duplicate: 0.01 }, options: { heartbeat: 20_000 } });
    expect(scenarios[7]?.overrides).toEqual({
      'network.loss': '5%',
      'protocol.heartbeat': '20ms',
      nodes: '5',
      'network.duplicate': '1%',
    });
  });

  test('flags apply to all of them', () => {
    const labels = (path: string, value: string, more: object = {}) => {
      return load(text, { ...set(path, value), ...more }).scenarios.map(({ variant }) => variant);
    };
    expect(labels('matrix', '{ nodes: [7] }')).toEqual(['base,nodes=7', 'lossy,nodes=7']);
    expect(labels('matrix.network.duplicate', '[2%]')).toContain('lossy,nodes=3,duplicate=2%');
    const changed = load(text, { ...set('variants.lossy.network.loss', '9%'), variant: 'lossy,nodes=3,duplicate=0%' });
    expect(changed.scenarios).toMatchObject([{ network: { loss: 0.09 } }]);
    expect(headings(load(text, set('matrix.nodsse', '[1]')))[0]).toContain("unknown field 'nodsse'");
  });

  test('each records its axes', () => {
    expect(load(text).scenarios[6]?.axes).toEqual([
      { path: 'variant', value: 'lossy' },
      { path: 'nodes', value: '5' },
      { path: 'network.duplicate', value: '0%' },
    ]);
    expect(load(MINIMAL).scenarios[0]?.axes).toEqual([]);
  });

  test('a flag takes precedence and removes its matrix axis', () => {
    const { scenarios } = load(text, set('nodes', '7'));
    expect(scenarios.map(({ variant }) => variant)).toEqual([
      'base,duplicate=0%',
      'base,duplicate=1%',
      'lossy,duplicate=0%',
      'lossy,duplicate=1%',
    ]);
    expect(scenarios.map(({ nodes }) => nodes.length)).toEqual([7, 7, 7, 7]);
    expect(scenarios[0]).toMatchObject({ flags: { nodes: '7' }, overrides: { nodes: '7', 'network.duplicate': '0%' } });
    const [lossy] = load(text, { variant: 'lossy,nodes=3,duplicate=1%', ...set('network.loss', '9%') }).scenarios;
    expect(lossy).toMatchObject({ network: { loss: 0.09 }, variant: 'lossy,nodes=3,duplicate=1%' });
  });

  test('labels use the shortest unique path suffix and the values as written', () => {
    const faults = 'faults: [{ at: 1s, crash: n1, for: 1s }, { at: 1s, crash: n2, for: 1s }]\n';
    const matrix = 'matrix: { faults.0.at: [1s], faults.1.at: [2s], nodes: [{ replica: 5,  view-service: 1 }] }\n';
    const { scenarios } = load(`${MINIMAL.replace('raft', 'primary-backup')}${faults}${matrix}`);
    expect(scenarios[0]?.variant).toBe('0.at=1s,1.at=2s,nodes={ replica: 5, view-service: 1 }');
    expect(headings(load(`${MINIMAL}matrix: { nodes: [3, 5, 3] }\n`))).toEqual([
      '3:25  3 appears twice in this row of the matrix',
    ]);
  });

  test('one can be selected by its name', () => {
    expect(load(text, { variant: 'lossy' }).scenarios).toHaveLength(4);
    expect(load(text, { variant: 'lossy,nodes=3,duplicate=1%' }).scenarios).toHaveLength(1);
    expect(load(text, { variant: 'lossy,network.duplicate=1%' }).scenarios).toHaveLength(2);
    expect(headings(load(text, { variant: 'losy' }))[0]).toContain("--variant losy  unknown variant 'losy'");
    expect(headings(load(MINIMAL, { variant: 'x' }))).toEqual([
      expect.stringMatching(/^--variant x {2}\S+\.yaml has no variants$/),
    ]);
  });

  test('several can be selected by parts of their names', () => {
    const variants = (variant: string, more = {}) =>
      load(text, { variant, ...more }).scenarios.map((one) => one.variant);
    expect(variants('nodes=3')).toEqual([
      'base,nodes=3,duplicate=0%',
      'base,nodes=3,duplicate=1%',
      'lossy,nodes=3,duplicate=0%',
      'lossy,nodes=3,duplicate=1%',
    ]);
    expect(variants('lossy,duplicate=1%')).toEqual(['lossy,nodes=3,duplicate=1%', 'lossy,nodes=5,duplicate=1%']);
    expect(variants('lossy', set('nodes', '7'))).toEqual(['lossy,duplicate=0%', 'lossy,duplicate=1%']);
  });

  test('a flag also determines nested paths and the expansion of a shorthand', () => {
    const of = (path: string, values: string) => `${MINIMAL}matrix: { ${path}: [${values}] }\n`;
    expect(load(of('network.loss', '1%, 2%'), set('network', '{ loss: 3% }')).scenarios).toHaveLength(1);
    expect(load(of('clients.count', '1, 2'), set('clients', '3')).scenarios).toHaveLength(1);
    expect(load(of('protocol', 'raft, heartbeat'), set('protocol.use', 'raft')).scenarios).toHaveLength(1);
    expect(load(of('bug', 'none, vote-not-persisted'), { bug: 'vote-not-persisted' }).scenarios).toHaveLength(1);
    expect(load(of('network.loss', '1%, 2%'), set('network.latency', '1ms')).scenarios).toHaveLength(2);
  });

  test('an oversized matrix is rejected', () => {
    const many = Array.from({ length: 40 }, (_, index) => index + 1).join(', ');
    const huge = `${MINIMAL}matrix: { nodes: [${many}], clients.count: [${many}], network.loss: [${many}] }\n`;
    expect(headings(load(huge))[0]).toContain('the matrix is too large');
    const entries = Array.from({ length: 3000 }, () => '{ at: 1s, crash: n1 }').join(', ');
    const large = `${MINIMAL}matrix: { nodes: [${many}], network.loss: [1%, 2%] }\nfaults: [${entries}]\n`;
    expect(headings(load(large)).join('\n')).toMatch(
      /this file expands to 80 scenarios. Expected at most \d+ for a file/,
    );
  });

  test('an error in a variant is reported once, at its position', () => {
    const wrong = `${MINIMAL}variants: { a: { network.loss: 5 }, b: { netwrk.loss: 5% } }\n`;
    expect(headings(load(wrong))).toEqual([
      '3:32  5 has no unit. Expected a percentage such as 1%. Did you mean 5%?',
      "3:42  unknown field 'netwrk'. Did you mean 'network'?",
    ]);
  });
});

describe('a setting that a later setting replaces', () => {
  test.each([
    ['matrix: { network.loss: [0%, 50%], network: [{ loss: 1% }] }', 'network.loss', 'network'],
    ['variants: { big: { nodes: 7 } }\nmatrix: { nodes: [3, 5] }', 'nodes', 'nodes'],
    ['variants: { a: { protocol.heartbeat: 20ms, protocol: heartbeat } }', 'protocol.heartbeat', 'protocol'],
    ['variants: { a: { clients: 2 } }\nmatrix: { clients.count: [1, 3] }', 'clients', 'clients.count'],
  ])('is refused: %s', (text, earlier, later) => {
    expect(load(`${MINIMAL}\n${text}`).problems.map(({ message }) => message)).toEqual([
      `'${earlier}' has no effect, because a later setting of '${later}' replaces it`,
    ]);
  });

  test.each([
    'matrix: { network: [{ latency: 1ms }], network.loss: [0%, 50%] }',
    'variants: { a: { clients: { count: 2, rate: 5/s } } }\nmatrix: { clients.count: [1, 3] }',
    'variants: { a: { expect.metrics.recovery-time.p99: {}, expect.metrics.recovery-time: {} } }',
  ])('is not confused with a refinement or a sibling: %s', (text) => {
    expect(load(`${MINIMAL}\n${text}`).problems).toEqual([]);
  });

  test('is accepted in a stored run', () => {
    const text = 'variants: { big: { nodes: 7 } }\nmatrix: { nodes: [3] }';
    expect(scenarioOf(text, { isStored: true }).nodes).toHaveLength(3);
  });

  test('is accepted if the later setting is --set', () => {
    const text = `${MINIMAL}\nvariants: { big: { nodes: 7 } }\nmatrix: { nodes: [3, 5] }`;
    expect(load(text, set('nodes', '3')).scenarios.map(({ nodes }) => nodes.length)).toEqual([3]);
  });
});
