import { describe, expect, it } from 'vitest';
import type { PropertyContext } from '../../../src/core/checkers/property.ts';
import { defineProtocol } from '../../../src/core/protocol/define.ts';
import { runSeed } from '../../../src/core/runner/run.ts';
import { withoutPause } from '../../../src/core/runner/turns.ts';
import type { Document } from '../../../src/core/scenario/index.ts';
import { hasDeadline } from '../../../src/core/scenario/sections/eventually.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { defineAsync } from '../../../src/programs/async/define.ts';
import { protocols } from '../../../src/protocols/registry.ts';
import { BaseScenario } from '../../../src/tools/hunt/generate/base-scenario.ts';
import { runGenerated } from '../../../src/tools/hunt/generate/hunt-job.ts';
import { probe } from '../../../src/tools/hunt/generate/probe.ts';
import type { Profile } from '../../../src/tools/hunt/generate/profile.ts';
import { SEEDS_PER_SCENARIO } from '../../../src/tools/hunt/generate/result.ts';
import { type GeneratedScenario, ScenarioGenerator } from '../../../src/tools/hunt/generate/scenario-generator.ts';
import { HuntTally } from '../../../src/tools/hunt/generate/tally.ts';
import { sized } from '../../size.ts';
import { seedOfTurn } from './turns.ts';

const registry = defaultRegistry();
const baseOf = (fixed: Document) => new BaseScenario({ scenario: 'test', ...fixed }, 'test.yaml', registry);
const RAFT = { protocol: { use: 'raft' } };

const profiles = new Map<string, Profile>();

function profileOf(fixed: Document): Profile {
  const key = JSON.stringify(fixed);
  if (!profiles.has(key)) profiles.set(key, withoutPause(probe(baseOf(fixed))));
  return profiles.get(key)!;
}

function generatorOf(fixed: Document, name = 'test'): ScenarioGenerator {
  return new ScenarioGenerator(baseOf(fixed), {
    name,
    profile: profileOf(fixed),
  });
}

/** The first seed of each of the first scenarios. */
const firstSeeds = (count: number) => Array.from({ length: count }, (_, index) => 1 + index * SEEDS_PER_SCENARIO);

function violationsOf(generator: ScenarioGenerator, seed: number): readonly string[] {
  const { result } = withoutPause(runGenerated(generator.of(seed), seed, { strict: false }));
  return result.violations.map(({ property }) => property);
}

/** Returns the first violated property in scenarios of one kind. */
function firstViolation(generator: ScenarioGenerator, kind: string, scenarios: number): string | undefined {
  for (const first of firstSeeds(scenarios)) {
    if (generator.of(first).kind !== kind) continue;
    for (let seed = first; seed < first + SEEDS_PER_SCENARIO; seed += 1) {
      const [property] = violationsOf(generator, seed);
      if (property !== undefined) return property;
    }
  }
  return undefined;
}

describe('the probe', () => {
  it("observes Raft's election timeout, votes and tolerated faults", () => {
    const profile = profileOf(RAFT);
    expect(profile.timeoutUs).toBeGreaterThan(100_000);
    expect(profile.timeoutUs).toBeLessThan(650_000);
    expect(profile).toMatchObject({ hasLeader: true, votes: ['PreVoteReply', 'RequestVoteReply'] });
    expect(profile.writes).toEqual({ frequent: ['log'], rare: ['currentTerm', 'votedFor'] });
    expect(profile.progressDespite).toEqual(['minority-down', 'link-cut', 'one-way-cut']);
  });

  it('takes the restart time of a single server as its timeout', () => {
    const { timeoutUs } = profileOf({ protocol: { use: 'raft', electionTimeout: '2s..3s' }, nodes: 1 });
    expect(timeoutUs).toBeGreaterThanOrEqual(2_000_000);
    expect(timeoutUs).toBeLessThan(3_500_000);
  });

  it('does not expect progress during a fault that stops the protocol by design', () => {
    expect(profileOf({ protocol: { use: 'raft', checkQuorum: false } }).progressDespite).not.toContain('one-way-cut');
    expect(profileOf({ protocol: { use: 'two-phase-commit' } }).progressDespite).toEqual([]);
  });
});

