import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { drawFaults, drawNetwork } from '../../../src/core/faults/nemesis.ts';
import { runSeed } from '../../../src/core/runner/run.ts';
import type { RunResult, TraceRow } from '../../../src/core/runner/scenario-result.ts';
import type { Scenario } from '../../../src/core/scenario/scenario.ts';
import { pinned } from '../../../src/operations/jobs/shrink/pin.ts';
import { sized } from '../../size.ts';
import { recorded, scenarioOf, scenariosOf } from '../runner/scenario-of.ts';
import { roles } from './roles-protocol.ts';

const TEN_SECONDS =
  'network: { latency: 1ms }\nrun: { for: 10s, settle: 1s }\nexpect: { always: [], eventually: [] }\n';

function run(nemesis: string, seed: number, nodes = 5) {
  return recorded(scenarioOf(`nodes: ${nodes}\n${TEN_SECONDS}nemesis:\n${nemesis}`, roles), seed);
}

function fails(scenario: Scenario, seed: number): boolean {
  return runSeed(scenario, seed, { withoutMetrics: true, stopAtViolation: true }).result.violations.length > 0;
}

/** Calls back with the running nodes and cut links after each change to them. */
function watch(
  trace: readonly TraceRow[],
  nodes: number,
  look: (up: ReadonlySet<string>, cut: ReadonlySet<string>) => void,
) {
  const up = new Set(Array.from({ length: nodes }, (_, index) => `n${index + 1}`));
  const holds = new Map<string, number>();
  const change = (key: string, by: number) => {
    holds.set(key, (holds.get(key) ?? 0) + by);
    if (holds.get(key) === 0) holds.delete(key);
  };
  let instant = 0;
  let isChanged = true;
  for (const row of trace) {
    if (row.timeUs > instant && isChanged) look(up, new Set(holds.keys()));
    isChanged &&= row.timeUs === instant;
    instant = row.timeUs;
    isChanged ||= ['crash', 'pause', 'restart', 'resume', 'fault'].includes(row.kind);
    if (row.kind === 'crash' || row.kind === 'pause') up.delete(row.node!);
    if (row.kind === 'restart' || row.kind === 'resume') up.add(row.node!);
    if (row.kind !== 'fault') continue;
    for (const [from, to] of row.cut as readonly (readonly [string, string])[]) {
      change(`${from} ${to}`, row.phase === 'start' ? 1 : -1);
    }
  }
}

/** Returns the size of the largest fully connected group of running nodes. */
function largestGroup(up: ReadonlySet<string>, cut: ReadonlySet<string>): number {
  const nodes = [...up];
  let best = 0;
  for (let choice = 0; choice < 2 ** nodes.length; choice += 1) {
    const group = nodes.filter((_, bit) => (choice & (1 << bit)) !== 0);
    const isWhole = group.every((a) => group.every((b) => a === b || !cut.has(`${a} ${b}`)));
    if (isWhole) best = Math.max(best, group.length);
  }
  return best;
}

const wild = `  - { crash: any, every: 700ms, for: 200ms..2s, keep: majority }
  - { pause: any, every: 900ms, for: 200ms..2s, keep: majority }
  - { partition: random, every: 1s, for: 200ms..2s, keep: majority }
  - { isolate: any, every: 1s, for: 200ms..2s, keep: majority }
  - { block: { from: any, to: any }, every: 500ms, for: 200ms..2s, keep: majority }
`;

describe('keep: majority', () => {
  it('always leaves a connected, running majority', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: 1e6 }), fc.integer({ min: 3, max: 6 }), (seed, nodes) => {
        let least = nodes;
        const { result, trace } = run(wild, seed, nodes);
        watch(trace, nodes, (up, cut) => {
          least = Math.min(least, largestGroup(up, cut));
        });
        expect(least).toBeGreaterThanOrEqual(Math.floor(nodes / 2) + 1);
        expect(result.faults.length).toBeGreaterThan(5);
      }),
      { numRuns: sized(3, 50), seed: 7 },
    );
  });

  it('is necessary: without it, the majority is sometimes lost', () => {
    const { trace } = run(wild.replaceAll(', keep: majority', ''), 1);
    let least = 5;
    watch(trace, 5, (up, cut) => {
      least = Math.min(least, largestGroup(up, cut));
    });
    expect(least).toBeLessThan(3);
  });
});

