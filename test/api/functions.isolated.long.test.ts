import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { RunResult } from '../../src/core/runner/scenario-result.ts';
import { inheritedFlags } from '../../src/operations/workers/process.ts';
import { bytesOf } from '../../src/tools/explore/node/index.ts';
import { passing } from '../cli/binary.ts';
import { library, written } from './built.ts';

const { explore, InvalidScenarioError, reloadProtocols, replay, run, shrink, WorkerPool } = library;

/** A scenario of one node that runs `handler` once. It fails if the handler calls `this.fail()`. */
function withHandler(handler: string, imports = '', files: Readonly<Record<string, string>> = {}): string {
  return written({
    'one.yaml': 'scenario: one\nprotocol: ./one.js\nrun: { for: 10ms, settle: 0s, seeds: 1..8 }\n',
    'one.js': `import { defineProtocol, Node } from 'splitbrain';
${imports}
class One extends Node {
  onStart() { this.setTimer('Tick', 1000); }
  onTickTimeout() { ${handler} }
  fail() { this.observe({ kind: 'one:failed' }); }
}
export default defineProtocol({
  name: 'one', about: 'Ticks once.', nodes: 1, node: One, receives: {}, timers: { Tick: true },
  properties: [{
    name: 'never-fails', about: 'No node fails.', source: 'one.js',
    create: ({ violate }) => ({ onOneFailed: (node) => violate([node], 'It failed.') }),
  }],
});`,
    ...files,
  });
}

function sharedPool() {
  const pool = new WorkerPool({ size: 1 });
  onTestFinished(() => pool.close());
  return pool;
}

async function runsOf(...[input, options]: Parameters<typeof run>): Promise<readonly RunResult[]> {
  const runs: RunResult[] = [];
  await run(input, { ...options, onRun: (each) => runs.push(each) });
  return runs;
}

describe('run', () => {
  it('gives the same runs for a path, a URL, YAML text and an object', async () => {
    const file = written({ 'a.yaml': 'scenario: a\nprotocol: paxos\nnodes: 3\n' });
    const inputs = [file, pathToFileURL(file), { text: 'scenario: a\nprotocol: paxos\nnodes: 3' }];
    const runs = await runsOf([...inputs.slice(1), { scenario: 'a', protocol: 'paxos', nodes: 3 }], { seed: 4 });
    const [first] = await runsOf(file, { seed: 4 });
    expect(runs.map(({ hash }) => hash)).toEqual([first!.hash, first!.hash, first!.hash]);
    expect((await runsOf(file, { seed: 4, set: { nodes: 5 } }))[0]!.hash).not.toBe(first!.hash);
  });

  it('returns a failure as plain data, and leaves the process as it was', async () => {
    const globals = () => [
      console,
      process.abort,
      ...['SIGINT', 'uncaughtException'].map((name) => process.listenerCount(name)),
    ];
    const before = globals();
    const writes = [vi.spyOn(process.stdout, 'write'), vi.spyOn(process.stderr, 'write')];
    onTestFinished(() => void vi.restoreAllMocks());
    const report = await run(withHandler('if (this.random() < 0.5) this.fail();'), { jobs: 1 });
    expect(writes.flatMap(({ mock }) => mock.calls)).toEqual([]);
    expect(globals().map((each, index) => each === before[index])).not.toContain(false);
    expect(structuredClone(report)).toEqual(report);
    expect(report).toMatchObject({ verdict: 'fail', lost: [], text: expect.stringContaining('It failed.') });
    expect(report.scenarios[0]!.failure).toMatchObject({ violation: { property: 'never-fails' } });
  });

  it('rejects with every problem of invalid scenarios', async () => {
    const error = await run([
      { text: 'scenario: a\nprotocol: rfat' },
      { scenario: 'b', protocol: 'raft', ndoes: 3 },
    ]).catch((thrown) => thrown);
    expect(error).toBeInstanceOf(InvalidScenarioError);
    expect(error.problems).toEqual([expect.stringContaining("'raft'"), expect.stringContaining("'nodes'")]);
  });

  it('resolves with the finished seeds when it is aborted', async () => {
    const controller = new AbortController();
    const options = { seeds: 100_000, jobs: 1, signal: controller.signal, onProgress: () => controller.abort() };
    const { verdict, stopped, scenarios } = await run(withHandler(''), options);
    expect([verdict, stopped]).toEqual(['inconclusive', 'interrupt']);
    expect(scenarios[0]!.seeds.run).toBeGreaterThan(0);
  });

  it('loses exactly the seeds that end their worker', async () => {
    const failing = (await runsOf(withHandler('if (this.random() < 0.5) this.fail();'), { jobs: 1 }))
      .filter(({ verdict }) => verdict === 'fail')
      .map(({ seed }) => seed);
    const { verdict, lost, scenarios } = await run(withHandler('if (this.random() < 0.5) process.exit(3);'), {
      jobs: 1,
    });
    expect(failing.length).toBeGreaterThan(0);
    expect(lost).toEqual([{ scenario: 'one', seeds: failing, reason: expect.stringContaining('exited with code 3') }]);
    expect([verdict, scenarios[0]!.seeds.passed]).toEqual(['inconclusive', 8 - failing.length]);
  });

  it('derives the same seeds from the same string, and rejects malformed ones', async () => {
    const seedsOf = async (seeds: string) => (await runsOf({ text: passing }, { seeds })).map(({ seed }) => seed);
    const first = await seedsOf('3@4f2a9c1');
    expect(new Set(first).size).toBe(3);
    expect(await seedsOf('3@4f2a9c1')).toEqual(first);
    expect(await seedsOf('3@4f2a9c2')).not.toEqual(first);
    for (const seeds of ['0@x', '5@', 'x@y', '99999999999@x'])
      await expect(seedsOf(seeds)).rejects.toThrow('--seeds N@TEXT takes');
  });

  it('gives the same hash with recording, strict mode and a determinism check', async () => {
    const { result } = await replay({ text: passing }, { seed: 3 });
    for (const options of [{}, { strict: true }, { checkDeterminism: true }])
      expect((await runsOf({ text: passing }, { seed: 3, ...options }))[0]!.hash).toBe(result!.hash);
  });

  it('stops at the first failing seed with bail, and later with maxFailures', async () => {
    const [file, pool] = [withHandler('if (this.random() < 0.5) this.fail();'), sharedPool()];
    const all = await runsOf(file, { pool });
    const failed = all.filter(({ verdict }) => verdict === 'fail').map(({ seed }) => seed);
    expect(failed.length).toBeGreaterThan(1);
    expect(await runsOf(file, { pool, bail: true })).toEqual(all.slice(0, failed[0]));
    expect(await runsOf(file, { pool, maxFailures: 2 })).toEqual(all.slice(0, failed[1]));
  });
});

