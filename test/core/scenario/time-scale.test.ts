import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { subjectOf } from '../../../src/operations/jobs/subject.ts';
import { raft } from '../../../src/protocols/consensus/raft/index.ts';
import { markdownReport } from '../../../src/report/reporters/markdown.ts';
import { scaledTimeLines, scaledTimesOf } from '../../../src/report/terminal/scaled-times.ts';
import { BaseScenario } from '../../../src/tools/hunt/generate/base-scenario.ts';
import { DEFAULT_PROFILE } from '../../../src/tools/hunt/generate/profile.ts';
import { ScenarioGenerator } from '../../../src/tools/hunt/generate/scenario-generator.ts';
import { asStoredBy } from '../../operations/store/migrations/as-stored.ts';
import { swept } from '../../report/swept.ts';
import { scenarioOf, scenariosOf } from '../runner/scenario-of.ts';

const load = (...lines: readonly string[]) => scenariosOf(['scenario: a', ...lines].join('\n'))[0]!;

const THREE_REGIONS = `nodes: 3
regions: { us: [n1], eu: [n2], ap: [n3] }
network: { between: { us: { eu: 35ms, ap: 70ms }, eu: { ap: 110ms } } }`;
const FAR = 'network: { between: 150ms }';
const ASYNCHRONOUS = 'protocol: { use: primary-backup, mode: asynchronous }';
const FAR_BACKUP = 'regions: { home: [n1, n2, view1, c1, c2, c3], far: [n3] }';
const FAR_CLIENT = 'nodes: 3\nregions: { home: [n1, n2, n3, c1, c2], far: [c3] }';

describe('the factor of the default times', () => {
  it.each([
    ['one data centre', 1, 'protocol: raft', 'network: { latency: 2..10ms }'],
    ['the quorum that remains without a region', 3, 'protocol: raft', THREE_REGIONS],
    ['a slow disk', 5, 'protocol: paxos', 'disk: { sync: 100ms }'],
    ['a disk that a detector does not use', 1, 'protocol: swim', 'disk: { sync: 100ms }'],
    ['a slow link', 2, 'protocol: heartbeat', 'network: { links: [{ to: n1, latency: 150ms }] }'],
    ['a fault', 1, 'protocol: raft', 'faults: [{ at: 1s, link: { from: all, to: all }, delay: 1s, for: forever }]'],
    ['a server that no quorum needs', 1, 'protocol: raft', `regions: { home: [n1, n2, n3, n4], far: [n5] }\n${FAR}`],
    ['a server that a quorum may need', 5, 'protocol: raft', `regions: { home: [n1, n2, n3], far: [n4, n5] }\n${FAR}`],
    [
      'an acceptor that no quorum needs',
      1,
      'protocol: paxos',
      `regions: { home: [n1, n2, n3, n4], far: [n5] }\n${FAR}`,
    ],
    [
      'an acceptor that a quorum may need',
      7,
      'protocol: paxos',
      `regions: { home: [n1, n2, n3], far: [n4, n5] }\n${FAR}`,
    ],
    ['a distant proposer', 7, 'protocol: paxos', `regions: { home: [n1, n3, n4, n5], far: [n2] }\n${FAR}`],
    ['an asynchronous backup', 1, ASYNCHRONOUS, `${FAR_BACKUP}\n${FAR}`],
    ['a synchronous backup', 7, 'protocol: primary-backup', `${FAR_BACKUP}\n${FAR}`],
    ['a distant view service', 7, ASYNCHRONOUS, `regions: { home: [n1, n2, n3], far: [view1] }\n${FAR}`],
    ['a distant client', 1, 'protocol: raft', `${FAR_CLIENT}\n${FAR}`],
    ['a preset', 1, 'protocol: { preset: etcd }', THREE_REGIONS],
    ['a written factor', 2, 'protocol: raft', `${THREE_REGIONS}\nrun: { timeScale: 2x }`],
  ])('for %s is %i', (_, factor, protocol, rest) => {
    expect(load(protocol, rest).timeScale?.factor ?? 1).toBe(factor);
  });

  it("leaves a user's protocol alone", () => {
    expect(scenarioOf(THREE_REGIONS, { ...raft, name: 'mine' }).options.heartbeat).toBe(50_000);
  });

  it('lengthens the default limit of liveness', () => {
    const limitOf = (run: string) => load('protocol: paxos', 'network: { latency: 150ms }', run).expect.eventually[0]!;
    expect(limitOf('').withinUs).toBeGreaterThan(limitOf('run: { timeScale: 1x }').withinUs);
  });

  it.each([
    ['protocol: raft', { electionTimeout: { min: 450_000, max: 900_000 }, heartbeat: 150_000 }],
    ['protocol: { use: raft, heartbeat: 10ms }', { electionTimeout: { min: 450_000 }, heartbeat: 10_000 }],
    ['protocol: { use: raft, electionTimeout: 150..300ms }', { electionTimeout: { min: 150_000 }, heartbeat: 50_000 }],
    ['protocol: raft\noptions: { n1: { electionTimeout: 140..160ms } }', { heartbeat: 50_000 }],
  ])('obeys what is written in %j', (protocol, options) => {
    expect(load(protocol, THREE_REGIONS).options).toMatchObject(options);
  });
});