describe('generated scenarios', () => {
  const boundsOf = (generator: ScenarioGenerator) =>
    firstSeeds(36).flatMap((seed) => generator.of(seed).scenario.expect.eventually.map(({ withinUs }) => withinUs));

  it('check no liveness property if the scenario has `eventually: []`', () => {
    expect(boundsOf(generatorOf({ ...RAFT, expect: { eventually: [] } }))).toEqual([]);
  });

  it('give a cluster that starts slowly several start-up times to recover', () => {
    const profile = { ...profileOf(RAFT), startupUs: 20_000_000 };
    const bounds = boundsOf(new ScenarioGenerator(baseOf(RAFT), { name: 'test', profile }));
    expect(bounds.length).toBeGreaterThan(0);
    expect(Math.min(...bounds)).toBeGreaterThanOrEqual(60_000_000);
  });

  it("depend only on the seed and the hunt's name", () => {
    const [one, other] = [generatorOf(RAFT), generatorOf(RAFT)];
    const seeds = firstSeeds(6);
    const documents = seeds.map((seed) => one.of(seed).document);
    expect(seeds.toReversed().map((seed) => other.of(seed + SEEDS_PER_SCENARIO - 1).document)).toEqual(
      documents.toReversed(),
    );
    expect(new Set(documents.map((document) => JSON.stringify(document))).size).toBe(seeds.length);
    expect(generatorOf(RAFT, 'other').of(1).document).not.toEqual(documents[0]);
  });

  it.each(protocols.map(({ name }) => name))('for %s run without violations', (name) => {
    const generator = generatorOf({ protocol: { use: name } });
    for (const seed of sized([5], [1, 5, 17])) expect([seed, violationsOf(generator, seed)]).toEqual([seed, []]);
  });

  it('keep the fields that the base scenario sets', () => {
    const generator = generatorOf({
      protocol: { use: 'raft', heartbeat: '40ms' },
      nodes: 5,
      clients: { count: 1 },
      network: { latency: '7ms' },
      run: { seeds: '1..9' },
      faults: [{ at: '100ms', pause: 'n2' }],
      expect: { always: ['election-safety'], sometimes: ['split-vote'] },
    });
    for (const seed of firstSeeds(20)) {
      const { options, nodes, clients, network, faults, expect: expected } = generator.of(seed).scenario;
      expect(options).toMatchObject({ heartbeat: 40_000 });
      expect(nodes.filter(({ joins }) => joins !== true)).toHaveLength(5);
      expect(clients.count).toBe(1);
      expect(network.latency).toMatchObject({ min: 7000, max: 7000 });
      expect(faults[0]).toMatchObject({ verb: 'pause' });
      expect(expected.always.map(({ property }) => property)).toContain('election-safety');
      expect(expected.sometimes).toEqual([]);
    }
  });

  it('never use options that give up a listed property', () => {
    const generator = generatorOf({ protocol: { use: 'quorum-replication' }, expect: { always: ['linearizable'] } });
    for (const seed of firstSeeds(sized(20, 40))) {
      const { protocol, options } = generator.of(seed).scenario;
      expect(protocol.promises!(options)).toContain('linearizable');
    }
  });

  it('make participants vote no at random only if liveness has no deadline', () => {
    const generator = generatorOf({ protocol: { use: 'two-phase-commit' } });
    const checksLiveness = firstSeeds(80)
      .map((seed) => generator.of(seed))
      .filter(({ kind, scenario }) => kind !== 'one-off' && scenario.options.voteYes !== 1)
      .map(({ scenario }) => scenario.expect.eventually.some(hasDeadline));
    expect(new Set(checksLiveness)).toEqual(new Set([false]));
  });

  it.each([
    ['100%', true],
    ['10%', false],
  ])('with voteYes: %s, require final reads to succeed: %s', (voteYes, isRequired) => {
    const generator = generatorOf({ protocol: { use: 'two-phase-commit', voteYes } });
    const checks = firstSeeds(40).flatMap((seed) => generator.of(seed).scenario.expect.eventually);
    expect(checks.some(({ property }) => property === 'reads-converge')).toBe(isRequired);
  });

  it('check convergence, and progress during faults that never heal', () => {
    const generator = generatorOf(RAFT);
    const scenarios = Array.from({ length: 28 }, (_, turn) => generator.of(seedOfTurn(turn)).scenario);
    const checked = scenarios.flatMap(({ faults, expect: { eventually } }) => {
      const isPersistent = faults.some(({ lasts }) => lasts === 'forever');
      return eventually.map(({ property, after }) => `${property} ${isPersistent ? 'persistent' : after.kind}`);
    });
    expect(checked).toEqual(expect.arrayContaining(['converged settle', 'progress persistent', 'progress anytime']));
  });

  it('check convergence after a removal only if the removed server cannot disrupt the leader', () => {
    const checksConvergence = (checkQuorum: boolean) => {
      const generator = generatorOf({ protocol: { use: 'raft', preVote: true, checkQuorum } });
      const removing = firstSeeds(200)
        .map((seed) => generator.of(seed))
        .filter(({ document }) => JSON.stringify(document.faults ?? []).includes('"remove"'));
      expect(removing).not.toEqual([]);
      return removing.some(({ scenario }) =>
        scenario.expect.eventually.some(({ property }) => property === 'converged'),
      );
    };
    expect([true, false].map(checksConvergence)).toEqual([true, false]);
  });

  it.each([
    ['150..300ms', '50ms'],
    ['10..20s', '3s'],
  ])('expose a durability bug to clients if the election timeout is %s', (electionTimeout, heartbeat) => {
    const protocol = { use: 'raft', electionTimeout, heartbeat };
    const generator = generatorOf({ protocol, bug: 'term-not-persisted', expect: { always: ['linearizable'] } });
    expect(firstViolation(generator, 'rivals', 400)).toBe('linearizable');
  });

  it('expose the bug byzantine-generals silence-is-consent through ic1-same-plan', () => {
    const generator = generatorOf({ protocol: { use: 'byzantine-generals' }, bug: 'silence-is-consent' });
    expect(firstViolation(generator, 'cascade', 1000)).toBe('ic1-same-plan');
  });

  it.each(['outage-in-window', 'own-pause-counted'])('expose the late detection of %s under a written limit', (bug) => {
    const eventually = [{ 'strong-completeness': true, within: '2s', after: 'settle' }];
    const generator = generatorOf({ protocol: { use: 'phi-accrual' }, bug, expect: { eventually } });
    expect(firstViolation(generator, 'second-failure', 1000)).toBe('strong-completeness');
  });

  it('count a replica that catches up late as slow convergence, not as a failure', () => {
    const base = baseOf(RAFT);
    const document = {
      ...RAFT,
      scenario: 'late',
      clients: { count: 1, rate: '2/s' },
      run: { for: '3s', settle: '1s' },
      faults: [{ at: '1s', crash: 'follower' }],
      expect: { eventually: [{ converged: true, within: '100us', after: 'settle' }] },
    };
    const draft = { document, scenario: base.load(document).scenarios[0]! };
    const resultOf = (generated: GeneratedScenario) =>
      withoutPause(runGenerated(generated, 1, { strict: false })).result;
    expect(resultOf({ kind: 'late', ...draft }).verdict).toBe('fail');
    const extended = resultOf({ kind: 'late', ...draft, awaitsRepairs: true });
    expect(extended).toMatchObject({ verdict: 'pass', facts: [{ kind: 'needed-more-time', property: 'converged' }] });
  });

  it("make a client's clock jump only if servers see that clock", () => {
    const jumps = (use: string) => {
      const generator = generatorOf({ protocol: { use } });
      return firstSeeds(8).some((seed) => JSON.stringify(generator.of(seed).document).includes('"clock":"c1"'));
    };
    expect(['multi-primary', 'quorum-replication'].map(jumps)).toEqual([true, false]);
    const { scenario } = baseOf({
      protocol: { use: 'multi-primary' },
      bug: 'believes-clocks',
      clients: { workload: 'register', count: 1, keys: 1 },
      run: { for: '1s', settle: '0s' },
      faults: [{ at: '500ms', clock: 'c1', jump: '-1s' }],
    });
    expect(runSeed(scenario, 1).result.violations.map(({ property }) => property)).toContain('read-your-writes');
  });

  it('combine one Byzantine node with partitions, but never with a second faulty node', () => {
    const generator = generatorOf({ protocol: { use: 'pbft' } });
    const entries = firstSeeds(24)
      .map((seed) => generator.of(seed))
      .filter(({ kind }) => kind !== 'one-off')
      .flatMap(({ scenario }) => scenario.nemesis?.entries ?? []);
    const limited = (verb: string) => [
      ...new Set(entries.filter((each) => each.verb === verb).map((each) => each.keepMajority)),
    ];
    expect(['byzantine', 'crash', 'partition'].map(limited)).toEqual([[true], [true], [false]]);
  });

  it('expose locks that are never released, although every transaction gets a response', () => {
    const fixed = { protocol: { use: 'two-phase-commit' }, bug: 'does-not-resend' };
    const generator = generatorOf({ ...fixed, expect: { always: ['conservation'] } });
    const isFound = (seed: number) =>
      generator.of(seed).screening?.clients.finaleUs != null &&
      [0, 1, 2, 3].some((offset) => violationsOf(generator, seed + offset).includes('reads-converge'));
    expect(firstSeeds(160).some(isFound)).toBe(true);
  });

  it('check reads-converge if the scenario lists it', () => {
    const isChecked = (eventually: readonly Document[]) => {
      const generator = generatorOf({ protocol: { use: 'multi-primary' }, expect: { always: [], eventually } });
      const expectations = firstSeeds(12).flatMap((seed) => generator.of(seed).scenario.expect.eventually);
      return expectations.some(({ property }) => property === 'reads-converge');
    };
    expect(isChecked([{ 'reads-converge': true }])).toBe(true);
    expect(isChecked([])).toBe(false);
  });

  it('raise no false alarm if the election timeout is long', () => {
    const generator = generatorOf({ protocol: { use: 'raft', electionTimeout: '10..20s', heartbeat: '3s' } });
    expect(firstSeeds(sized(10, 20)).flatMap((seed) => violationsOf(generator, seed))).toEqual([]);
  });
});

