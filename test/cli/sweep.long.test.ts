import { spawn } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { sized } from '../size.ts';
import { binary, passing, splitbrain, temporaryDirectory } from './binary.ts';

/** A node that counts heartbeats, and dies or fails according to its options. Runs depend only on the seed. */
const mortal = `
import { defineProtocol, Node } from 'splitbrain';
import { appendFileSync, existsSync, writeFileSync } from 'node:fs';

const isWorker = process.send !== undefined;

// A module that fails to load takes its worker with it before any seed has run.
if (process.env.FAILS_TO_LOAD && isWorker && !existsSync('struck')) {
  writeFileSync('struck', '');
  throw new Error('this time it does not load');
}

const firstTime = (name) => {
  if (!isWorker || existsSync(name)) return false;
  writeFileSync(name, '');
  return true;
};
const deaths = {
  exit: () => process.exit(7),
  memory: () => { const hoard = []; for (;;) hoard.push(new Array(1000).fill(hoard.length)); },
  stray: () => setTimeout(() => { throw new Error('too late'); }, 0),
  hang: () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0),
};

class Mortal extends Node {
  beats = 0;
  onStart() { this.setTimer('Beat', 100_000); }
  onBeatTimeout() {
    this.beats += 1;
    if (this.random() < this.options.risk) this.strike();
    this.setTimer('Beat', 100_000);
  }
  strike() {
    const { way } = this.options;
    if (way === 'fail') {
      if (isWorker) appendFileSync('failures', 'x');
      throw new Error('struck');
    }
    if (deaths[way] !== undefined && (way === 'stray' || firstTime('struck'))) deaths[way]();
  }
}

export default defineProtocol({
  name: 'mortal',
  about: 'Dies of a seed.',
  node: Mortal,
  nodes: 1,
  receives: {},
  timers: { Beat: true },
  options: {
    risk: { kind: 'share', about: 'Of dying, at each beat.', default: '0%' },
    way: { kind: 'choice', of: ['none', 'exit', 'memory', 'stray', 'hang', 'fail'], about: 'How.', default: 'none' },
  },
  properties: [],
});
`;
const mortalScenario = `scenario: mortal
protocol: { use: ./mortal.mjs, risk: 0%, way: none }
clients: { count: 0 }
run: { for: 1s, settle: 0s, seeds: 1..130 }
expect: { always: [], eventually: [] }
`;

function directoryWith(files: Readonly<Record<string, string>>): string {
  const directory = temporaryDirectory();
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
  return directory;
}

const risky = (way: string) => ['--set', `protocol.way=${way}`, '--set', 'protocol.risk=0.3%'];
/** Enough seeds to start the workers at once. */
const many = `scenario: small
protocol: paxos
nodes: 3
run: { for: 100ms, settle: 500ms, seeds: 1..130 }
faults: [{ at: 10ms, crash: any, for: 50ms }]
`;

/** Reports of one command, by number of jobs. */
function reports(directory: string, args: readonly string[], ...jobs: readonly number[]) {
  return jobs.map((count) => {
    const file = join(directory, `jobs-${count}.json`);
    const answer = splitbrain(['run', ...args, '--jobs', String(count), '--reporter', `json=${file}`], { directory });
    return { code: answer.code, stdout: answer.stdout, report: readFileSync(file, 'utf8') };
  });
}

