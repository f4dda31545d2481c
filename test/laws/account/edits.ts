// Single edits of a scenario. They come from the table of fields, the protocol's options and the faults.
import type { Shape, Shapes } from '../../../src/core/scenario/fields/shape.ts';
import { SCENARIO_FIELDS } from '../../../src/core/scenario/fields/table.ts';
import type { Scenario } from '../../../src/core/scenario/scenario.ts';
import { FAULTS } from '../grid/samples.ts';

export interface Edit {
  readonly path: string;
  readonly value: unknown;
}

type Values = Readonly<Record<string, readonly unknown[]>>;

/** The values for each kind of field: its extremes, because those turn something off. */
const VALUES: Values = {
  duration: ['0s', '1ms', '3s'],
  durations: ['0s', '300ms'],
  rate: ['0.01/s'],
  share: ['0%', '1%', '100%'],
  drift: ['20%'],
  drifts: ['20%'],
  factor: ['1x', '4x'],
  size: ['1KB'],
  bandwidth: ['1KB/s'],
  count: [0, 1, 2],
  number: [0, 1],
  flag: [true, false],
  text: ['text'],
  list: [[{ from: 'any', to: 'any', loss: '1%' }]],
};

/** The fields that name, select or multiply scenarios, and those that only other commands read. */
const NOT_EDITED = [
  'scenario',
  'extends',
  'directory',
  'tags',
  'skip',
  'variants',
  'matrix',
  'drills',
  'find',
  'explore',
];

function specialValues({ protocol, nodes, expect }: Scenario): Values {
  const safety = expect.always.map(({ property }) => property);
  const liveness = [...expect.eventually, ...(expect.implied ?? [])].map(({ property }) => property);
  const [first = '', second = first] = nodes.map(({ name }) => name);
  const marks = Object.keys(protocol.marks).slice(0, 1);
  const aimed = FAULTS.map((fault) =>
    JSON.parse(JSON.stringify(fault).replaceAll('n1', first).replaceAll('n2', second)),
  );
  const alone = (names: readonly string[]) => names.map((name) => [name]);
  return {
    protocol: [],
    nodes: [1, 2, 5],
    'node-options': [{ [first]: {} }],
    regions: [{ east: [first] }],
    'region-latencies': ['50ms'],
    workload: protocol.workloads,
    role: protocol.heldRoles.slice(0, 1),
    roles: [[]],
    servers: ['any', [second]],
    mix: ['read', 'write', 'transfer'].map((operation) => ({ [operation]: 1 })),
    seeds: ['2..3'],
    states: [{ [first]: {} }],
    steps: [[]],
    faults: [
      [],
      ...aimed.flatMap((fault) => [[{ at: '300ms', ...fault }], [{ at: '300ms', for: 'forever', ...fault }]]),
    ],
    nemesis: ['light'],
    bug: protocol.bugs.slice(0, 1).map(({ name }) => name),
    'properties-or-all': ['all', [], ...alone(safety.slice(0, 1))],
    properties: [[], ...alone([...safety.slice(0, 1), ...liveness])],
    eventually: [[], ...alone(liveness)],
    'may-stop': [['all']],
    marks: [[], marks],
    'forbidden-marks': [[], marks],
    findings: alone(liveness),
    metrics: [{}, { 'throughput.mean': { atMost: '1000/s' } }],
  };
}

function valuesOf(shape: Shape, special: Values): readonly unknown[] {
  if (shape.kind === 'choice') return shape.of;
  const kind = shape.kind === 'special' ? shape.special : shape.kind;
  const values = special[kind] ?? VALUES[kind];
  if (values === undefined) throw new Error(`Add values for the kind of field '${kind}'.`);
  return values;
}

function editsOfFields(shapes: Shapes, prefix: string, special: Values): Edit[] {
  return Object.entries(shapes).flatMap(([name, shape]) => {
    const path = prefix + name;
    if (NOT_EDITED.includes(path)) return [];
    if (shape.kind === 'section') return [{ path, value: {} }, ...editsOfFields(shape.fields, `${path}.`, special)];
    return valuesOf(shape, special).map((value) => ({ path, value }));
  });
}

export function editsOf(scenario: Scenario): Edit[] {
  const special = specialValues(scenario);
  return [
    ...editsOfFields(SCENARIO_FIELDS, '', special),
    ...editsOfFields(scenario.protocol.options, 'protocol.', special),
  ];
}
