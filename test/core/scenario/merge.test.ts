import { describe, expect, it } from 'vitest';
import { defaultRegistry } from '../../../src/api/index.ts';
import { type LoadInput, loadScenarios } from '../../../src/core/scenario/load.ts';
import { documentOf } from '../../../src/core/scenario/text/document.ts';
import { formatProblem } from '../../../src/core/scenario/text/frame.ts';
import { parseOverride } from '../../../src/operations/load/parse-override.ts';

interface Sources {
  /** The file that the scenario extends. */
  readonly base?: string;
  readonly set?: readonly string[];
}

function inputOf(lines: string, { base, set = [] }: Sources): LoadInput {
  const text = `scenario: a\n${base === undefined ? '' : 'extends: base.yaml\n'}${lines}`;
  const files = base === undefined ? undefined : { bases: [{ path: 'base.yaml', text: base }], configs: [] };
  return { file: 'a.yaml', text, files, overrides: set.map(parseOverride), registry: defaultRegistry() };
}

/** Returns one top-level field of each variant of a valid file, by label. */
function merged(field: string, lines: string, sources: Sources = {}) {
  const input = inputOf(lines, sources);
  const { scenarios, problems } = loadScenarios(input);
  expect(problems).toEqual([]);
  return Object.fromEntries(scenarios.map(({ variant }) => [variant ?? '', documentOf({ ...input, variant })![field]]));
}

const errorsOf = (lines: string, sources: Sources = {}) =>
  loadScenarios(inputOf(lines, sources)).problems.map(({ message }) => message);

const RAFT = 'protocol: raft\n';

describe('a shorthand', () => {
  it('sets only its field', () => {
    const file = `${RAFT}clients: { workload: bank, keys: { count: 4, skew: 2 } }\nmatrix: { clients: [1] }`;
    expect(merged('clients', file, { set: ['clients.keys=9'] })).toEqual({
      'clients=1': { workload: 'bank', count: 1, keys: { count: 9, skew: 2 } },
    });
  });

  it.each(['clients.keys.skew=1', 'clients.keys={ skew: 1 }'])('keeps its value under --set %s', (flag) => {
    expect(merged('clients', `${RAFT}clients: { keys: 9 }`, { set: [flag] })).toEqual({
      '': { keys: { count: 9, skew: 1 } },
    });
  });
});

describe("a protocol's options", () => {
  const FILE = 'protocol: { use: raft, heartbeat: 40ms }\n';

  it('are dropped only if a setting names another protocol', () => {
    expect(merged('protocol', `${FILE}matrix: { protocol: [raft, zab, { preVote: false }] }`)).toEqual({
      'protocol=raft': { use: 'raft', heartbeat: '40ms' },
      'protocol=zab': { use: 'zab' },
      'protocol={ preVote: false }': { use: 'raft', heartbeat: '40ms', preVote: false },
    });
  });

  it('stay if a dotted path changes the name alone', () => {
    expect(merged('protocol', FILE, { set: ['protocol.use=multi-paxos'] })).toEqual({
      '': { use: 'multi-paxos', heartbeat: '40ms' },
    });
  });

  it('stay dropped in the recorded flags, after a change to another protocol and back', () => {
    const [scenario] = loadScenarios(inputOf(FILE, { set: ['protocol=zab', 'protocol=raft'] })).scenarios;
    const set = Object.entries(scenario!.flags).map((flag) => flag.join('='));
    expect(merged('protocol', FILE, { set })).toEqual({ '': { use: 'raft' } });
  });
});

describe('null', () => {
  it('removes a field of a fault', () => {
    const file = `${RAFT}faults: [{ at: 1s, crash: n1, for: 1s }]`;
    expect(merged('faults', file, { set: ['faults.0.for=null'] })).toEqual({ '': [{ at: '1s', crash: 'n1' }] });
  });

  it('removes an inherited field, whereas a blank keeps it', () => {
    const base = `${RAFT}network: { loss: 1%, duplicate: 2% }`;
    expect(merged('network', 'network:\n  loss: null\n  duplicate:', { base })).toEqual({ '': { duplicate: '2%' } });
  });

  it.each(['protocol: raft', 'protocol: { preset: etcd }'])('selects the default of an option of %s', (protocol) => {
    const optionsWith = (set: readonly string[]) => loadScenarios(inputOf(protocol, { set })).scenarios[0]!.options;
    expect(optionsWith(['protocol.heartbeat=null'])).toEqual(optionsWith([]));
  });

  it.each(['clients.retry.breaker.pause=null', 'clients={ retry: { breaker: { pause: null } } }'])(
    'does not create the section of its field in %s',
    (flag) => expect(merged('clients', RAFT, { set: [flag] })).toEqual({ '': undefined }),
  );

  it.each(['netwrok', 'network.los', 'protocol.heartbaet'])('does not hide the misspelling %s', (path) => {
    expect(errorsOf(RAFT, { set: [`${path}=null`] })).toEqual([expect.stringContaining('unknown field')]);
  });

  it('becomes a setting of a variant that --set changes', () => {
    const file = `${RAFT}network: { loss: 1% }\nvariants: { a: { network.loss: 2% } }`;
    expect(merged('network', file, { set: ['variants.a.network.loss=null'] })).toEqual({ a: {} });
  });
});