describe('a protocol without `survives`', () => {
  const { survives: _survives, ...undeclared } = protocols.find(({ name }) => name === 'raft')!;
  const custom = defineProtocol({ ...undeclared, name: 'mine', cooperates: [] } as never);
  const base = (fields: Document) =>
    new BaseScenario({ scenario: 'test', protocol: { use: './mine.js' }, ...fields }, 'test.yaml', {
      ...registry,
      custom,
    });

  it('gets process and network faults in a hunt', () => {
    const generator = new ScenarioGenerator(base({}), { name: 'test', profile: profileOf(RAFT) });
    const verbs = firstSeeds(10).flatMap((seed) => {
      const { faults, nemesis } = generator.of(seed).scenario;
      return [...faults, ...(nemesis?.entries ?? [])].map(({ verb }) => verb);
    });
    expect(verbs).toEqual(expect.arrayContaining(['crash', 'isolate', 'link', 'message']));
  });

  it('gets the default faults from a named nemesis', () => {
    const verbs = base({ nemesis: 'default' }).scenario.nemesis!.entries.map(({ verb }) => verb);
    expect(verbs).toEqual(expect.arrayContaining(['crash', 'pause', 'partition']));
  });
});

it("makes a program's clients send an operation again only if the scenario's own clients do", () => {
  const program = defineAsync({ name: 'store', about: 'A store.', main: './store.js', workloads: ['register'] });
  const profile = profileOf(RAFT);
  const scenarios = sized(30, 80);
  const resendingWith = (clients: Document) => {
    const fixed = { scenario: 'test', protocol: { use: 'store' }, clients };
    const base = new BaseScenario(fixed, 'test.yaml', { ...registry, protocols: [program] });
    const generator = new ScenarioGenerator(base, { name: 'test', profile });
    return firstSeeds(scenarios)
      .map((seed) => generator.of(seed).scenario.clients)
      .filter(({ retry, hedgeUs }) => retry.attempts > 1 || hedgeUs != null).length;
  };
  expect(resendingWith({ count: 2 })).toBe(0);
  expect(resendingWith({ count: 2, retry: { attempts: 3 } })).toBe(scenarios);
});

