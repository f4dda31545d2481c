import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../../src/core/runner/run.ts';
import { Sweep } from '../../../../src/core/runner/sweep/sweep.ts';
import { loadScenarios } from '../../../../src/core/scenario/index.ts';
import { mayStopLine } from '../../../../src/core/scenario/sections/may-stop.ts';
import { constant } from '../../../../src/core/sim/random/distributions.ts';
import { defaultRegistry } from '../../../../src/operations/default-registry.ts';
import { scenariosOf } from '../scenario-of.ts';
import { shardsWith } from './shards.ts';

const LOSS = '{ at: 1s, crash: n2, for: forever }';
const RESTART = '{ at: 1s, restart: n1 }';

function load({ faults = LOSS, options = '', clients = 'keys: 6', wanted = '', nodes = 3, definition = {} }) {
  const text = `scenario: a
protocol: { use: ./shards.js, ${options} }
nodes: ${nodes}
clients: { count: 2, rate: 20/s, timeout: 50ms, ${clients.includes('retry') ? '' : 'retry: { attempts: 1 },'} ${clients} }
faults: [${faults}]
run: { for: 2s, settle: 2s, seed: 1 }
expect: { ${wanted} }`;
  return loadScenarios({ file: 'a.yaml', text, registry: defaultRegistry(shardsWith(definition)) });
}

/** Returns the violated properties and the kinds of fact, with all their messages. */
function run(fields: Parameters<typeof load>[0]) {
  const scenario = load(fields).scenarios[0]!;
  const { result } = runSeed(scenario, 1);
  const { violations, facts = [] } = result;
  const sweep = new Sweep(scenario, { seedsArePartial: false });
  sweep.add(result);
  const { verdict, expectations } = sweep.finish();
  return {
    verdict,
    progress: expectations.find(({ name }) => name === 'progress')?.verdict,
    found: [...violations.map(({ property }) => property), ...facts.map(({ kind }) => kind)],
    text: [...violations, ...facts].map(({ message }) => message).join('\n'),
  };
}

it('says so if more keys are untried since the faults than it retries', () => {
  const faults = '{ at: 1900ms, pause: n1, for: 10ms }';
  const { verdict, found, text } = run({ faults, clients: 'keys: 500' });
  expect([verdict, found]).toEqual(['pass', ['not-covered']]);
  expect(text).toMatch(/retries at most 32 groups .* It left out \d+, such as '\w+' operations on x\d+/);
  expect(run({ faults, clients: 'keys: 10' }).found).toEqual([]);
});