describe('a sweep over workers', () => {
  it('produces identical reports for any number of jobs', () => {
    const directory = directoryWith({ 'small.yaml': many });
    const [one, ...others] = reports(directory, ['small.yaml'], 1, ...sized([3], [2, 3]));
    expect(JSON.parse(one!.report).scenarios[0].runs).toHaveLength(130);
    for (const other of others) expect(other).toEqual(one);
  });

  it("reports a custom protocol's failures identically, including stack traces", () => {
    const directory = directoryWith({ 'mortal.mjs': mortal, 'mortal.yaml': mortalScenario });
    const [one, two] = reports(directory, ['mortal.yaml', ...risky('fail')], 1, 2);
    expect(one!.code).toBe(1);
    expect(one!.report).toContain('struck');
    expect(two).toEqual(one);
  });

  it('ends at the lowest failing seed with --bail, for any number of jobs', () => {
    const directory = directoryWith({ 'mortal.mjs': mortal, 'mortal.yaml': mortalScenario });
    const [one, two] = reports(directory, ['mortal.yaml', ...risky('fail'), '--bail'], 1, 2);
    const [scenario] = JSON.parse(one!.report).scenarios;
    expect(scenario.seeds.failed).toBe(1);
    expect(scenario.runs.at(-1).verdict).toBe('fail');
    expect(two).toEqual(one);
    const [three] = reports(directory, ['mortal.yaml', ...risky('fail'), '--max-failures', '2'], 2);
    expect(JSON.parse(three!.report).scenarios[0].seeds.failed).toBe(2);
  });

  it.each(['exit', 'memory', 'throw'])('loses no other seed when a worker dies: %s', (way) => {
    const directory = directoryWith({ 'mortal.mjs': mortal, 'mortal.yaml': mortalScenario });
    const throws = way === 'throw';
    const { code, stdout } = splitbrain(['run', 'mortal.yaml', '--jobs', '2', ...risky(throws ? 'none' : way)], {
      directory,
      environment: { NODE_OPTIONS: '--max-old-space-size=64', ...(throws ? { FAILS_TO_LOAD: '1' } : {}) },
    });
    expect(readdirSync(directory)).toContain('struck');
    expect(stdout).toContain('130 of 130 seeds');
    expect(code).toBe(0);
  });

  it('reports stray work in a worker as nondeterminism', () => {
    const directory = directoryWith({ 'mortal.mjs': mortal, 'mortal.yaml': mortalScenario });
    // Each lost seed costs a new worker.
    const settings = ['--seeds', '2', '--set', 'protocol.way=stray', '--set', 'protocol.risk=100%'];
    const { code, stderr } = splitbrain(['run', 'mortal.yaml', '--jobs', '2', ...settings], { directory });
    expect(stderr).toContain('NONDETERMINISM');
    expect(stderr).toContain('too late');
    expect(code).toBe(70);
  });

  it('stops at the time limit and reports which seeds ran', () => {
    const directory = directoryWith({ 'small.yaml': passing });
    const run = (seeds: string) =>
      splitbrain(['run', 'small.yaml', '--jobs', '1', '--seeds', seeds, '--time-budget', '0'], { directory });
    const few = run('1..40');
    expect(few.stderr).toMatch(/The time budget of 0 ran out.*\n {2}small: none of 40 seeds ran/);
    // A sweep without results must not pass.
    const many = run('1..1000000');
    expect(many.stderr).toMatch(/The time budget of 0 ran out.*\n {2}small: none of 1,000,000 seeds ran/);
    expect(many.stdout).toContain('INCONCLUSIVE  none of 1,000,000 seeds ran');
    expect(many.code).toBe(3);
  });

  it('says in every report how many seeds were planned and how many ran', () => {
    const directory = directoryWith({ 'small.yaml': passing, 'late.yaml': passing.replace('small', 'late') });
    const files = ['json=a.json', 'junit=a.xml', 'markdown=a.md', 'github=a.txt', 'default'];
    const options = ['--seeds', '1..40', '--time-budget', '0', ...files.flatMap((file) => ['--reporter', file])];
    const { stdout } = splitbrain(['run', 'small.yaml', 'late.yaml', ...options], { directory });
    const read = (file: string) => readFileSync(join(directory, file), 'utf8');
    const [small, late] = JSON.parse(read('a.json')).scenarios;
    expect(small.seeds.planned).toBe(40);
    expect(small.seeds.run).toBeLessThan(40);
    expect(late).toMatchObject({ verdict: 'inconclusive', seeds: { planned: 40, run: 0 }, runs: [] });
    const { run } = small.seeds;
    const missing = `${40 - run} of 40 seeds did not run`;
    expect(read('a.xml')).toContain(`message="${missing}. `);
    expect(read('a.xml')).toContain('message="40 of 40 seeds did not run. Let all seeds run"');
    expect(read('a.txt')).toContain(missing);
    for (const table of [read('a.md'), stdout]) {
      expect(table).toMatch(new RegExp(`\\b${run} (ran|passed), ${40 - run} not run`));
      expect(table).toContain(`2 scenarios, ${run} of 80 seeds`);
    }
  });

  it('reports the scenarios that --bail skipped', () => {
    const failing = mortalScenario.replace('risk: 0%, way: none', 'risk: 0.3%, way: fail');
    const files = { 'mortal.mjs': mortal, 'mortal.yaml': failing, 'small.yaml': passing };
    const [one] = reports(directoryWith(files), ['mortal.yaml', 'small.yaml', '--bail'], 2);
    expect(one!.code).toBe(1);
    const [first, second] = JSON.parse(one!.report).scenarios;
    expect(first).toMatchObject({ verdict: 'fail', seeds: { planned: 130, failed: 1 } });
    expect(second).toMatchObject({ verdict: 'inconclusive', seeds: { planned: 3, run: 0 } });
  });

  it.skipIf(process.platform === 'win32')('reports partial results on Ctrl-C with workers', async () => {
    const directory = directoryWith({ 'small.yaml': many.replace('1..130', '1..1000000') });
    const child = spawn(process.execPath, [binary, 'run', 'small.yaml', '--jobs', '2', '--reporter', 'ndjson'], {
      cwd: directory,
    });
    let stdout = '';
    let stderr = '';
    let interrupted = false;
    child.stderr.on('data', (chunk) => {
      stderr += String(chunk);
    });
    child.stdout.on('data', (chunk) => {
      stdout += String(chunk);
      if (interrupted || stdout.split('\n').length < 70) return;
      interrupted = true;
      child.kill('SIGINT');
    });
    const code = await new Promise((resolve) => child.on('close', resolve));
    expect(code).toBe(130);
    expect(stderr).toContain('Interrupted: the results are partial.');
    const lines = stdout
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line));
    expect(lines[0]).toMatchObject({ type: 'head', schemaVersion: 2 });
    const seedsOfAll = { planned: 1_000_000, run: lines.length - 2 };
    expect(lines.at(-1)).toMatchObject({ type: 'scenario', verdict: 'inconclusive', seeds: seedsOfAll });
    // Seeds that another worker had not finished leave gaps.
    const seeds = lines.slice(1, -1).map(({ seed }) => seed);
    expect(seeds).toEqual([...new Set(seeds)].sort((a, b) => a - b));
  });

  it.skipIf(process.platform === 'win32')('keeps failures that follow an unfinished seed on Ctrl-C', async () => {
    const hanging = mortalScenario.replace('scenario: mortal', 'scenario: hanging').replace('1..130', '1..1');
    const directory = directoryWith({
      'mortal.mjs': mortal,
      'hanging.yaml': hanging.replace('risk: 0%, way: none', 'risk: 100%, way: hang'),
      'mortal.yaml': mortalScenario.replace('risk: 0%, way: none', 'risk: 100%, way: fail'),
    });
    const child = spawn(process.execPath, [binary, 'run', 'hanging.yaml', 'mortal.yaml', '--jobs', '2', '--quiet'], {
      cwd: directory,
    });
    let stdout = '';
    child.stdout.on('data', (chunk) => {
      stdout += String(chunk);
    });
    const failures = join(directory, 'failures');
    while (!existsSync(failures) || statSync(failures).size < 20) await new Promise((go) => setTimeout(go, 20));
    child.kill('SIGINT');
    expect(await new Promise((resolve) => child.on('close', resolve))).toBe(130);
    expect(stdout).toMatch(/FAIL {2}mortal/);
    expect(stdout).toContain('INCONCLUSIVE  hanging  its only seed has no result');
    expect(readdirSync(join(directory, 'splitbrain-failures'))).toContain('mortal-1.json');
  });
});