it('gives clients time for their final reads', () => {
  const program = defineAsync({ name: 'store', about: 'A store.', main: './store.js', workloads: ['g-set'] });
  const fixed = { scenario: 'test', protocol: { use: 'store' } };
  const base = new BaseScenario(fixed, 'test.yaml', { ...registry, protocols: [program] });
  const generator = new ScenarioGenerator(base, { name: 'test', profile: profileOf(RAFT) });
  const roundTrips = firstSeeds(sized(60, 200)).map((seed) => {
    const { clients, network } = generator.of(seed).scenario;
    return clients.timeoutUs / (2 * network.latency.mean);
  });
  expect(Math.min(...roundTrips)).toBeGreaterThanOrEqual(2);
});

describe('`after: anytime`', () => {
  const stalls = (outage: string) => {
    const { scenario } = baseOf({
      ...RAFT,
      nodes: 3,
      run: { for: '6s', settle: '1s' },
      faults: [{ at: '2s', crash: 'all', for: outage }],
    });
    const eventually = [
      { property: 'progress', withinUs: 1_200_000, hasWrittenLimit: true, after: { kind: 'anytime' }, position: null },
    ] as const;
    return runSeed({ ...scenario, expect: { ...scenario.expect, eventually } }, 1).result.violations.map(
      ({ message }) => message,
    );
  };

  it('reports a stall that ends before the settle phase, once', () => {
    expect(stalls('3s')).toEqual([expect.stringMatching(/^not within 1.2 s after 1.200 s: no response since 1.984 s/)]);
    expect(stalls('100ms')).toEqual([]);
  });
});

