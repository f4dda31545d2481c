import { expect, it } from 'vitest';
import { optionsOfJob, splitOptions } from '../../src/cli/job-options.ts';
import { createProgram } from '../../src/cli/program.ts';

const commandNamed = (name: string) => createProgram(() => {}).commands.find((each) => each.name() === name)!;

it.each([
  ['run', 'run'],
  ['shard', 'run'],
  ['merge', 'merge'],
  ['hunt', 'hunt'],
] as const)('gives the job %s only what the command %s can parse', (job, command) => {
  const options = ['run', 'merge', 'hunt'].flatMap((name) => commandNamed(name).options);
  const given = options.flatMap(({ long, required }) => (required ? [long!, '1'] : [long!]));
  const { words } = optionsOfJob(job, given);
  expect(words).toContain('--reporter');
  expect(commandNamed(command).parseOptions([...words])).toEqual({ operands: [], unknown: [] });
});

it.each([
  ['a merge skips the options of a run', 'merge', '--strict --set=nodes=3 --jobs 1 --quiet', '--quiet'],
  ['a shard leaves the comparison to the merge', 'shard', '--baseline a.json --hunt --strict', '--strict'],
  ['a hunt lasts for its own duration', 'hunt', '--seeds 12 --time-budget 1m --bail', '--bail'],
  ['a hunt keeps its findings in a corpus', 'hunt', '--keep=found', '--corpus=found'],
  ['a whole sweep gives its own verdict', 'run', '--defer-verdict --strict', '--strict'],
  ['a shard in the options can defer its verdict', 'run', '--defer-verdict --shard=1/2', '--defer-verdict --shard=1/2'],
  ['a misspelt option reaches the command', 'merge', '--stric', '--stric'],
  ['a value is never read as an option', 'run', '--grep --name', '--grep --name'],
] as const)('%s', (_, job, given, expected) => {
  expect(optionsOfJob(job, given.split(' ')).words.join(' ')).toBe(expected);
});

it.each([
  ['quotes group words', `--set 'network={ loss: 1% }'\n --grep="a"`, ['--set', 'network={ loss: 1% }', '--grep=a']],
  ['quotes inside a value are data', '--set a="1" --set b=["c"]', ['--set', 'a="1"', '--set', 'b=["c"]']],
  ['nothing is expanded', '$HOME "$(id)" * a\\.b;c', ['$HOME', '$(id)', '*', 'a\\.b;c']],
])('in the text of the options, %s', (_, text, words) => {
  expect(splitOptions(text)).toEqual(words);
});
