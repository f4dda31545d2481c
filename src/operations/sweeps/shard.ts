import { UsageError } from '../../core/options/usage-error.ts';
import { parseShard, type Shard } from '../jobs/seeds/seeds.ts';

type Environment = Readonly<Record<string, string | undefined>>;

/** A task's place in a job array. */
interface Task {
  /** The 1-based index of the task. */
  readonly index: number;
  /** The total number of tasks, or null if the job scheduler does not provide it. */
  readonly of: number | null;
  /** The environment variable that provided the index, for error messages. */
  readonly source: string;
}

/** Parses `--shard`: `i/n`, or `auto` or `auto/n` to take the index from Kubernetes, Slurm or GitLab. */
export function shardOf(text: string | undefined, environment: Environment = process.env): Shard | null {
  if (text === undefined) return null;
  if (!text.startsWith('auto')) return parseShard(text);
  const match = /^auto(?:\/([1-9]\d{0,8}))?$/.exec(text);
  if (match === null) throw new UsageError(`--shard takes i/n, auto or auto/n, not '${text}'.`);
  const task = taskIn(environment);
  const of = match[1] === undefined ? task.of : Number(match[1]);
  if (of === null) {
    throw new UsageError(
      `--shard auto found ${task.source}, but cannot tell how many shards there are.`,
      'Give the number of shards, for example: --shard auto/8',
    );
  }
  if (Number.isInteger(task.index) && task.index >= 1 && task.index <= of) return { index: task.index, of };
  throw new UsageError(
    `--shard ${text} found ${task.source}, which is not a valid index for ${of} shards.`,
    'Start exactly one task per shard.',
  );
}

/** GitLab's variables are checked last, because a Slurm job inherits the variables of the CI job that submitted it. */
function taskIn(environment: Environment): Task {
  const number = (name: string) => (/^\d+$/.test(environment[name] ?? '') ? Number(environment[name]) : Number.NaN);
  const task = (name: string, offset: number, of: number): Task => {
    return { index: number(name) + offset, of: Number.isNaN(of) ? null : of, source: `${name}=${environment[name]}` };
  };
  if (environment.JOB_COMPLETION_INDEX) return task('JOB_COMPLETION_INDEX', 1, Number.NaN);
  if (environment.SLURM_ARRAY_TASK_ID) {
    const [first, last] = [number('SLURM_ARRAY_TASK_MIN'), number('SLURM_ARRAY_TASK_MAX')];
    const count = number('SLURM_ARRAY_TASK_COUNT');
    // If only some tasks are submitted again, the size of the array is not the number of shards.
    const isWhole = first <= 1 && count === last - first + 1;
    return task('SLURM_ARRAY_TASK_ID', first === 0 ? 1 : 0, isWhole ? count : Number.NaN);
  }
  if (environment.CI_NODE_INDEX) return task('CI_NODE_INDEX', 0, number('CI_NODE_TOTAL'));
  // A GitLab job without `parallel` has a total but no index.
  if (environment.CI_NODE_TOTAL === '1') return { index: 1, of: 1, source: 'CI_NODE_TOTAL=1' };
  throw new UsageError(
    '--shard auto found none of JOB_COMPLETION_INDEX (Kubernetes), SLURM_ARRAY_TASK_ID and CI_NODE_INDEX (GitLab).',
    'Outside an Indexed Job, a job array or a parallel job, specify the shard explicitly: --shard 2/8',
  );
}