it('counts seeds without a successful operation as passed only if most seeds had one', () => {
  const { scenario } = baseOf({ ...RAFT, run: { for: '10ms', settle: '0s' } });
  const { result } = runSeed(scenario, 1);
  const tally = new HuntTally(scenario);
  tally.add({
    ...result,
    verdict: 'inconclusive',
    inconclusive: [{ property: 'history', why: 'none', isVacuous: true }],
  });
  tally.add(result);
  const notes = () => tally.diagnostics.filter(({ severity }) => severity === 'note').map(({ message }) => message);
  expect(tally.seeds).toMatchObject({ passed: 1, inconclusive: 1 });
  expect(notes()).toEqual([]);
  tally.add(result);
  expect(tally.seeds).toMatchObject({ passed: 3, inconclusive: 0 });
  expect(notes()).toEqual([expect.stringMatching(/^1 of the 3 seeds .* First seed 1: none$/)]);
});

it('gives the linearizability search of a hunt the same budget as that of a run', () => {
  const budgets: unknown[] = [];
  const create = (context: PropertyContext) => {
    budgets.push(context.searchBudget);
    return {};
  };
  const quorum = protocols.find(({ name }) => name === 'quorum-replication')!;
  const custom = { ...quorum, properties: [...quorum.properties, { name: 'spy', about: '', source: '', create }] };
  const fixed = { protocol: { use: './mine.js' }, run: { for: '300ms' }, expect: { always: ['spy', 'linearizable'] } };
  const { scenario } = new BaseScenario({ scenario: 'test', ...fixed }, 'test.yaml', { ...registry, custom });
  runSeed(scenario, 1);
  withoutPause(runGenerated({ kind: 'test', document: {}, scenario }, 1, { strict: false }));
  expect(budgets).toEqual([undefined, undefined]);
  expect(runSeed(scenario, 1, { searchBudget: 1 }).result.inconclusive).toContainEqual(
    expect.objectContaining({ property: 'linearizable', why: expect.stringMatching(/budget ran out/) }),
  );
});