describe('an event-triggered random fault', () => {
  const text = `nodes: 3\nclients: { count: 2, rate: 40/s }\ndisk: { sync: 5ms }\nrun: { for: 6s, settle: 1s }\nexpect: { always: all }\n`;
  const strike = (entry: string, seed = 1) => recorded(scenarioOf(`${text}nemesis: [${entry}]\n`), seed);

  it('fires repeatedly, in the middle of a write', () => {
    const { result, trace } = strike('{ when: { write: log, node: follower }, chance: 10%, crash: sender, for: 50ms }');
    expect(result.faults.length).toBeGreaterThan(5);
    const crashes = trace.filter(({ kind }) => kind === 'crash');
    expect(crashes.every(({ lostWrites }) => (lostWrites as number) > 0)).toBe(true);
    const writes = trace.filter((row) => row.kind === 'append' || row.kind === 'truncate').map(({ timeUs }) => timeUs);
    expect(crashes.every(({ timeUs }) => writes.includes(timeUs))).toBe(true);
    expect(result.violations).toEqual([]);
  });

  it('fires with its probability, within its window and limits', () => {
    const entry = '{ when: { deliver: AppendEntries }, chance: 20%, message: drop, between: [2s, 5s] }';
    const [struck, all] = [1, 2, 3]
      .map((seed) => {
        const { result, trace } = strike(entry, seed);
        expect(result.faults.every(({ startUs }) => startUs >= 2_000_000 && startUs <= 5_000_000)).toBe(true);
        const arrived = trace.filter(({ kind, timeUs, message }) => {
          const isMeant = (message as { type?: string } | undefined)?.type === 'AppendEntries';
          return (kind === 'deliver' || kind === 'drop') && isMeant && timeUs >= 2_000_000 && timeUs <= 5_000_000;
        });
        return [result.faults.length, arrived.length] as const;
      })
      .reduce(([a, b], [c, d]) => [a + c, b + d]);
    expect(struck / all).toBeGreaterThan(0.17);
    expect(struck / all).toBeLessThan(0.23);
    const apart = strike('{ when: { write: log }, chance: 50%, pause: sender, for: 100ms, keep: majority }');
    watch(apart.trace, 3, (up) => expect(up.size).toBeGreaterThanOrEqual(2));
    expect(apart.result.faults.length).toBeGreaterThan(5);
  });

  it('finds an unpersisted vote that randomly timed faults miss', () => {
    const rest = `nodes: 5\nclients: 1\nrun: { for: 6s, settle: 0 }\nbug: vote-not-persisted\nexpect: { always: [election-safety], eventually: [] }\n`;
    const head = 'scenario: test\nprotocol: { use: raft, electionTimeout: 150..170ms }\n';
    const failing = (...nemesis: readonly string[]) => {
      const [scenario] = scenariosOf(`${head}${rest}nemesis: [${nemesis.join(', ')}]\n`);
      const seeds = Array.from({ length: 30 }, (_, index) => index + 20);
      return seeds.filter((seed) => fails(scenario!, seed)).length;
    };
    const aimed = failing(
      '{ when: { observe: leader }, chance: 80%, crash: sender, for: 200ms..1s }',
      '{ when: { send: RequestVoteReply, delay: 1ms }, chance: 50%, restart: sender }',
    );
    const blind = failing('{ crash: leader, every: 500ms, for: 200ms..1s }', '{ restart: any, every: 200ms }');
    expect(aimed).toBeGreaterThan(blind);
  });
});