describe('an empty map', () => {
  const FILE = `${RAFT}network: { loss: 1% }\n`;

  it('empties a section, from any source', () => {
    expect(merged('network', 'network: {}', { base: FILE })).toEqual({ '': {} });
    expect(merged('network', `${FILE}variants: { a: { network: {} } }`)).toEqual({ a: {} });
    expect(merged('network', FILE, { set: ['network={}'] })).toEqual({ '': {} });
  });

  it('is not confused with a section whose fields are blank', () => {
    expect(merged('network', 'network:\n  loss:', { base: FILE })).toEqual({ '': { loss: '1%' } });
  });
});

describe("'seed' and 'seeds'", () => {
  it('replace each other', () => {
    expect(merged('run', `${RAFT}run: { seed: 5 }`, { set: ['run.seeds=3'] })).toEqual({ '': { seeds: 3 } });
  });

  it('are an error if one source has both', () => {
    expect(errorsOf(RAFT, { set: ['run={ seed: 5, seeds: 3 }'] })).toEqual([
      "'seed' and 'seeds' are mutually exclusive",
    ]);
  });
});

describe('a field of an extending file', () => {
  const LOSS = 'network: { loss: 9% }';

  it('removes an inherited axis for that field, and no other', () => {
    expect(merged('nodes', 'nodes: 7', { base: `${RAFT}matrix: { nodes: [3, 5], clients: [1, 2] }` })).toEqual({
      'clients=1': 7,
      'clients=2': 7,
    });
  });

  it.each([
    ['clients: { keys: 7 }', 'clients.keys: [1, 2]', 1],
    ['run: { seed: 7 }', 'run.seeds: [1, 2]', 1],
    ['network: null', 'network.loss: [1%, 2%]', 1],
    ['faults: [{ at: 1s, crash: n1, for: 1s }]', 'faults.0.for: [2s, 3s]', 1],
    ['faults: [{ at: 1s, crash: n1 }]', 'faults.0.for: [2s, 3s]', 2],
    ['network: { fifo: true }', 'network.loss: [1%, 2%]', 2],
    ['network:', 'network.loss: [1%, 2%]', 2],
  ])('%s leaves of the inherited axis %s %i scenarios', (own, axis, count) => {
    expect(Object.keys(merged('nodes', own, { base: `${RAFT}matrix: { ${axis} }` }))).toHaveLength(count);
  });

  it('wins over an inherited axis that also varies other fields', () => {
    const base = `${RAFT}matrix: { network: [{ loss: 1%, fifo: true }, { loss: 2%, fifo: false }] }`;
    expect(Object.values(merged('network', LOSS, { base }))).toEqual([
      { loss: '9%', fifo: true },
      { loss: '9%', fifo: false },
    ]);
  });

  it('wins over inherited variants only if all of them replace it', () => {
    const base = (other: string) => `${RAFT}variants: { a: { network.loss: 1% }, b: ${other} }`;
    const nine = { loss: '9%' };
    expect(merged('network', LOSS, { base: base('{ network: { loss: 2% } }') })).toEqual({ a: nine, b: nine });
    expect(merged('network', LOSS, { base: base('{}') })).toEqual({ a: { loss: '1%' }, b: nine });
  });

  it('wins over an inherited axis of protocols, with their options', () => {
    const base = 'matrix: { protocol: [{ use: raft, preVote: false }, zab] }';
    expect(merged('protocol', 'protocol: paxos', { base })).toEqual({ '': { use: 'paxos' } });
  });

  it("yields to the file's own axis", () => {
    expect(merged('nodes', 'nodes: 7\nmatrix: { nodes: [3] }', { base: RAFT })).toEqual({ 'nodes=3': 3 });
  });
});

describe('--set', () => {
  const FILE = `${RAFT}matrix: { network.loss: [1%, 2%], protocol.heartbeat: [30ms] }`;

  it.each([
    ['network={ loss: 5% }', ['heartbeat=30ms']],
    ['network=null', ['heartbeat=30ms']],
    ['network={ latency: 5ms }', ['loss=1%,heartbeat=30ms', 'loss=2%,heartbeat=30ms']],
    ['protocol=raft', ['loss=1%,heartbeat=30ms', 'loss=2%,heartbeat=30ms']],
    ['protocol=paxos', ['loss=1%', 'loss=2%']],
  ])('%s removes only the axes that it decides', (flag, labels) => {
    expect(Object.keys(merged('network', FILE, { set: [flag] }))).toEqual(labels);
  });

  it('turns a search off if its section has the searched field', () => {
    const file = `${RAFT}find: { largest: network.loss, in: 0..20% }`;
    const findWith = (flag: string) => loadScenarios(inputOf(file, { set: [flag] })).scenarios[0]!.find?.path;
    expect([findWith('network={ loss: 1% }'), findWith('network={ fifo: true }')]).toEqual([undefined, 'network.loss']);
  });
});

describe('an error', () => {
  it('names a setting whose every field a later one replaces', () => {
    const file = (later: string) =>
      `${RAFT}variants: { a: { network: { loss: 1% } } }\nmatrix: { network: [${later}] }`;
    expect(errorsOf(file('{ loss: 2% }'))).toEqual([expect.stringContaining("'network' has no effect")]);
    expect(errorsOf(file('{ fifo: true }'))).toEqual([]);
  });

  it('shows the line of the base file from which a merged value came', () => {
    const input = inputOf('variants: { a: { network: { fifo: true } } }', { base: `${RAFT}network: { los: 1% }` });
    const [problem] = loadScenarios(input).problems;
    expect(formatProblem(problem!, input.text)).toMatch(/^base\.yaml:2:12 .*Did you mean 'loss'\?\n.*\{ los: 1% \}/);
  });
});
