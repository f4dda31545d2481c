import type { Command } from 'commander';

/** Collects the values of a repeated option, in order. */
export function collect(value: string, previous: readonly string[] = []): readonly string[] {
  return [...previous, value];
}

/** Options that several commands share. */
export const options = {
  set: ['--set <path=value>', 'override a scenario field by dotted path (repeatable)', collect],
  seeds: [
    '--seeds <range>',
    'an inclusive range A..B, N for 1..N, a list such as 1,5,9, or N@TEXT for N seeds derived from a string',
  ],
  variant: ['--variant <name>', 'run only this variant of the scenario'],
  bug: ['--bug <name>', 'enable a planted bug (see `list bugs`)'],
  outputDir: ['--output-dir <directory>', 'where to write artifacts of failing seeds (default: splitbrain-failures)'],
  jobs: [
    '--jobs <n>',
    'number of seeds to run in parallel (default: the number of cores, or the CPU limit of the container or Slurm job); does not affect the results',
  ],
  shard: [
    '--shard <i/n>',
    'run shard i of n, to be combined with `merge`. With auto or auto/n, i is read from Kubernetes, Slurm or GitLab. {shard} in a report file name is replaced with i',
  ],
  deferVerdict: [
    '--defer-verdict',
    'with --shard: exit with 0 once the JSON report is written; `merge` gives the verdict',
  ],
  runId: ['--run-id <text>', 'record this id in the JSON report; `merge` refuses shards with different ids'],
  grep: ['--grep <pattern>', 'run only scenarios whose name[variant] contains this string or regular expression'],
  tag: ['--tag <tag>', "run only scenarios with one of these tags; '!TAG' excludes a tag (repeatable)", collect],
  coverage: [
    '--coverage',
    'list the code of your protocol or async program that no seed executed, and write an lcov file',
  ],
  huntSeeds: [
    '--hunt-seeds <n>',
    'with --hunt, the number of seeds for each configuration (default: a budget of work)',
  ],
  hunt: ['--hunt', 'also hunt each distinct configuration with fixed seeds, and include the result in the reports'],
  baseline: [
    '--baseline <report>',
    'also compare the results with this JSON report, as `compare` does; the exit code reflects the worse of the two verdicts',
  ],
  tolerance: [
    '--tolerance <[metric=]percent>',
    'allowed regression from the baseline, for all metrics or for the named metric (default: 10%; repeatable)',
    collect,
  ],
  reporter: [
    '--reporter <name[=file]>',
    'report format (see `list reporters`), written to standard output or a file (repeatable)',
    collect,
  ],
} as const;

/** Formats the examples at the end of a command's help. */
export function examples(...lines: readonly (readonly [command: string, what: string])[]): string {
  const width = Math.max(...lines.map(([command]) => command.length));
  return `\nExamples:\n${lines.map(([command, what]) => `  ${command.padEnd(width)}  ${what}`).join('\n')}`;
}

/** Adds the options that modify a scenario. All commands that run scenarios share them. */
export function addScenarioOptions(command: Command): Command {
  return command
    .option(...options.set)
    .option(...options.variant)
    .option(...options.bug)
    .option('--strict', 'require messages and stored values to be JSON, and hash them');
}
