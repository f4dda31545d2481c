import { spawnSync } from 'node:child_process';
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { describe, expect, it } from 'vitest';
import { createProgram } from '../../src/cli/program.ts';
import { binary, directoryWith, neutralEnvironment, root, splitbrain } from './binary.ts';

const scenario = JSON.stringify({ scenario: 'small', protocol: 'paxos', nodes: 3, run: { for: '1s', seeds: '1..2' } });
const history = 'client,op,value,start,end\na,write,1,1,2\nb,read,1,3,4\n';

/** A command line that reads the file `input`, which is in the given directory. */
type Sample = (directory: string) => { readonly input: string; readonly args: readonly string[] };

function reading(input: string, text: string, ...flags: readonly string[]): Sample {
  return (directory) => {
    writeFileSync(join(directory, input), text);
    return { input, args: [input, ...flags] };
  };
}

function readingReport(...others: readonly string[]): Sample {
  return (directory) => {
    const { stdout } = splitbrain(['run', 's.json', '--reporter', 'json'], { directory });
    return reading('report.json', stdout, ...others)(directory);
  };
}

function runningProgram(...args: readonly string[]): Sample {
  return (directory) => {
    writeFileSync(join(directory, 'server'), '#!/bin/sh\n', { mode: 0o755 });
    return { input: 'server', args: [...args, '--bin', './server', '--seed', '1'] };
  };
}

/** A command that is not listed gets a scenario. `new` reads nothing, and replaces no file. */
const samples: Readonly<Record<string, Sample | null>> = {
  new: null,
  run: reading('s.json', scenario, '--seed', '1'),
  view: reading('s.txt', scenario),
  hunt: reading('s.yaml', scenario),
  check: reading('h.csv', history),
  merge: readingReport(),
  compare: readingReport('report.json'),
  learn: reading('my.md', readFileSync(join(root, 'lessons', '001-raft-basics.md'), 'utf8')),
  'maelstrom test': runningProgram('-w', 'echo'),
  'maelstrom challenge': runningProgram('1'),
  grade(directory) {
    splitbrain(['lab', 'paxos', '-o', 'work'], { directory });
    return { input: 'work/lab.yaml', args: ['work'] };
  },
};

/** An option that takes a file counts as an output, unless it is listed here. */
const INPUT_OPTIONS = ['--project', '--bin', '--nodes-file', '--ssh-private-key'];

function outputsOf(command: Command, path: readonly string[] = []): readonly (readonly [string, string])[] {
  const own = command.options.filter(({ flags, long }) => /file\]?>/.test(flags) && !INPUT_OPTIONS.includes(long!));
  return [
    ...own.map(({ long }) => [path.join(' '), long!] as const),
    ...command.commands.flatMap((each) => outputsOf(each, [...path, each.name()])),
  ];
}

function expectRefusal(args: readonly string[], directory: string, input: string): void {
  const before = readFileSync(join(directory, input), 'utf8');
  const answer = splitbrain(args, { directory });
  expect(answer, args.join(' ')).toEqual({ code: 2, stdout: '', stderr: expect.stringMatching(/overwrit/) });
  expect(readFileSync(join(directory, input), 'utf8')).toBe(before);
}

describe.skipIf(process.platform === 'win32')('no output replaces an input', () => {
  it.each(outputsOf(createProgram(() => {})).filter(([name]) => samples[name] !== null))('%s %s', (name, option) => {
    const directory = directoryWith({ 's.json': scenario });
    const { input, args } = (samples[name] ?? reading('s.json', scenario))(directory);
    symlinkSync(input, join(directory, 'link'));
    for (const output of [input, 'link'])
      expectRefusal(
        [...name.split(' '), ...args, option, option === '--reporter' ? `junit=${output}` : output],
        directory,
        input,
      );
  });

  it.each([
    ['run child.yaml', 's.json'],
    ['validate child.yaml', 's.json'],
    ['hunt child.yaml', 's.json'],
    ['validate program.yaml', 'server.rb'],
    ['check logs', 'logs/h.csv'],
    ['check logs', 'logs/skipped.csv'],
  ])('%s keeps %s, which it reads indirectly', (command, input) => {
    const directory = directoryWith({
      's.json': scenario,
      'child.yaml': 'extends: ./s.json\nscenario: child\n',
      'program.yaml': 'scenario: program\nprotocol: { run: ruby server.rb, speaks: maelstrom }\n',
      'server.rb': 'loop { gets }',
      'logs/h.csv': history,
      'logs/skipped.csv': 'a,b\n1,2\n',
    });
    expectRefusal([...command.split(' '), '--reporter', `json=${input}`], directory, input);
  });

  it("a command that would compare with the project's baseline replaces it only by renewing it", () => {
    const directory = directoryWith({ 's.json': scenario, 'splitbrain.yaml': 'baseline: a.json\n' });
    symlinkSync(directory, join(directory, 'linked'));
    for (const command of [
      'run s.json --reporter baseline=a.json --reporter json=b.json',
      'run s.json --reporter json=a.json',
      'merge b.json --reporter baseline=a.json',
      'run s.json --reporter baseline=linked/a.json',
      'run s.json --shard 1/2 --reporter json=a.json',
    ]) {
      writeFileSync(join(directory, 'a.json'), 'earlier');
      expect(splitbrain(command.split(' '), { directory }).code, command).toBe(0);
      expect(readFileSync(join(directory, 'a.json'), 'utf8')).toContain('small');
    }
    for (const command of ['run s.json --reporter junit=a.json', 'merge b.json --reporter junit=a.json'])
      expectRefusal(command.split(' '), directory, 'a.json');
  });

  it('but a merged report may replace one of its shards, and a report its earlier version', () => {
    const directory = directoryWith({ 's.json': scenario, '1.json': 'earlier' });
    for (const shard of [1, 2])
      splitbrain(['run', 's.json', '--shard', `${shard}/2`, '--reporter', `json=${shard}.json`], { directory });
    expect(splitbrain(['merge', '1.json', '2.json', '--reporter', 'json=1.json'], { directory }).code).toBe(0);
    expect(JSON.parse(readFileSync(join(directory, '1.json'), 'utf8')).scenarios[0].runs).toHaveLength(2);
    expectRefusal(['merge', '1.json', '--baseline', '1.json', '--reporter', 'json=1.json'], directory, '1.json');
  });
});

it.skipIf(process.platform === 'win32').each([
  ['/dev/stdout', '>>log'],
  ['/dev/stderr', '>log 2>&1'],
  ['/dev/fd/7', '>log 7>&1'],
  ['link', '>log'],
])('a report to %s keeps the rest of the stream with %s', (stream, redirection) => {
  const directory = directoryWith({ 'h.csv': history });
  symlinkSync('/dev/stdout', join(directory, 'link'));
  const script = `(echo earlier; "$@" check h.csv --reporter junit=${stream}; echo later $?) ${redirection}`;
  spawnSync('sh', ['-c', script, 'sh', process.execPath, binary], { cwd: directory, env: neutralEnvironment() });
  expect(readFileSync(join(directory, 'log'), 'utf8')).toMatch(/^earlier\n.*PASS.*<\/testsuites>.*later 0\n$/s);
});