it.each([
  ['protocol: two-phase-commit', 900],
  ['protocol: { use: two-phase-commit, voteTimeout: 10s }', 900],
  ['protocol: { use: two-phase-commit, voteTimeout: 700ms }', 200],
  ['protocol: { use: two-phase-commit, voteTimeout: 200ms }', 100],
  ['protocol: two-phase-commit\noptions: { coordinator: { voteTimeout: 700ms } }', 200],
])('the default lockTimeout fits within the voteTimeout of %j', (protocol, lockMs) => {
  expect(load(protocol, 'network: { latency: 110ms }').options.lockTimeout).toBe(lockMs * 1000);
});

it.each(['raft', 'paxos'])(
  'a hunt of %s keeps the default times of its scenario on the hardware that it generates',
  (use) => {
    const text = `scenario: a\nprotocol: ${use}\n${THREE_REGIONS}`;
    const scenario = scenariosOf(text)[0]!;
    const changes = { overrides: [], bug: null, variant: null };
    const subject = subjectOf(scenario, { source: { file: 'a.yaml', text }, changes, index: 0 }, false);
    const generator = new ScenarioGenerator(BaseScenario.of(subject), { name: 'a', profile: DEFAULT_PROFILE });
    for (let seed = 1; seed < 40; seed += 4)
      expect(generator.of(seed).scenario.timeScale?.factor).toBe(scenario.timeScale!.factor);
  },
);

describe('the header of a report', () => {
  it.each([
    ['protocol: raft', '', ''],
    [
      'protocol: raft',
      THREE_REGIONS,
      'defaults scaled 3x for a round trip of 221.1 ms: electionTimeout 450..900ms; heartbeat 150ms; clients.timeout 880ms',
    ],
    [
      'protocol: raft',
      `${FAR_CLIENT}\n${FAR}`,
      'defaults scaled: clients.timeout 100ms (c1, c2); clients.timeout 1200ms (c3)',
    ],
    [ASYNCHRONOUS, `${FAR_BACKUP}\n${FAR}`, 'defaults scaled: clients.timeout 100..1200ms depending on the server'],
  ])('lists the scaled values of %s with %j', (protocol, rest, line) => {
    expect(scaledTimesOf(load(protocol, rest)).join('; ')).toBe(line);
  });
});

it('the header omits the timeouts that the scenario does not use', () => {
  const headerOf = (...lines: readonly string[]) => scaledTimesOf(load('network: { latency: 110ms }', ...lines)).join();
  expect(headerOf('protocol: primary-backup')).not.toMatch(/replicaTimeout|viewElectionTimeout/);
  expect(
    headerOf('protocol: { use: primary-backup, minReplicas: 1 }', 'nodes: { replica: 3, view-service: 3 }'),
  ).toMatch(/replicaTimeout.*viewElectionTimeout/);
});

it('the header of a table names the variants whose times are scaled', () => {
  const variants = scenariosOf('scenario: a\nprotocol: swim\nmatrix: { network.latency: [1ms, 29ms] }');
  expect(scaledTimeLines(variants, 200)).toEqual([
    'in latency=29ms, defaults scaled 2x for a round trip of 58 ms: period 400ms · timeout 120ms',
  ]);
});

it('the Markdown report has the scaled values too', () => {
  const result = swept('protocol: paxos\nnetwork: { latency: 80ms }');
  expect(markdownReport([result])).toMatch(/^defaults scaled \dx for a round trip of .*timeout \d+ms/m);
});