describe('the hostile mix', () => {
  const documentWith = (nemesis: string) => ({
    ...{ scenario: 'test', protocol: 'two-phase-commit', bug: 'presumes-abort-after-commit', nemesis },
    run: { for: '3s', settle: '2s' },
  });
  const failing = (nemesis: string) => {
    const [scenario] = scenariosOf(JSON.stringify(documentWith(nemesis)));
    for (let seed = 1; seed <= 30; seed += 1) {
      if (fails(scenario!, seed)) return { scenario: scenario!, ...recorded(scenario!, seed) };
    }
    return null;
  };

  it('crashes the coordinator, which is needed to expose a lost decision', () => {
    expect(failing('default')).toBeNull();
    expect(failing('hostile')).not.toBeNull();
  });

  it('becomes an explicit timeline, with all fault options, when a run is pinned', () => {
    const { scenario, result, trace } = failing('hostile')!;
    const { nemesis, faults } = pinned(documentWith('hostile'), result, trace, scenario) as {
      readonly nemesis?: unknown;
      readonly faults: readonly Readonly<Record<string, unknown>>[];
    };
    expect(nemesis).toBeUndefined();
    expect(faults).toHaveLength(result.faults.length);
    expect(faults.some(({ crash }) => crash === 'coordinator1')).toBe(true);
    const torn = result.faults.map(({ entry }) => scenario.nemesis!.entries.find(({ path }) => path === entry)!);
    expect(faults.map((fault) => fault.torn === true)).toEqual(torn.map(({ modifiers }) => modifiers.torn === true));
  });
});

describe('a random network', () => {
  const text = `nodes: 3\nclients: { count: 2, rate: 40/s }\nrun: { for: 3s, settle: 1s }\nexpect: { always: all }\n`;
  const plan = (network: string) => scenarioOf(`${text}nemesis: { network: ${network} }\n`);

  it('varies by seed, from no degradation to the maximum', () => {
    const { nemesis } = plan('{ jitter: 100ms, loss: 20%, duplicate: 0 }');
    const drawn = Array.from({ length: 200 }, (_, seed) => drawNetwork(nemesis, String(seed))!.modifiers);
    for (const [name, most] of [
      ['jitter', 100_000],
      ['loss', 0.2],
    ] as const) {
      const values = drawn.map((modifiers) => modifiers[name] as number);
      expect(Math.min(...values)).toBeLessThan(most / 20);
      expect(Math.max(...values)).toBeGreaterThan(most * 0.95);
      expect(Math.max(...values)).toBeLessThanOrEqual(most);
    }
    expect(drawn.every(({ duplicate }) => duplicate === 0)).toBe(true);
    expect(drawNetwork(nemesis, '7')).toEqual(drawNetwork(nemesis, '7'));
  });

  it('also affects clients, and is restored at settle', () => {
    const { result, trace } = recorded(plan('{ jitter: 0, loss: 50%, duplicate: 50% }'), 3);
    expect(result.faults).toMatchObject([{ entry: 'nemesis.network', startUs: 0, endUs: 3_000_000 }]);
    expect(result.faults[0]!.nodes).toEqual(['n1', 'n2', 'n3', 'c1', 'c2']);
    const lost = trace.filter(({ kind, reason }) => kind === 'drop' && reason === 'loss');
    expect(lost.some(({ message }) => (message as { type: string }).type === 'Request')).toBe(true);
    expect(lost.filter(({ timeUs }) => timeUs > 3_010_000)).toEqual([]);
  });

  it('does not change the random choices of other faults', () => {
    const strikes = (network: string) => {
      const faults = '[{ crash: any, every: 500ms, for: 100ms }]';
      return drawFaults(scenarioOf(`${text}nemesis: { ${network}faults: ${faults} }\n`).nemesis, '1').map(
        ({ at }) => at,
      );
    };
    expect(strikes('network: { loss: 9% }, ')).toEqual(strikes(''));
  });
});

