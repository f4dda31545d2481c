import { describe, expect, it } from 'vitest';
import { shardOf } from '../../../src/operations/sweeps/shard.ts';
import { cpuLimit } from '../../../src/operations/workers/cpu-limit.ts';

const slurm = (id: number, min: number, max: number, count = max - min + 1) => ({
  SLURM_ARRAY_TASK_ID: `${id}`,
  SLURM_ARRAY_TASK_MIN: `${min}`,
  SLURM_ARRAY_TASK_MAX: `${max}`,
  SLURM_ARRAY_TASK_COUNT: `${count}`,
});
const gitlab = { CI_NODE_INDEX: '2', CI_NODE_TOTAL: '5' };

describe('--shard auto', () => {
  it.each([
    ['auto/8', { JOB_COMPLETION_INDEX: '0' }, 1, 8],
    ['auto', slurm(3, 1, 3), 3, 3],
    ['auto', slurm(3, 0, 3), 4, 4],
    ['auto/3', slurm(2, 2, 2), 2, 3],
    ['auto', gitlab, 2, 5],
    ['auto', { CI_NODE_TOTAL: '1' }, 1, 1],
    ['auto', { ...gitlab, ...slurm(1, 1, 3) }, 1, 3],
    ['4/7', gitlab, 4, 7],
  ])('reads %s in %j', (text, environment, index, of) => {
    expect(shardOf(text, environment)).toEqual({ index, of });
  });

  it.each([
    ['auto', {}, 'found none of'],
    ['auto', { JOB_COMPLETION_INDEX: '0' }, 'how many shards'],
    ['auto', slurm(2, 2, 2), 'how many shards'],
    ['auto', slurm(1, 1, 5, 3), 'how many shards'],
    ['auto/8', { JOB_COMPLETION_INDEX: '8' }, 'not a valid index for 8 shards'],
    ['auto/8', { JOB_COMPLETION_INDEX: 'x' }, 'not a valid index for 8 shards'],
    ['auto/0', gitlab, 'takes i/n, auto or auto/n'],
  ])('refuses %s in %j', (text, environment, message) => {
    expect(() => shardOf(text, environment)).toThrow(message);
  });
});

describe('the default of --jobs', () => {
  const v2 = (files: object) => ({ '/proc/self/cgroup': '0::/pod/app\n', ...files });
  const v1 = (quota: number) => ({
    '/proc/self/cgroup': '5:memory:/x\n4:cpu,cpuacct:/docker/1\n',
    '/sys/fs/cgroup/cpu/cpu.cfs_quota_us': `${quota}\n`,
    '/sys/fs/cgroup/cpu/cpu.cfs_period_us': '100000\n',
  });
  it.each<[string, Record<string, string>, Record<string, string>, number]>([
    ['without cgroups', {}, {}, 64],
    ['without a quota', v2({ '/sys/fs/cgroup/pod/app/cpu.max': 'max 100000\n' }), {}, 64],
    ['with a fractional quota', v2({ '/sys/fs/cgroup/pod/app/cpu.max': '50000 100000\n' }), {}, 1],
    ["with a parent's quota", v2({ '/sys/fs/cgroup/pod/cpu.max': '400000 100000\n' }), {}, 4],
    ['with a quota of cgroup v1', v1(250_000), {}, 3],
    ['without a quota of cgroup v1', v1(-1), {}, 64],
    ['in a Slurm task', {}, { SLURM_CPUS_PER_TASK: '2', SLURM_CPUS_ON_NODE: '8' }, 2],
    ['in a Slurm job without --cpus-per-task', {}, { SLURM_CPUS_ON_NODE: '8' }, 8],
  ])('%s', (_, files, environment, expected) => {
    expect(cpuLimit({ cores: 64, environment, read: (path) => files[path] ?? '' })).toBe(expected);
  });
});