describe('a written timeout', () => {
  const SLOW = 'network: { latency: 110ms }';

  it.each([
    ['raft', 'electionTimeout: 150..300ms', SLOW, 'starts at 150 ms, but must cover 221.1 ms for a round trip'],
    ['two-phase-commit', 'voteTimeout: 300ms', SLOW, 'is 300 ms, but must cover 441.1 ms for two round trips'],
    ['heartbeat', 'shift: 100ms', SLOW, 'is 100 ms, but must cover 110 ms for a message delay'],
    ['heartbeat, mode: ping', 'shift: 200ms', SLOW, 'is 200 ms, but must cover 220 ms for a round trip'],
    ['primary-backup', 'deadAfter: 100ms', 'disk: { sync: 80ms }', 'must cover 160 ms for two disk syncs'],
  ])('of %s gets a warning for %s, and none for the suggested value', (use, option, rest, message) => {
    const warningsFor = (written: string) => load(`protocol: { use: ${use}, ${written} }`, rest).warnings ?? [];
    const warnings = warningsFor(option);
    expect(warnings).toMatchObject([{ message: expect.stringContaining(message) }]);
    expect(warningsFor(/'(.*)'/.exec(warnings[0]!.suggestion!)![1]!)).toEqual([]);
  });

  it('of a single node gets the warning too', () => {
    const warningsFor = (timeout: string) =>
      load('protocol: raft', SLOW, `options: { n1: { electionTimeout: ${timeout} } }`).warnings;
    expect(warningsFor('160..300ms')).toMatchObject([
      { message: expect.stringContaining('starts at 160 ms, but must cover 221.1 ms') },
    ]);
    expect(warningsFor('450..900ms')).toBeUndefined();
  });

  it.each(['primary-backup, deadAfter: 100ms', 'heartbeat, timeout: 150ms'])(
    'between heartbeats need not cover their delay: %s',
    (protocol) => expect(load(`protocol: { use: ${protocol} }`, SLOW).warnings).toBeUndefined(),
  );
});

describe("a client's default timeout", () => {
  const traceOf = (regions: string, rest = '') =>
    runSeed(load(ASYNCHRONOUS, regions, FAR, 'run: { for: 3s }', rest), 1, { record: true }).record!.trace;

  it('fits a distant primary, so that no request is repeated', () => {
    const trace = traceOf('regions: { far: [n1, view1], home: [n2, n3, c1, c2, c3] }');
    expect(JSON.stringify(trace.filter(({ kind }) => kind === 'timeout'))).not.toContain('Attempt');
  });

  it('is not lengthened by a distant backup during a failover', () => {
    const rest = 'run: { for: 3s }\nfaults: [{ at: 2s, crash: primary, for: 1s }]';
    const [usual, twin] = ['', 'clients: { timeout: 100ms }'].map((clients) =>
      load(ASYNCHRONOUS, FAR_BACKUP, FAR, rest, clients),
    );
    for (const scenario of [usual!, twin!])
      expect(runSeed(scenario, 1).result.metrics['recovery-time']![0]!.value).toBeLessThan(500_000);
  });
});

describe('a scenario that 2.0.0 has stored', () => {
  const stored = (...lines: readonly string[]) =>
    scenariosOf(asStoredBy('2.0.0', ['scenario: a', ...lines].join('\n')));

  it('keeps the default times of its protocol and its clients', () => {
    expect(stored('protocol: raft', THREE_REGIONS)).toMatchObject([
      { options: { heartbeat: 50_000 }, clients: { timeoutUs: 880_000 } },
    ]);
  });

  it('keeps one timeout for all clients', () => {
    const [{ clients }] = stored('protocol: raft', FAR_CLIENT, FAR) as [ReturnType<typeof load>];
    expect([clients.timeoutUs, clients.timeoutsUs]).toEqual([1_200_000, undefined]);
  });

  it('keeps it for real programs too', () => {
    const text = `scenario: a\nprotocol: { run: [./a], speaks: maelstrom }\n${FAR_CLIENT}\n${FAR}`;
    expect(asStoredBy('2.0.0', text)).toContain('timeout: 1200ms');
  });

  it('is not edited if it runs in one data centre', () => {
    const text = 'scenario: a\nprotocol: raft\nnetwork: { latency: 2..10ms }';
    expect(asStoredBy('2.0.0', text)).toBe(text);
  });
});
