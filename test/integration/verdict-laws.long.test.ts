// Laws that hold for every scenario, checked on generated ones that are close to the limits of the rules.
import { mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { Draws } from '../../src/core/sim/random/draws.ts';
import { randomStream } from '../../src/core/sim/random/random.ts';
import { library, written } from '../api/built.ts';
import { directoryWith, root, splitbrain } from '../cli/binary.ts';
import { sized } from '../size.ts';

const raft = { protocol: 'raft', nodes: 3, clients: { count: 1, rate: '10/s' }, run: { for: '2s', seeds: 6 } };
const anyLatency = { 'operation-latency.max': { atMost: '9s' } };

/** Each generator returns a scenario that must not pass, and its bounds. */
const generators: Readonly<Record<string, (draws: Draws) => readonly [fields: object, bounds: object]>> = {
  'an idle fault': (draws) => [
    {
      ...raft,
      disk: { sync: 0 },
      faults: [{ at: '1s', disk: 'leader', slow: draws.pick(['5x', '50x']), for: '500ms' }],
    },
    anyLatency,
  ],
  'an idle fault in a matrix': (draws) => [
    { ...generators['an idle fault']!(draws)[0], matrix: { 'faults.0.slow': ['10x', '100x'] } },
    anyLatency,
  ],
  'an empty fault': (draws) => [
    { ...raft, faults: [{ at: '1s', pause: draws.pick(['leader', 'any']), for: '0s' }] },
    anyLatency,
  ],
  'a missed bound': (draws) => [
    { ...raft, faults: [{ at: '1s', [draws.pick(['crash', 'isolate'])]: 'leader', for: '500ms' }] },
    { [draws.pick(['recovery-time', 'recovery-time.p50', 'failover-time.mean'])]: { atMost: '20ms' } },
  ],
  'a bound that needs the settle phase': (draws) => [
    { ...raft, faults: [{ at: '0s', link: { from: 'c1', to: 'all' }, delay: draws.pick(['60ms', '70ms']) }] },
    { 'operation-latency.p50': { atMost: '50ms' } },
  ],
  'a fault in step with a timer': (draws) => [
    {
      protocol: { use: 'heartbeat', period: '1s', shift: '100ms' },
      nodes: 2,
      run: { for: '8s', seeds: 6 },
      faults: [{ at: draws.pick(['2990ms', '2700ms', '2900..2990ms']), crash: 'n1', for: '3s' }],
    },
    { 'detection-time': { atMost: '500ms' } },
  ],
};

const textOf = (fields: object, metrics: object) => JSON.stringify({ scenario: 'a', ...fields, expect: { metrics } });
const run = (text: string) => library.run(written({ 'a.yaml': text }), { jobs: 1 });
const cases = Object.keys(generators).flatMap((name) => sized([1], [1, 2, 3, 4, 5]).map((seed) => ({ name, seed })));

describe.each(cases)('a scenario with $name (seed $seed)', ({ name, seed }) => {
  const draws = new Draws(randomStream(name, String(seed)));
  const [fields, bounds] = generators[name]!(draws);
  const other = draws.pick([{ nodes: 5 }, { 'network.latency': '2ms' }, { 'run.seeds': 3 }]);
  const [metric] = Object.keys(bounds)[0]!.split('.');

  it('keeps its verdict with an unrelated variant or a second bound', async () => {
    const { verdict } = await run(textOf(fields, bounds));
    expect(verdict).not.toBe('pass');
    const varied = await run(textOf({ ...fields, variants: { same: {}, other } }, bounds));
    expect(varied.scenarios[0]!.verdict).toBe(verdict);
    expect((await run(textOf(fields, { ...bounds, [`${metric}.min`]: { atLeast: '1us' } }))).verdict).toBe(verdict);
  });

  it('gets the same result from merged shards', async () => {
    const directory = directoryWith({ 'a.yaml': textOf(fields, bounds) });
    for (const part of [1, 2])
      splitbrain(['run', 'a.yaml', '--jobs', '1', '--shard', `${part}/2`, '--reporter', `json=${part}.json`], {
        directory,
      });
    const merged = JSON.parse(splitbrain(['merge', '1.json', '2.json', '--reporter', 'json'], { directory }).stdout);
    const { scenarios } = await library.run(join(directory, 'a.yaml'), { jobs: 1 });
    // The JSON report lacks the fields by which the terminal selects notes.
    const stored = scenarios.map(({ verdict, diagnostics }) => ({
      verdict,
      diagnostics: diagnostics.map(({ isDetail, isFromLoader, topic, ...each }) => each),
    }));
    expect(merged.scenarios).toMatchObject(stored);
  });
});

it('a variant is a control if its fault has an effect in a later sibling', async () => {
  const faults = [{ at: '1s', pause: 'leader', for: '0s' }];
  const { scenarios } = await run(textOf({ ...raft, faults, matrix: { 'faults.0.for': ['0s', '500ms'] } }, {}));
  expect(scenarios.map(({ verdict }) => verdict)).toEqual(['pass', 'pass']);
  expect(scenarios[0]!.diagnostics[0]!.severity).toBe('note');
});

it.each([
  ['a', 'inconclusive'],
  ['a-shrunk', 'pass'],
])('agreement without a chosen value makes the scenario %s %s', async (name, verdict) => {
  const result = await run(`scenario: ${name}\nprotocol: paxos\nnodes: 3\nrun: { for: 1s, seed: 1 }
faults: [{ at: 0s, crash: [n2, n3], for: forever }]\nexpect: { always: [agreement], eventually: [] }`);
  expect(result.verdict).toBe(verdict);
  expect(result.scenarios[0]!.expectations[0]!.detail).toContain('no value was chosen');
});

it('a bound on throughput warns if aborts meet it', async () => {
  const protocol = { use: 'two-phase-commit', voteYes: '50%' };
  const { scenarios } = await run(
    textOf({ protocol, run: { for: '1s', seeds: 2 } }, { throughput: { atLeast: '60/s' } }),
  );
  expect(JSON.stringify(scenarios[0]!.diagnostics)).toContain('only because it counts aborts');
});

it('a violation in a shifted rerun fails the run, with a command that reproduces it', () => {
  const directory = directoryWith({
    'late.mjs': `import { defineProtocol, Node } from 'splitbrain';
      class Late extends Node {
        onStart() {
          if (this.now() > 115_000) throw new Error('restarted late');
        }
        onRequest(client, { session, sequence }) {
          this.send(client, { type: 'Reply', session, sequence, result: { outcome: 'ok', value: null } });
        }
      }
      export default defineProtocol({
        name: 'late', about: 'Cannot start late.', node: Late, nodes: 1,
        receives: { Request: true }, timers: {}, workloads: ['register'],
      });`,
    'a.yaml': `scenario: a\nprotocol: ./late.mjs\nrun: { for: 2s, seeds: 6 }
faults: [{ at: 100..102ms, crash: n1, for: 10ms }]\nexpect: { always: [], metrics: { throughput: {} } }`,
  });
  mkdirSync(join(directory, 'node_modules'));
  symlinkSync(root, join(directory, 'node_modules', 'splitbrain'), 'junction');
  const { code, stdout, stderr } = splitbrain(['run', 'a.yaml'], { directory });
  expect([code, stdout], stderr).toEqual([1, expect.stringContaining('if the faults start')]);
  expect(stdout).toContain('6 of 6 seeds passed, but a rerun with later faults failed');
  expect(stdout).not.toContain('warning');
  const [, command] = /npx splitbrain (replay .*)/.exec(stdout)!;
  expect(splitbrain(command!.split(' '), { directory })).toMatchObject({
    code: 1,
    stdout: expect.stringContaining('restarted late'),
  });
});
