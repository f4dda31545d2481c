import { expect, it } from 'vitest';
import { defineProtocol, Node, type NodeId, type Reply, type Request } from '../../../src/api/index.ts';
import { runSeed } from '../../../src/core/runner/run.ts';
import { type Document, documentOf, loadScenarios } from '../../../src/core/scenario/index.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { ending, knownReductions, passes, rounderTimes } from '../../../src/operations/jobs/shrink/passes.ts';
import { ShrinkSearch } from '../../../src/operations/jobs/shrink/shrink.ts';
import { registryWith } from '../../../src/protocols/registry-with.ts';
import type { Failing } from '../../../src/report/results/shrinking.ts';

it('rounds the time of a fault, but never up to settle, where the fault would end immediately', () => {
  const document = { run: { for: '100ms' }, faults: [{ at: '65300us', crash: 'n1' }] };
  const times = [...rounderTimes({ document } as unknown as Failing)].map(({ faults }) => faults);
  expect(times).toEqual([[{ at: '70ms', crash: 'n1' }], [{ at: '65ms', crash: 'n1' }]]);
});

it.each(['1s', '200ms', '10ms'])('does not round a shortened fault back to its length of %s', (length) => {
  const reductionsOf = (document: Document) =>
    passes.flatMap((pass) => [...pass({ document, violation: { kind: 'safety' } } as unknown as Failing)]);
  const document = { faults: [{ at: '1s', crash: 'n1', for: length }] };
  expect(reductionsOf(document).flatMap(reductionsOf)).not.toContainEqual(document);
});

it('ends a run after its violation, even if the failure needs the position of a nemesis entry', () => {
  const late = { times: 1, pause: 'any', between: ['3s', 'end'] };
  const needed = { times: 1, crash: 'any', between: ['0s', '900ms'] };
  const document = { run: { for: '4s', settle: '0s' }, nemesis: [late, needed, late] };
  const failing = { document, violation: { kind: 'safety', atUs: 950_000 }, result: { faults: [] } };
  const run = { for: '1s', settle: '0s' };
  expect([...knownReductions(failing as unknown as Failing)]).toEqual([
    { run, faults: [], nemesis: [needed] },
    { run, faults: [], nemesis: [{ ...late, between: ['1s', 'end'] }, needed] },
  ]);
});

it('ends the windows of a nemesis with the run, because a later window makes the scenario invalid', () => {
  const during = (...between: string[]) => ({ times: 1, crash: 'any', between });
  const nemesis = [during('0s', '1s'), during('1s', '3s'), during('3s', 'end'), { every: '1s', crash: 'any' }];
  expect(ending({ nemesis }, 2_000_000, 0).nemesis).toEqual([nemesis[0], during('1s', 'end'), nemesis[3]]);
});

it('does not shrink a stall to a cluster that cannot tolerate its permanent fault', () => {
  const document = {
    protocol: { use: 'raft', batch: 1 },
    nodes: 3,
    faults: [{ at: '1s', crash: 'n1', for: 'forever' }],
  };
  const changes = (kind: string) =>
    passes
      .flatMap((pass) => [...pass({ document, violation: { kind } } as unknown as Failing)])
      .filter(({ nodes, protocol }) => nodes !== 3 || protocol !== document.protocol);
  expect(changes('liveness')).toEqual([]);
  expect(changes('safety')).toHaveLength(3);
});

it.each([0, 1, 2, 5])('keeps a self-contained failing scenario if it may use only %i runs', (trials) => {
  const seed = 3;
  const source = {
    file: 'up.yaml',
    text: 'scenario: up\nprotocol: paxos\nbug: own-value-always\nrun: { for: 2s, settle: 1s, seeds: 2..2 }\nnemesis: default\n',
    registry: defaultRegistry(),
  };
  const [scenario] = loadScenarios(source).scenarios;
  const search = new ShrinkSearch({
    ...{ document: documentOf(source)!, scenario: scenario!, seed, strict: false, registry: source.registry },
    ...{ file: source.file, maxRuns: trials },
  });
  search.run();
  const { document, violation } = search.found!.after;
  const [kept] = loadScenarios({ ...source, text: JSON.stringify(document) }).scenarios;
  expect(search.found).toMatchObject({ end: 'run-limit', runs: trials });
  expect(kept!.run.seeds).toEqual([{ first: seed, last: seed }]);
  expect(runSeed(kept!, seed).result.violations.map(({ property }) => property)).toContain(violation.property);
});