describe('a random fault', () => {
  const only = (verb: string, { faults }: RunResult) => faults.filter((fault) => fault.verb === verb);

  it('lasts for its full duration without interruption', () => {
    for (let seed = 1; seed <= sized(2, 5); seed += 1) {
      const { result, trace } = run('  - { partition: majority-minority, every: 2s, for: 500ms..2s, max: 1 }\n', seed);
      const cuts = trace.filter(({ kind }) => kind === 'fault');
      for (const { id, startUs, endUs } of only('partition', result)) {
        // Only settle may end it early.
        expect(endUs! - startUs >= 500_000 || endUs === 10_000_000).toBe(true);
        expect(endUs! - startUs).toBeLessThanOrEqual(2_000_000);
        const { cut } = cuts.find(({ fault, phase }) => fault === id && phase === 'start')!;
        const [from, to] = (cut as readonly (readonly [string, string])[])[0]!;
        const crossed = trace.filter((row) => row.kind === 'deliver' && row.from === from && row.node === to);
        expect(crossed.filter(({ timeUs }) => timeUs > startUs && timeUs < endUs!)).toEqual([]);
      }
    }
  });

  it('respects its limit on concurrent instances', () => {
    for (let seed = 1; seed <= sized(2, 5); seed += 1) {
      const { result } = run('  - { pause: any, every: 200ms, for: 1s..2s, max: 2 }\n', seed);
      const pauses = only('pause', result);
      for (const { startUs } of pauses) {
        const going = pauses.filter((other) => other.startUs <= startUs && other.endUs! > startUs);
        expect(going.length).toBeLessThanOrEqual(2);
      }
      expect(pauses.some(({ startUs }, index) => pauses.some((other, b) => b < index && other.endUs! > startUs))).toBe(
        true,
      );
    }
  });

  it('fires within its window, at exponential intervals or a fixed number of times', () => {
    const plan = scenarioOf(
      `${TEN_SECONDS}nemesis:\n  - { crash: any, every: 100ms, for: 1ms, between: [2s, 8s] }\n  - { restart: any, times: 7 }\n`,
      roles,
    ).nemesis;
    const gaps: number[] = [];
    for (let seed = 1; seed <= 100; seed += 1) {
      const strikes = drawFaults(plan, String(seed));
      const crashes = strikes.filter(({ entry }) => entry.verb === 'crash').map(({ at }) => at);
      expect(Math.min(...crashes)).toBeGreaterThanOrEqual(2_000_000);
      expect(Math.max(...crashes)).toBeLessThanOrEqual(8_000_000);
      expect(strikes.filter(({ entry }) => entry.verb === 'restart')).toHaveLength(7);
      gaps.push(...crashes.slice(1).map((at, index) => at - crashes[index]!));
    }
    const mean = gaps.reduce((sum, gap) => sum + gap, 0) / gaps.length;
    const deviation = Math.sqrt(gaps.reduce((sum, gap) => sum + (gap - mean) ** 2, 0) / gaps.length);
    // The mean and standard deviation of an exponential distribution are equal.
    expect(mean).toBeGreaterThan(97_000);
    expect(mean).toBeLessThan(103_000);
    expect(deviation).toBeGreaterThan(95_000);
    expect(deviation).toBeLessThan(105_000);
  });

  it('in a swarm is enabled for some seeds only, and at least one is always enabled', () => {
    const text = `${TEN_SECONDS}nemesis:\n  swarm: true\n  faults:\n    - { crash: any, every: 1s, for: 1ms }\n    - { pause: any, every: 1s, for: 1ms }\n`;
    const plan = scenarioOf(text, roles).nemesis;
    const mixes = new Map<string, number>();
    const counts = new Set<number>();
    for (let seed = 1; seed <= 200; seed += 1) {
      const strikes = drawFaults(plan, String(seed));
      const mix = [...new Set(strikes.map(({ entry }) => entry.verb))].sort().join(' ');
      mixes.set(mix, (mixes.get(mix) ?? 0) + 1);
      counts.add(strikes.length);
    }
    expect([...mixes.keys()].sort()).toEqual(['crash', 'crash pause', 'pause']);
    expect(Math.min(...mixes.values())).toBeGreaterThan(20);
    expect(Math.max(...counts) / Math.min(...counts)).toBeGreaterThan(4);
  });

  it('counts a node with a failing disk as down', () => {
    const text = `nodes: 3\nclients: { count: 2, rate: 20/s }\nrun: { for: 10s, settle: 1s }\nexpect: { always: all }\n`;
    const nemesis = `nemesis:\n  - { disk: any, fail-sync: true, every: 500ms, for: 1s, keep: majority }\n  - { crash: any, every: 500ms, for: 1s, keep: majority }\n`;
    for (let seed = 1; seed <= 5; seed += 1) {
      const { trace } = recorded(scenarioOf(text + nemesis), seed);
      watch(trace, 3, (up) => {
        expect(up.size).toBeGreaterThanOrEqual(2);
      });
    }
  });
});
