import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ReplayOptions } from '../../src/api/node/index.ts';
import { library } from '../api/built.ts';
import { sampled, sized } from '../size.ts';
import { root, splitbrain } from './binary.ts';

const LONG_MS = 1_200_000;

const firstSeeds = (count: number) => Array.from({ length: count }, (_, index) => index + 1);
/** The seeds of bugs.yaml. */
const BUG_SEEDS = firstSeeds(8);

const pool = new library.WorkerPool({ size: 1 });
afterAll(() => pool.close());

describe("the example of etcd's Raft library", () => {
  let directory = '';
  const guide = () => readFileSync(join(root, 'examples/etcd-raft/README.md'), 'utf8');

  beforeAll(() => {
    const copy = mkdtempSync(join(tmpdir(), 'splitbrain-'));
    for (const path of ['examples/etcd-raft', 'clients/go'])
      cpSync(join(root, path), join(copy, path), { recursive: true });
    directory = join(copy, 'examples/etcd-raft');
    // The build commands come from the guide.
    const builds = guide().match(/go build .*/g)!;
    expect(builds).toHaveLength(2);
    for (const command of builds) execFileSync('/bin/sh', ['-c', command], { cwd: directory });
    expect(execFileSync('gofmt', ['-l', '.'], { cwd: directory, encoding: 'utf8' })).toBe('');
    return () => rmSync(copy, { recursive: true, force: true });
  }, LONG_MS);

  /**
   * Returns the seeds that did not pass, and the properties that failed first in them. The small size stops at the first
   * such seed. `run` would repeat the first seed to check determinism, and a failing seed to explain it.
   */
  async function failuresOf(file: string, seeds: readonly number[], options: ReplayOptions) {
    const failingSeeds: number[] = [];
    const causes = new Set<string>();
    for (const seed of seeds) {
      const { verdict, violations } = (await library.replay(join(directory, file), { pool, seed, ...options })).result!;
      if (verdict === 'pass') continue;
      failingSeeds.push(seed);
      causes.add(violations[0]?.property ?? verdict);
      if (sized(true, false)) break;
    }
    return { failingSeeds, causes: [...causes] };
  }

  it('has a stale read on v3.6.0, but not on v3.7.0 or without retries', { timeout: LONG_MS }, async () => {
    const causesIn = async (variant: string) =>
      (await failuresOf('stale-read.yaml', sized([4], firstSeeds(20)), { variant })).causes;
    expect(await causesIn('v3.6.0')).toEqual(['linearizable']);
    for (const control of sampled(['v3.7.0', 'no-retry'], 2)) expect(await causesIn(control), control).toEqual([]);
    const { stdout } = splitbrain(['run', 'stale-read.yaml', '--variant', 'v3.6.0', '--seed', '4'], { directory });
    expect(guide()).toContain(/c\d's read of .*/.exec(stdout)![0]);
  });

  it('passes with faults, membership changes and a rolling upgrade', { timeout: LONG_MS }, () => {
    const files = ['kv.yaml', 'membership.yaml', 'upgrade.yaml'];
    const { code, stdout } = splitbrain(['run', ...files, '--seeds', sized('1', '1..10'), '--deny-warnings'], {
      directory,
    });
    expect(code, stdout).toBe(0);
  });

  it('fails with each planted bug, and passes the same faults without it', { timeout: LONG_MS }, async () => {
    const bugs = [...readFileSync(join(directory, 'bugs.go'), 'utf8').matchAll(/bug = "(.*?)"/g)].map(
      ([, bug]) => bug!,
    );
    const properties: Record<string, string> = { 'hardstate-first': 'exception', 'snapshot-not-reported': 'progress' };
    for (const bug of sized(['send-before-persist'], bugs)) {
      const { failingSeeds, causes } = await failuresOf('bugs.yaml', BUG_SEEDS, { variant: bug });
      expect(causes, bug).toEqual([properties[bug] ?? 'linearizable']);
      const control = { variant: bug, set: ['protocol.run.2=none'] };
      expect((await failuresOf('bugs.yaml', sized(failingSeeds, BUG_SEEDS), control)).causes, bug).toEqual([]);
    }
  });

  it('violates state-machine-safety if it applies uncommitted entries', { timeout: LONG_MS }, async () => {
    const options = { variant: 'apply-uncommitted', set: ['expect.always=[state-machine-safety]'] };
    expect((await failuresOf('bugs.yaml', BUG_SEEDS, options)).causes).toEqual(['state-machine-safety']);
  });
});