it.each([
  ['raft', 'sends-before-sync', 845, 'always: [linearizable]', 60],
  ['raft', 'stops-at-earlier-term', 1, 'always: []', 20],
  // Removing chunks leaves 22 faults here, and only an excerpt of the schedule gets further.
  ['multi-paxos', 'first-reported-value', 361, 'always: [linearizable], eventually: []', 500],
])(
  'shrinks recurring faults of %s with %s to at most 6 within a fixed number of runs',
  (protocol, bug, seed, checked, runs) => {
    const text = `scenario: churn
protocol: ${protocol}
bug: ${bug}
nodes: 3
clients: { count: 3, workload: counter, keys: 1, rate: 8/s }
run: { for: 5s, settle: 2100ms }
nemesis:
  - { isolate: leader, every: 400ms, for: 150..500ms, max: 1 }
  - { when: { observe: leader, delay: 10ms }, chance: 50%, isolate: sender, for: 150..500ms }
  - { crash: any, torn: true, every: 400ms, for: 1..20ms }
  - { block: { from: { any: 1 }, to: { any: 1 } }, every: 300ms, for: 150..500ms, max: 2 }
expect: { ${checked} }
`;
    const source = { file: 'churn.yaml', text, registry: defaultRegistry() };
    const scenario = loadScenarios(source).scenarios[0]!;
    const search = new ShrinkSearch({
      ...source,
      document: documentOf(source)!,
      scenario,
      seed,
      strict: false,
      maxRuns: runs,
    });
    for (const _ of search.steps()) if (search.found !== null && search.found.after.result.faults.length <= 6) break;
    const { before, after } = search.found!;
    expect(before.result.faults.length).toBeGreaterThanOrEqual(35);
    expect(after.result.faults.length).toBeLessThanOrEqual(6);
    const [kept] = loadScenarios({ ...source, text: JSON.stringify(after.document) }).scenarios;
    const again = runSeed(kept!, kept!.run.seeds[0]!.first).result;
    expect(again.violations.map(({ property }) => property)).toContain(before.violation.property);
  },
);

function shrunk(text: string, seed: number, limits: { readonly maxRuns?: number; readonly isBudgeted?: boolean }) {
  const source = { file: 'shrunk.yaml', text, registry: defaultRegistry() };
  const scenario = loadScenarios(source).scenarios[0]!;
  const search = new ShrinkSearch({
    ...source,
    document: documentOf(source)!,
    scenario,
    seed,
    strict: false,
    ...limits,
  });
  search.run();
  return search.found!;
}

const LOST_WRITES = `scenario: lost
protocol: raft
nodes: 3
clients: { count: 1, rate: 20/s, keys: 1, workload: counter }
run: { for: 4s, settle: 0s }
faults:
  - { at: 1us, block: { from: n1, to: n2 }, for: 1ms }
  - { at: 100ms, disk: all, lying-sync: true }
  - { at: 600ms, crash: all, for: 10ms }
  - { at: 3s, crash: n1, for: 10ms }
expect: { always: [linearizable], eventually: [] }
`;

it('first removes the faults after the violation and those without an effect', () => {
  const { after } = shrunk(LOST_WRITES, 1, { maxRuns: 4, isBudgeted: true });
  expect(after.result.faults.map(({ verb }) => verb)).toEqual(['disk', 'crash']);
});

it('keeps the metrics of the result, although candidates run without them', () => {
  const { before, after } = shrunk(LOST_WRITES, 1, { maxRuns: 8 });
  const [kept] = loadScenarios({
    file: 'a.yaml',
    text: JSON.stringify(after.document),
    registry: defaultRegistry(),
  }).scenarios;
  expect(after.result.events).toBeLessThan(before.result.events);
  expect(after.result).toEqual(runSeed(kept!, after.seed).result);
});

it('removes a disturbance without which only a few seeds of a hundred fail', () => {
  const text = `scenario: figure-8
protocol: { use: raft, batch: 1 }
bug: commits-earlier-terms
nodes: 4
clients: { count: 3, workload: counter, rate: 5/s }
network: { duplicate: 2.5% }
run: { for: 500ms, settle: 0s }
faults: [{ at: 220ms, restart: n4 }]
expect: { always: [committed-is-durable], eventually: [] }
`;
  // This seed passes without duplicates, so shrinking must find another one.
  expect(shrunk(text, 1734, {}).after.document.network).toBeUndefined();
});