describe('a lost shard', () => {
  it.each([
    LOSS,
    `${LOSS}, { at: 500ms, pause: n1, for: 100ms }`,
    '{ at: 1s, pause: n2, for: forever }',
    '{ at: 1s, restore: n2, empty: true, for: 100ms }',
    '{ at: 1s, disk: n2, corrupt: random }, { at: 1.5s, restart: n2 }',
  ])('is a warning after %s, and the printed line accepts it', (faults) => {
    const { text, ...result } = run({ faults });
    expect(result).toEqual({ verdict: 'pass', progress: 'not-judged', found: ['undeclared-stop'] });
    const wanted = /mayStop: .*/.exec(text)![0];
    expect(wanted).toBe('mayStop: [{ keys: [x1, x4] }]');
    expect(run({ faults, wanted })).toMatchObject({ verdict: 'pass', progress: 'pass', found: ['may-stop'] });
  });

  it.each([
    ['progress', 3, { progressDespite: () => ['minority-down'] }],
    ['progress', 2, { tolerates: () => 1 }],
    ['may-stop', 3, { tolerates: () => 0 }],
    ['may-stop', 3, { progressDespite: () => [] }],
    ['undeclared-stop', 2, { progressDespite: () => ['minority-down'] }],
  ])('gives %s on %i nodes if the protocol declares %o', (kind, nodes, definition) => {
    expect(run({ nodes, definition }).found).toEqual([kind]);
  });

  it('does not hide another key, however many keys it has', () => {
    const { text } = run({ faults: `${RESTART}, ${LOSS}`, options: 'ignores: x3', clients: 'keys: 40' });
    expect(/keys: \[(.*?)\]/.exec(text)![1]!.split(', ')).toContain('x3');
  });

  it('is excused only as far as it is declared', () => {
    const { found, text } = run({ wanted: 'mayStop: [reads, { keys: x1 }]' });
    expect(found).toEqual(['undeclared-stop', 'may-stop']);
    expect(text).toMatch(/^'write' operations on x4 .* mayStop: \[reads, \{ keys: \[x1, x4\] \}\]/);
  });

  it('misses only a listed deadline if clients keep waiting for it', () => {
    const clients = 'keys: 6, retry: { attempts: 1000 }';
    expect(run({ clients })).toMatchObject({ verdict: 'pass', progress: 'not-judged', found: ['undeclared-stop'] });
    expect(run({ clients, wanted: 'eventually: [progress]' }).text).toMatch(
      /^not within 2.05 s.*mayStop: \[\{ keys: \[x1, x4\]/,
    );
    expect(run({ clients, faults: '{ at: 1s, crash: all, for: forever }' }).text).toMatch(
      /^not within.*mayStop: \[all\]/,
    );
    expect(run({ clients, wanted: 'mayStop: { keys: [x1, x4] }' })).toMatchObject({
      verdict: 'pass',
      found: expect.arrayContaining(['may-stop']),
    });
  });
});

it('suggests no excuse to a reader who cannot change the expectations', () => {
  const scenario = load({ faults: RESTART, options: 'ignores: x3' }).scenarios[0]!;
  const { result } = runSeed({ ...scenario, expect: { ...scenario.expect, areFixed: true } }, 1);
  expect(result.violations[0]!.message).toMatch(/given extra time until [\d.]+ s$/);
});

describe('a sweep', () => {
  function diagnosticsOf(fields: Parameters<typeof load>[0]) {
    const scenario = load(fields).scenarios[0]!;
    const sweep = new Sweep(scenario, { seedsArePartial: false });
    for (let seed = 1; seed <= 6; seed += 1) sweep.add(runSeed(scenario, seed).result);
    const { diagnostics } = sweep.finish();
    return {
      lines: diagnostics.flatMap(({ message }) => /mayStop: .*/.exec(message) ?? []),
      warnings: diagnostics.filter(({ severity }) => severity !== 'note').map(({ message }) => message),
    };
  }

  it('prints a line that accepts all seeds, if they lose different shards', () => {
    const faults = '{ at: 1s, crash: any, for: forever }';
    const [ofFirstSeed, ofAll] = diagnosticsOf({ faults }).lines;
    expect(diagnosticsOf({ faults, wanted: ofFirstSeed! }).warnings).toHaveLength(1);
    expect(diagnosticsOf({ faults, wanted: ofAll! })).toEqual({ lines: [], warnings: [] });
    expect(diagnosticsOf({}).lines).toHaveLength(1);
  });

  it.each([
    ['{ keys: [x1, x7] }', ["'x7'"]],
    ['{ keys: [user.1] }', ["'user.1'"]],
    ['cas', ["'cas'"]],
    ['write, { keys: [x6], clients: [c2], servers: [n1] }', []],
  ])('warns of the names in %s that match no operation', (names, unmatched) => {
    const { warnings } = diagnosticsOf({ faults: RESTART, wanted: `mayStop: [${names}]` });
    expect(warnings).toEqual(unmatched.map((name) => expect.stringContaining(name)));
  });
});

describe('updates that stop beside a permanent fault', () => {
  const fields = {
    nodes: 1,
    options: 'ignores: write',
    faults: `${RESTART}, { at: 1s, clock: n1, drift: 1ppm, for: forever }`,
  };

  it.each([
    ['', 'progress'],
    ['eventually: [progress]', 'progress'],
    ['eventually: [progress], mayStop: [reads]', 'progress'],
    ['eventually: [progress], mayStop: [{ clients: [c1] }]', 'progress'],
    ['eventually: [progress], mayStop: [updates]', 'may-stop'],
    ['eventually: [progress], mayStop: write', 'may-stop'],
  ])('give, with { %s }, %s', (wanted, kind) => {
    expect(run({ ...fields, wanted }).found).toEqual([kind]);
  });
});

describe('the extra time', () => {
  const fields = { nodes: 1, faults: RESTART };
  const wanted = 'eventually: [{ progress: true, within: forever }]';

  it('checks the results of retries', () => {
    const options = 'ignores: x3, until: 8s';
    expect(run({ ...fields, options }).found).toEqual(['needed-more-time']);
    expect(run({ ...fields, options: `${options}, garbles: true` }).found).toContain('linearizable');
  });

  it('retries a key that no client has tried since the faults', () => {
    const clients = 'keys: 6, until: settle';
    const faults = '{ at: 1999ms, restart: n1 }';
    const { text } = run({ nodes: 1, faults, options: 'ignores: x3, until: 20s', clients, wanted });
    expect(text).toContain('on x3 had not succeeded again');
  });

  it('outlasts a lease of a minute', () => {
    const options = 'ignores: x3, until: 61s';
    expect(run({ ...fields, options }).found).toEqual(['needed-more-time']);
    expect(run({ ...fields, options, wanted })).toMatchObject({ progress: 'pass', found: ['needed-more-time'] });
  });

  it('is undecided if it has no time for every key', () => {
    const [scenario] = scenariosOf(`scenario: a\nprotocol: raft\nnodes: 1\nrun: { for: 30s, settle: 0s }
clients: { count: 1, rate: 50/s, keys: 1000, timeout: 10ms, retry: { attempts: 1 } }
network: { latency: 200ms }\nfaults: [{ at: 0s, crash: n1 }]
expect: { always: [], ${wanted} }`);
    const { inconclusive } = runSeed(scenario!, 1).result;
    expect(inconclusive).toMatchObject([{ property: 'progress', why: expect.stringContaining('Use fewer keys') }]);
  });

  it.each([
    [
      'clients give up before the replies arrive',
      `protocol: raft\nclients: { timeout: 10ms, retry: { attempts: 1 } }\nnetwork: { latency: 20ms }\nexpect: { ${wanted} }`,
    ],
    [
      'clients ask only a server that has gone',
      `protocol: raft\nclients: { ask: nearest, retry: { attempts: 1 } }\nfaults: [{ at: 500ms, crash: n1, for: forever }]\nexpect: { ${wanted} }`,
    ],
    ['a check of the history is repeated', `protocol: zab\nclients: { rate: 10/s }\nexpect: { ${wanted} }`],
    [
      'a lock stays with a lost client',
      `protocol: raft\nclients: { count: 3, workload: lock, keys: 1 }\nfaults: [{ at: 900ms, isolate: c1, for: forever }]\nexpect: { ${wanted} }`,
    ],
  ])('has nothing to report if %s', (_, text) => {
    const [scenario] = scenariosOf(`scenario: a\nnodes: 3\nrun: { for: 1s, settle: 0s }\n${text}`);
    for (const seed of [1, 2, 3, 4]) {
      const { verdict, facts } = runSeed(scenario!, seed).result;
      expect(verdict).toBe('pass');
      // The run itself notes that `progress` leaves out a lost client.
      expect((facts ?? []).filter(({ subject }) => subject !== 'role')).toEqual([]);
    }
  });
});

describe('a decision without a deadline', () => {
  const paxos = (fields: string) =>
    scenariosOf(`scenario: a\nnodes: 5\nrun: { for: 400ms, settle: 0s }\n${fields}
expect: { eventually: [{ all-decided: true, within: forever }] }`)[0]!;

  it('is awaited, and is excused if no quorum is left', () => {
    const resultFor = (length: string) =>
      runSeed(paxos(`protocol: paxos\nfaults: [{ at: 0s, crash: [n3, n4, n5], for: ${length} }]`), 1).result;
    expect(resultFor('400ms').verdict).toBe('pass');
    expect(resultFor('forever').facts).toMatchObject([{ kind: 'may-stop', property: 'all-decided' }]);
  });

  it('is reached in the calm phase, although the timeout is shorter than most round trips of the run', () => {
    const scenario = paxos(`protocol: { use: paxos, timeout: 52ms }\nnetwork: { latency: 1..100ms, loss: 10% }
faults: [{ at: 100ms, partition: halves }]`);
    const calm = { ...scenario, expect: { ...scenario.expect, calmLatency: constant(1_000) } };
    const results = Array.from({ length: 60 }, (_, seed) => runSeed(calm, seed).result);
    expect(results.filter(({ verdict }) => verdict !== 'pass')).toEqual([]);
  });
});

it('reads every line that it prints', async () => {
  await fc.assert(
    fc.property(
      fc.uniqueArray(fc.oneof(fc.string({ minLength: 1 }), fc.constantFrom('null', 'true', '007')), { minLength: 1 }),
      (keys) => {
        const { mayStop } = load({ wanted: mayStopLine([{ keys }]) }).scenarios[0]!.expect;
        expect(new Set(mayStop!.keys)).toEqual(new Set(keys));
      },
    ),
    { seed: 1, numRuns: 50 },
  );
});

it.each([
  ['mayStop: [update]', "'update'"],
  ['mayStop: true', "not valid in 'mayStop'"],
  ['mayStop: [{ key: [x1] }]', "'key'"],
  ['mayStop: [{ clients: [c9] }]', "'c9'"],
  ['implied: [progres]', "'progres'"],
  ['never: [{ mark: a, in: all }]', 'needs a mark and a scope'],
  ['eventually: [{ progress: true, within: forever, after: crash }]', "'after' has no effect"],
])('refuses %s', (wanted, text) => {
  const { scenarios, problems } = load({ wanted });
  expect([scenarios, problems[0]!.message]).toEqual([[], expect.stringContaining(text)]);
});

it("tells a user's operation from the class with the same name", () => {
  const read = (wanted: string) => load({ wanted }).scenarios[0]!.expect.mayStop;
  expect(read(mayStopLine([{ classes: ['all'] }], ['all']))).toMatchObject({ classes: ['all'], operations: [] });
  expect(mayStopLine([{ classes: ['all'], operations: ['all'] }], ['all'])).toBe('mayStop: [{ classes: [all] }, all]');
  expect(mayStopLine([{ operations: ['reads'] }])).toBe('mayStop: [{ operations: [reads] }]');
});