it('reloadProtocols reads an imported JSON file again', async () => {
  const imports = "import settings from './settings.json' with { type: 'json' };";
  const file = withHandler('if (settings.fails) this.fail();', imports, { 'settings.json': '{ "fails": false }' });
  expect(await runsOf(file, { seed: 1, jobs: 1 })).toMatchObject([{ verdict: 'pass' }]);
  writeFileSync(join(dirname(file), 'settings.json'), '{ "fails": true }');
  reloadProtocols();
  expect(await runsOf(file, { seed: 1, jobs: 1 })).toMatchObject([{ verdict: 'fail' }]);
});

describe('a shared pool', () => {
  it('keeps its worker, which reads edited imports after reloadProtocols', async () => {
    const handler = 'this.observe({ kind: "one:pid", pid: process.pid }); if (fails) this.fail();';
    const file = withHandler(handler, "import { fails } from './fails.mjs';", {
      'fails.mjs': 'export const fails = false;',
    });
    const pool = sharedPool();
    const attempt = async () => {
      const { result, trace } = await replay(file, { seed: 1, pool });
      return { verdict: result!.verdict, pid: /"pid":(\d+)/.exec(JSON.stringify(trace))![1] };
    };
    const first = await attempt();
    expect(first.verdict).toBe('pass');
    expect(first.pid).not.toBe(String(process.pid));
    writeFileSync(join(dirname(file), 'fails.mjs'), 'export const fails = true;');
    expect(await attempt()).toEqual(first);
    reloadProtocols();
    expect(await attempt()).toEqual({ ...first, verdict: 'fail' });
  });

  it('serves shrink and explore, and survives their usage errors', async () => {
    const [file, pool] = [withHandler('this.fail();'), sharedPool()];
    await expect(shrink({ text: passing }, { seed: 1, pool })).rejects.toThrow('there is nothing to shrink');
    await expect(explore({ scenario: 'a', protocol: 'heartbeat' }, { pool })).rejects.toThrow('cannot be explored');
    const { shrunk } = await shrink(file, { seed: 1, pool, set: { nodes: 3 } });
    expect(shrunk).toMatchObject({ end: 'minimal', after: { document: { nodes: 1 } } });
    expect((await run({ text: shrunk!.text, file }, { pool })).verdict).toBe('fail');
    const explored = await explore(file, { pool });
    expect(explored).toMatchObject({
      verdict: 'fail',
      artifact: null,
      found: { finding: { property: 'never-fails' } },
    });
    expect(structuredClone(explored)).toEqual(explored);
  });
});

it("explore uses at most half of a container's memory by default", () => {
  expect(bytesOf(undefined, 2 ** 27)).toBe(2 ** 26);
  expect(bytesOf(undefined, 0)).toBeGreaterThan(2 ** 26);
  expect(bytesOf('1.5GB', 2 ** 27)).toBe(1.5 * 2 ** 30);
});

it("workers inherit Node's memory limits and loaders, but not the program to run", () => {
  const flags = ['--input-type=module', '--max-old-space-size=64', '-e', 'run()', '--import', 'tsx', '--inspect=9229'];
  expect(inheritedFlags(flags)).toEqual(['--max-old-space-size=64', '--import', 'tsx']);
});