it('removes an uneventful start, and clients that links name', () => {
  const text = `scenario: late
protocol: raft
nodes: 3
clients: { count: 4, rate: 10/s, keys: 1 }
network: { links: [{ from: c4, to: n1, latency: 1ms }] }
run: { for: 7s, settle: 0s }
faults: [{ at: 5s, disk: all, lying-sync: true }, { at: 5500ms, crash: all, for: 10ms }]
expect: { always: [linearizable], eventually: [] }
`;
  const source = { file: 'late.yaml', text, registry: defaultRegistry() };
  const scenario = loadScenarios(source).scenarios[0]!;
  const search = new ShrinkSearch({ ...source, document: documentOf(source)!, scenario, seed: 1, strict: false });
  search.run();
  const { after, end } = search.found!;
  expect(end).toBe('minimal');
  expect(after.result.virtualTimeUs).toBeLessThan(2_000_000);
  expect((after.document.clients as { count: number }).count).toBeLessThanOrEqual(2);
});

it('removes earlier faults that only raise the count of a later trigger, if it has a budget', () => {
  const workUs = 5_000_000;
  class Fragile extends Node<never> {
    override onStart() {
      if (this.now() >= workUs) throw new Error('interrupted');
      this.mark('started');
      this.setTimer('Work', workUs - this.now());
    }
    onWorkTimeout() {
      this.mark('started');
    }
  }
  const protocol = defineProtocol<never, 'Work'>({
    name: 'fragile',
    about: 'Fails if it restarts after it has started its work.',
    nodes: 1,
    node: Fragile,
    receives: {},
    timers: { Work: true },
    marks: { started: 'the node or its work has started' },
  });
  const faults = Array.from({ length: 12 }, (_, index) => ({ at: `${300 * (index + 1)}ms`, restart: 'n1' }));
  const nemesis = [{ when: { mark: 'started' }, chance: '100%', between: ['4s', '6s'], restart: 'n1' }];
  const document = { scenario: 'late', protocol: 'fragile', run: { for: '8s', settle: '0s' }, faults, nemesis };
  const source = { file: 'late.yaml', text: JSON.stringify(document), registry: registryWith([protocol]) };
  const scenario = loadScenarios(source).scenarios[0]!;
  const search = new ShrinkSearch({ ...source, document, scenario, seed: 1, strict: false, isBudgeted: true });
  search.run();
  expect(search.found!.after.result.faults.length).toBeLessThanOrEqual(5);
  expect(search.found!.end).toBe('minimal');
});

it('removes needless faults within 60 times the work of a long failing run, if it has a budget', () => {
  let ticks = 0;
  class Ticker extends Node<never> {
    starts = this.disk.cell('starts', 0);
    count = 0;
    override onStart() {
      this.starts.value += 1;
      this.setTimer('Tick', 1000);
    }
    onTickTimeout() {
      ticks += 1;
      this.count += 1;
      if (this.starts.value > 3 && this.count > 6000) throw new Error('worn out');
      this.setTimer('Tick', 1000);
    }
  }
  const protocol = defineProtocol<never, 'Tick'>({
    name: 'ticker',
    about: 'Fails long after its third restart.',
    nodes: 1,
    node: Ticker,
    receives: {},
    timers: { Tick: true },
    disk: ['starts'],
  });
  const faults = Array.from({ length: 12 }, (_, index) => ({ at: `${37 * (index + 1)}ms`, crash: 'n1', for: '7ms' }));
  const document = { scenario: 'worn', protocol: 'ticker', run: { for: '8s', settle: '0s' }, faults };
  const source = { file: 'worn.yaml', text: JSON.stringify(document), registry: registryWith([protocol]) };
  const scenario = loadScenarios(source).scenarios[0]!;
  const shrunk = (isBudgeted: boolean) => {
    ticks = 0;
    const search = new ShrinkSearch({ ...source, document, scenario, seed: 1, strict: false, isBudgeted });
    search.run();
    const { before, after } = search.found!;
    return { cost: ticks / before.result.events, faults: after.result.faults.length };
  };
  const [budgeted, complete] = [shrunk(true), shrunk(false)];
  expect(budgeted.cost).toBeLessThanOrEqual(60);
  expect(complete.cost).toBeGreaterThan(60);
  expect(budgeted.faults).toBe(3);
});

