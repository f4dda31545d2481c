import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { pluginOf } from '../../../src/core/runner/plugin.ts';
import { runSeed } from '../../../src/core/runner/run.ts';
import { withoutPause } from '../../../src/core/runner/turns.ts';
import { isCostly } from '../../../src/core/runner/work.ts';
import { probedTimers, probing } from '../../../src/core/scenario/periods/probe.ts';
import { reloadProtocols } from '../../../src/io/process-state.ts';
import { findWeakestCrash } from '../../../src/operations/jobs/programs/weakest-crash.ts';
import { ShrinkSearch } from '../../../src/operations/jobs/shrink/shrink.ts';
import { BaseScenario } from '../../../src/tools/hunt/generate/base-scenario.ts';
import { probe } from '../../../src/tools/hunt/generate/probe.ts';
import { DEFAULT_PROFILE } from '../../../src/tools/hunt/generate/profile.ts';
import { ScenarioGenerator } from '../../../src/tools/hunt/generate/scenario-generator.ts';
import { probeCacheOf } from '../../../src/tools/hunt/node/probe-cache.ts';
import { load, program, project } from './simulate.ts';

/** An empty loop counts as work, but takes almost no time. */
const loop = (iterations: number) => `for (let i = 0; i < ${iterations}; i += 1);`;
const server = (iterations: number) =>
  program(`(await import('node:fs')).readFileSync('settings.txt');
    node.serve(() => { ${loop(iterations)} return { outcome: 'ok', value: null }; });`);
const clients = { workload: 'lin-kv', mix: { read: 1 } };

async function subjectIn(directory: string, fields: object = { clients, nodes: 3, run: undefined }) {
  const { subjects, problems } = await load(directory, fields);
  expect(problems).toEqual([]);
  return subjects[0]!;
}

describe('the cost of a program', () => {
  async function mostOperations(iterations: number) {
    const base = BaseScenario.of(await subjectIn(project({ 'main.ts': server(iterations), 'settings.txt': '' })));
    const generator = new ScenarioGenerator(base, { name: '1', profile: withoutPause(probe(base)) });
    const all = Array.from({ length: 24 }, (_, index) => generator.of(index + 1).scenario);
    return Math.max(...all.map(({ clients, run }) => clients.count * clients.ratePerSecond! * run.forUs));
  }

  it('gives a costly program fewer operations than a cheap one', async () => {
    expect(await mostOperations(200_000)).toBeLessThan((await mostOperations(10)) / 2);
  });

  it('has valid scenarios of each kind that only costly programs get', async () => {
    const base = BaseScenario.of(await subjectIn(project({ 'main.ts': server(1) })));
    const programs = { writers: [], files: [], links: [], eventsPerSecond: 500, observed: ['role'] };
    const profile = { ...DEFAULT_PROFILE, hasLeader: true, programs, cost: { operationWork: 3000 } };
    const generator = new ScenarioGenerator(base, { name: '1', profile });
    const kinds = Array.from({ length: 12 }, (_, index) => generator.of(index + 1).kind);
    expect(kinds).toEqual(expect.arrayContaining(['hasty-successor', 'alternating-leaders']));
  });
});

it('reuses the probe of a costly program until its code or a file that it read has changed', async () => {
  const directory = project({ 'main.ts': server(1), 'settings.txt': 'old' });
  let probes = 0;
  const probesSoFar = async () => {
    const subject = await subjectIn(directory);
    const costly = function* () {
      probes += 1;
      yield* probe(BaseScenario.of(subject));
      return { ...DEFAULT_PROFILE, cost: { operationWork: 1 } };
    };
    withoutPause((await probeCacheOf(subject))!(costly));
    return probes;
  };
  expect([await probesSoFar(), await probesSoFar()]).toEqual([1, 1]);
  writeFileSync(join(directory, 'settings.txt'), 'new');
  expect([await probesSoFar(), await probesSoFar()]).toEqual([2, 2]);
  writeFileSync(join(directory, 'main.ts'), server(2));
  expect(await probesSoFar()).toBe(3);
});

