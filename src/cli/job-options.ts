/** Selects the options of one CI job from those that a workflow gives to all its jobs. `ci/sweep.sh` uses it. */
import { Command, type Option } from 'commander';
import { splitWords, unquoted } from '../core/base/text/shell-words.ts';
import { UsageError } from '../core/options/usage-error.ts';
import { createProgram } from './program.ts';
import { type ProjectFlags, projectOf } from './project.ts';

export type CiJob = 'run' | 'shard' | 'merge' | 'hunt';

interface JobRule {
  readonly command: string;
  /** Options that the command defines, but that belong to other jobs. */
  readonly leaves?: readonly string[];
  /** The command's own names for the options of other jobs. */
  readonly renames?: ReadonlyMap<string, string>;
}

const JOBS: Readonly<Record<CiJob, JobRule>> = {
  run: { command: 'run' },
  // These options need the results of all shards.
  shard: { command: 'run', leaves: ['--hunt', '--hunt-seeds', '--baseline', '--tolerance', '--keep'] },
  merge: { command: 'merge' },
  // This job has its own duration, which the limits of a sweep must not shorten.
  hunt: { command: 'hunt', leaves: ['--seeds', '--time-budget'], renames: new Map([['--keep', '--corpus']]) },
};

/** A word has a quoted space, or a quote opens the word or the value of `--option=`. */
const QUOTED = /\s|^(--[\w-]+=)?['"]/;

/** Splits a text into options, and expands nothing. Other quotes are data, as in `--set version="1"`. */
export function splitOptions(text: string): readonly string[] {
  return splitWords(text).words.map((word) => (QUOTED.test(word.text) ? unquoted(word) : word.text));
}

export interface JobOptions {
  readonly words: readonly string[];
  /** The names of the options that only other jobs take. */
  readonly skipped: readonly string[];
}

/** A word that no job knows is kept, so that the command reports it. */
export function optionsOfJob(job: CiJob, given: readonly string[]): JobOptions {
  const { commands } = createProgram(() => {});
  const optionsOf = ({ command }: JobRule) => commands.find((each) => each.name() === command)!.options;
  const rule = JOBS[job];
  const own = optionsOf(rule);
  const all = Object.values(JOBS).flatMap(optionsOf);
  const isShard = job === 'shard' || given.some((word) => word.split('=')[0] === '--shard');
  // Only a shard has a merge to which it can leave the verdict.
  const leaves = [...(rule.leaves ?? []), ...(isShard ? [] : ['--defer-verdict'])];
  const rest = [...given];
  const words: string[] = [];
  const skipped: string[] = [];
  while (rest.length > 0) {
    const word = rest.shift()!;
    const givenName = word.split('=')[0]!;
    const name = rule.renames?.get(givenName) ?? givenName;
    const isNamed = ({ long }: Option) => long === name;
    const option = all.find(isNamed);
    const value = option?.required && word === givenName ? rest.splice(0, 1) : [];
    const applies = option === undefined || (own.some(isNamed) && !leaves.includes(name));
    if (applies) words.push(name + word.slice(givenName.length), ...value);
    else skipped.push(name);
  }
  return { words, skipped };
}

/** Returns the arguments of `run` that are neither options nor their values. */
export function operandsOf(given: readonly string[]): readonly string[] {
  const { options } = createProgram(() => {}).commands.find((each) => each.name() === 'run')!;
  const takesValue = (word: string | undefined) =>
    options.some(({ long, short, required }) => required && word !== undefined && [long, short].includes(word));
  return given.filter((word, index) => !word.startsWith('-') && !takesValue(given[index - 1]));
}

/** Returns the argument of a job that names no scenarios. It is empty if the project file supplies them. */
export async function defaultScenarios(job: CiJob, given: readonly string[]): Promise<string> {
  const project = await projectOfJob(given);
  if (project === null) return '';
  const listed = job === 'hunt' ? (project.hunt?.scenarios ?? project.scenarios) : project.scenarios;
  return listed?.length ? '' : 'scenarios';
}

/**
 * Returns the path of the baseline that the options or the project file name, or an empty string. Returns null if an
 * invalid project file leaves it unknown.
 */
export async function baselineOf(given: readonly string[]): Promise<string | null> {
  const parser = new Command().option('--baseline [file]');
  parser.parseOptions([...given]);
  const { baseline } = parser.opts<{ baseline?: string | true }>();
  if (typeof baseline === 'string') return baseline;
  const project = await projectOfJob(given);
  return project === null ? null : (project.baseline ?? '');
}

/** Returns null for an invalid project file, which the job's own command reports. */
async function projectOfJob(given: readonly string[]): Promise<Awaited<ReturnType<typeof projectOf>> | null> {
  const parser = new Command().option('--project [file]').option('--no-project');
  parser.parseOptions([...given]);
  const { project } = parser.opts<{ project?: ProjectFlags['project'] | true }>();
  try {
    return await projectOf(project === undefined || project === true ? {} : { project });
  } catch (error) {
    if (error instanceof UsageError) return null;
    throw error;
  }
}
