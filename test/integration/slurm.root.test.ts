import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { passing, root, splitbrain, temporaryDirectory } from '../cli/binary.ts';
import { LocalSlurm } from './local-slurm.ts';

// `npm run test:slurm`. Needs Debian with current package lists. SLURM_LOG=1 prints the daemons' logs.
describe('ci/slurm.sh on a real Slurm', { timeout: 900_000 }, () => {
  let slurm: LocalSlurm;
  beforeAll(() => {
    slurm = new LocalSlurm();
    return slurm.start();
  });
  afterAll(() => slurm.stop());

  /** Starts the script in a new project, with three shards. */
  function submit(files: Readonly<Record<string, string>>, args: readonly string[], environment = {}) {
    const directory = temporaryDirectory();
    for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
    const env = { ...slurm.environment, SHARDS: '3', ...environment };
    const script = spawn('bash', [join(root, 'ci/slurm.sh'), ...args], { cwd: directory, env, stdio: 'ignore' });
    const output = () => join(directory, 'splitbrain-report', readdirSync(join(directory, 'splitbrain-report'))[0]!);
    const read = (name: string) => readFileSync(join(output(), name), 'utf8');
    return { directory, output, read, code: once(script, 'exit').then(([code]) => code) };
  }

  it('listens on loopback only', () => {
    expect(slurm.addresses()).toEqual([expect.stringMatching(/^127\./), expect.stringMatching(/^127\./)]);
  });

  it('gives the report of one process after a task was killed and requeued', async () => {
    // The first attempt of task 2 hangs, so that the kill does not depend on timing.
    const hold = `const fs = require('node:fs');
      if (process.env.SLURM_ARRAY_TASK_ID === '2' && fs.existsSync('hold')) {
        fs.writeFileSync('held', process.env.SLURM_ARRAY_JOB_ID);
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
      }`;
    const args = ['run', 'a.yaml', '--seeds', '30'];
    const files = { 'a.yaml': passing, 'hold.cjs': hold, hold: '' };
    const { directory, output, read, code } = submit(files, args, { NODE_OPTIONS: '--require ./hold.cjs' });
    const held = join(directory, 'held');
    await slurm.until(() => existsSync(held) && readFileSync(held, 'utf8'));
    rmSync(join(directory, 'hold'));
    const task = `${readFileSync(held, 'utf8')}_2`;
    expect(existsSync(join(output(), 'shard-2.json'))).toBe(false);
    slurm.run('scontrol', 'requeue', task);
    expect(await code).toBe(0);
    expect(slurm.run('scontrol', 'show', 'job', task)).toContain('Restarts=1');
    const whole = splitbrain([...args, '--run-id', basename(output()), '--reporter', 'json'], { directory });
    expect(read('report.json')).toBe(whole.stdout);
  });

  it('merges a hunt, and exits with its verdict', async () => {
    const args = ['hunt', 'paxos', '--bug', 'promise-forgotten', '--seeds', '600', '--corpus', 'corpus'];
    const { directory, read, code } = submit({}, args);
    expect(await code).toBe(1);
    const { seeds, findings } = JSON.parse(read('report.json'));
    expect(seeds.run).toBe(600);
    expect(existsSync(join(directory, findings[0].file))).toBe(true);
    expect(Object.keys(JSON.parse(readFileSync(join(directory, 'corpus/hunts.json'), 'utf8')).hunts)).toHaveLength(3);
  });

  it('fails if the shards could not run', async () => {
    expect(await submit({ 'a.yaml': 'scenario: broken\n' }, ['run', 'a.yaml']).code).toBe(2);
  });
});