it('reuses the periods of a program until its code, a variable or a file that it read has changed', async () => {
  const ticking = (factor: number) => `import { readFileSync } from 'node:fs';
    import { createServer } from 'node:net';
    createServer().listen(7000);
    setInterval(() => {}, ${factor} * readFileSync('period.txt', 'utf8') * process.env.FACTOR);`;
  const directory = project({ 'main.ts': ticking(1), 'period.txt': '100' });
  const probes = vi.spyOn(probing, 'run');
  onTestFinished(() => probes.mockRestore());
  const timersWith = async (FACTOR: string) => {
    const { scenario } = await subjectIn(directory, { nodes: 1, protocol: { main: './main.ts', env: { FACTOR } } });
    return probedTimers(scenario, pluginOf(scenario.protocol).probe!)[0]!;
  };
  const first = await timersWith('1');
  expect(first.phase?.lead.max).toBe(100_000);
  expect(await timersWith('1')).toEqual(first);
  expect(probes).toHaveBeenCalledTimes(1);
  expect((await timersWith('2')).longestUs).toBe(200_000);
  writeFileSync(join(directory, 'period.txt'), '300');
  expect((await timersWith('1')).longestUs).toBe(300_000);
  writeFileSync(join(directory, 'main.ts'), ticking(2));
  reloadProtocols();
  expect((await timersWith('1')).longestUs).toBe(600_000);
});

describe('a program that loses a file in a power failure', () => {
  const store = (iterations: number) =>
    program(`const fs = await import('node:fs');
      ${loop(iterations)}
      if (node.disk.get('started')) fs.readFileSync('data');
      fs.fsyncSync(fs.openSync('data', 'w'));
      await node.disk.set('started', true);
      node.handle('Nothing', () => {});`);
  const pauses = [100, 200, 300, 400].map((ms) => ({ at: `${ms}ms`, pause: 'n1', for: '1ms' }));
  const faults = [...pauses, { at: '1s', crash: 'n1', unsynced: 'lost', for: '10ms' }];

  async function planOf(iterations: number) {
    const { document, scenario, registry } = await subjectIn(project({ 'main.ts': store(iterations) }), { faults });
    return { document, scenario, registry, file: scenario.file, seed: 1, strict: false };
  }

  it('is rerun with weaker crashes', async () => {
    const plan = await planOf(1);
    const weakest = withoutPause(findWeakestCrash(plan, runSeed(plan.scenario, 1, { record: true })));
    expect(weakest?.kind).toBe('posix');
  });

  it('is not advised to rely on ext4 if it never syncs, although some crashes on ext4 keep its data', async () => {
    const main = program(`const fs = await import('node:fs');
      if (node.disk.get('started') && fs.readFileSync('data', 'utf8') !== 'c') throw new Error('lost');
      await node.disk.set('started', true);
      for (const text of 'abc') fs.writeFileSync('data', text);
      node.handle('Nothing', () => {});`);
    const crash = { at: '1s', crash: 'n1', for: '10ms' };
    const subject = await subjectIn(project({ 'main.ts': main }), { faults: [crash] });
    const kinds = Array.from({ length: 12 }, (_, index) => {
      const plan = { ...subject, file: subject.scenario.file, seed: index + 1, strict: false };
      return withoutPause(findWeakestCrash(plan, runSeed(plan.scenario, plan.seed, { record: true })))?.kind;
    });
    expect(new Set(kinds)).toEqual(new Set([undefined, 'ext4']));
  });

  it('is shrunk in a few runs if its work makes it costly', async () => {
    const search = new ShrinkSearch(await planOf(5_000_000));
    search.run();
    const { before, after, runs } = search.found!;
    expect(isCostly(before.result)).toBe(true);
    expect(after.result.faults.map(({ verb }) => verb)).toEqual(['crash']);
    expect(runs).toBeLessThan(15);
  });
});