it('does not shrink a stall to a cluster that stalls without any fault', () => {
  type Hello = { type: 'Hello' };
  /** Serves only after a peer has greeted it, but forgets to greet again after a restart. */
  class Forgetful extends Node<Hello | Request | Reply> {
    private isReady = false;
    private readonly asked = this.disk.cell('asked', false);
    override onStart() {
      if (!this.asked.value) for (const peer of this.peers) this.send(peer, { type: 'Hello' });
      this.asked.value = true;
    }
    onHello() {
      this.isReady = true;
    }
    onRequest(from: NodeId, { session, sequence }: Request) {
      if (this.isReady) this.send(from, { type: 'Reply', session, sequence, result: { outcome: 'ok', value: null } });
    }
  }
  const registry = defaultRegistry(
    defineProtocol<Hello | Request, never>({
      ...{ name: 'forgetful', about: 'A test', node: Forgetful, nodes: 4, workloads: ['register'] },
      ...{ receives: { Hello: true, Request: true }, timers: {} },
    }),
  );
  const text = `scenario: stall
protocol: { use: ./forgetful.js }
clients: { count: 1, rate: 5/s }
faults: [{ at: 500ms, crash: all, for: 100ms }]
run: { for: 1s, settle: 2s }
expect: { always: [], eventually: [{ progress: true, within: 1s, after: settle }] }`;
  const source = { file: 'stall.yaml', text, registry };
  const { scenarios, problems } = loadScenarios(source);
  expect(problems).toEqual([]);
  const plan = { document: documentOf(source)!, scenario: scenarios[0]!, seed: 1, strict: false, registry };
  const search = new ShrinkSearch({ ...plan, file: source.file });
  search.run();
  expect(search.found!.after.document).toMatchObject({ nodes: 2, faults: [{ crash: ['n1', 'n2'] }] });
});

it('accepts no candidate that runs away after its violation', () => {
  type Token = { readonly type: 'Token'; readonly round: number };
  // A ring of one node sends to itself without delay.
  class Ring extends Node<Token, never> {
    override onStart(): void {
      if (this.id === 0) this.onToken(this.id, { type: 'Token', round: 0 });
    }

    onToken(_from: NodeId, { round }: Token): void {
      if (round === 30) this.mark('last-round');
      this.send(this.nodes[(this.id + 1) % this.nodes.length]!, { type: 'Token', round: round + 1 });
    }
  }
  const marks = { 'last-round': 'the token was passed thirty times' };
  const ring = defineProtocol<Token, never>({
    name: 'ring',
    about: 'A ring.',
    nodes: 3,
    node: Ring,
    receives: { Token: true },
    timers: {},
    marks,
  });
  const source = {
    file: 'ring.yaml',
    text: 'scenario: ring\nprotocol: ring\nrun: { for: 1s, settle: 0s, seeds: 1 }\nexpect: { never: [last-round] }\n',
    registry: registryWith([ring]),
  };
  const scenario = loadScenarios(source).scenarios[0]!;
  const search = new ShrinkSearch({ ...source, document: documentOf(source)!, scenario, seed: 1, strict: false });
  search.run();
  expect(search.found!.after.document.nodes).toBe(2);
});

it('shrinks a scenario that itself runs away after its violation', () => {
  class Storm extends Node<never, 'Retry'> {
    override onStart(): void {
      this.mark('started');
      this.onRetryTimeout();
    }

    onRetryTimeout(): void {
      this.setTimer('Retry', 0);
    }
  }
  const storm = defineProtocol<never, 'Retry'>({
    ...{ name: 'storm', about: 'A storm.', nodes: 2, node: Storm, receives: {}, timers: { Retry: true } },
    marks: { started: 'a node has started' },
  });
  const source = {
    file: 'storm.yaml',
    text: 'scenario: storm\nprotocol: storm\nrun: { for: 1s, settle: 0s, seeds: 1 }\nexpect: { never: [started] }\n',
    registry: registryWith([storm]),
  };
  const scenario = loadScenarios(source).scenarios[0]!;
  const search = new ShrinkSearch({ ...source, document: documentOf(source)!, scenario, seed: 1, strict: false });
  search.run();
  expect(search.found!.after.document.nodes).toBe(1);
});
