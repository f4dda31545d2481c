import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { dirname, join } from 'node:path/posix';

/** The information about the machine that determines how many CPUs this process may use. */
export interface Machine {
  readonly cores: number;
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** The content of a file; empty if it cannot be read. */
  read(path: string): string;
}

/**
 * Returns the number of cores, the container's CPU quota or the size of the Slurm allocation, whichever is smallest.
 */
export function cpuLimit({ cores, environment, read }: Machine = thisMachine()): number {
  const allocated = Number(environment.SLURM_CPUS_PER_TASK ?? environment.SLURM_CPUS_ON_NODE);
  // A missing limit is parsed as NaN, and cgroup v1 uses -1 to mean unlimited.
  return Math.ceil(Math.min(cores, ...[allocated, ...quotas(read)].filter((limit) => limit > 0)));
}

/** The quotas of this process's control group and its ancestors, in CPUs. */
function quotas(read: Machine['read']): readonly number[] {
  return read('/proc/self/cgroup')
    .split('\n')
    .flatMap((line) => {
      const [, controllers, group = '/'] = /^\d+:([^:]*):(\/.*)$/.exec(line) ?? [];
      if (controllers === '') {
        return withAncestors(group).map((path) => {
          const [quota, period] = read(join('/sys/fs/cgroup', path, 'cpu.max')).split(' ');
          return Number(quota) / Number(period);
        });
      }
      if (!controllers?.split(',').includes('cpu')) return [];
      return withAncestors(group).map((path) => {
        const microseconds = (name: string) => Number(read(join('/sys/fs/cgroup/cpu', path, `cpu.cfs_${name}_us`)));
        return microseconds('quota') / microseconds('period');
      });
    });
}

function withAncestors(path: string): readonly string[] {
  return path === '/' ? [path] : [path, ...withAncestors(dirname(path))];
}

function thisMachine(): Machine {
  const read = (path: string) => {
    try {
      return readFileSync(path, 'utf8');
    } catch {
      return '';
    }
  };
  return { cores: availableParallelism(), environment: process.env, read };
}