describe('one-off scenarios', () => {
  it('set no deadline for the progress of clients that stop at settle', () => {
    const generator = generatorOf({ protocol: { use: 'zab' } });
    const stopping = firstSeeds(400)
      .map((seed) => generator.of(seed))
      .filter(({ kind }) => kind === 'one-off')
      .map(({ scenario }) => scenario)
      .filter(({ clients }) => clients.untilUs != null);
    expect(stopping).not.toEqual([]);
    for (const scenario of stopping)
      expect(scenario.expect.eventually.filter(hasDeadline).map(({ property }) => property)).toEqual(['converged']);
  });
});

describe('the scenarios that vary the workload', () => {
  const seeds = [5, 11, 17, 23].map(seedOfTurn);

  it('take every sixth turn of the rotation', () => {
    const generator = generatorOf(RAFT);
    const kinds = seeds.map((seed) => generator.of(seed).kind);
    expect(kinds).toEqual(['read-only-phases', 'contended-key', 'compound', 'idle-periods']);
  });

  it.each(['raft', 'multi-paxos', 'two-phase-commit', 'primary-backup'])('pass with %s', (use) => {
    const generator = generatorOf({ protocol: { use } });
    expect(seeds.flatMap((seed) => violationsOf(generator, seed))).toEqual([]);
  });
});

describe('compound faults', () => {
  const seeds = Array.from({ length: 24 }, (_, index) => 37 + index);

  it('give each seed its own scenario, whatever ran before it', () => {
    const [one, other] = [generatorOf(RAFT), generatorOf(RAFT)];
    const documents = seeds.map((seed) => JSON.stringify(one.of(seed).document));
    expect(seeds.toReversed().map((seed) => JSON.stringify(other.of(seed).document))).toEqual(documents.toReversed());
    // Three turns of the rotation, and three of compound faults.
    expect([new Set(documents).size, one.countOf(seeds[0]!, seeds.length)]).toEqual([15, 15]);
  });

  it('leave the number of faulty nodes to a nemesis if the protocol limits it', () => {
    const generator = generatorOf({ protocol: { use: 'pbft' } });
    const scenarios = [41, 42, 43, 44].map((seed) => generator.of(seed).scenario);
    const stops = ({ verb }: { readonly verb: string }) => ['crash', 'pause'].includes(verb);
    expect(scenarios.flatMap(({ faults }) => faults.filter(stops))).toEqual([]);
    const drawn = scenarios.flatMap(({ nemesis }) => nemesis?.entries.filter(stops) ?? []);
    expect(new Set(drawn.map(({ keepMajority }) => keepMajority))).toEqual(new Set([true]));
  });
});

it('keeps two nodes of a detector down for good, although it does not declare that it tolerates this', () => {
  const { progressDespite: _declared, ...undeclared } = protocols.find(({ name }) => name === 'heartbeat')!;
  const custom = defineProtocol({ ...undeclared, name: 'mine' } as never);
  const fixed = { scenario: 'test', protocol: { use: './mine.js' } };
  const base = new BaseScenario(fixed, 'test.yaml', { ...registry, custom });
  const generator = new ScenarioGenerator(base, { name: 'test', profile: withoutPause(probe(base)) });
  const { nodes, faults } = generator.of(25).scenario;
  const lost = faults.filter(({ lasts }) => lasts === 'forever').map(({ subject }) => JSON.stringify(subject));
  expect([nodes.length, new Set(lost).size]).toEqual([5, 2]);
  expect(violationsOf(generator, 25)).toEqual([]);
});

it.each([
  ['starts late', { at: '20s', crash: 'n1', for: '1s' }],
  ['lasts long', { at: '1s', isolate: 'n1', for: '8s' }],
])('makes room in one-off scenarios for a written fault that %s', (_, fault) => {
  const generator = generatorOf({ ...RAFT, faults: [fault] });
  for (const seed of firstSeeds(3)) expect(generator.of(seed).document.faults).toContainEqual(fault);
});
