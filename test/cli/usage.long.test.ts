import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import packageJson from '../../package.json' with { type: 'json' };
import { passing, splitbrain, temporaryDirectory } from './binary.ts';

describe('help', () => {
  it.each(['run', 'replay', 'merge', 'validate', 'check', 'list', 'explain'])(
    '%s --help includes examples',
    (command) => {
      const { code, stdout, stderr } = splitbrain([command, '--help']);
      expect(code).toBe(0);
      expect(stdout).toContain(`Usage: splitbrain ${command}`);
      expect(stdout).toMatch(/Examples:\n {2}splitbrain /);
      expect(stdout).not.toContain('default: []');
      expect(stderr).toBe('');
    },
  );

  it('warns about exactly the commands that run a protocol file', () => {
    const directory = temporaryDirectory();
    writeFileSync(join(directory, 'lock.js'), "console.error('lock.js has run'); export default {};\n");
    writeFileSync(join(directory, 'a.yaml'), 'scenario: a\nprotocol: { use: ./lock.js }\nrun: { for: 1s, seeds: 1 }\n');
    const commands = [
      ...[
        ['run', 'a.yaml'],
        ['replay', 'a.yaml', '--seed', '1'],
        ['shrink', 'a.yaml', '--seed', '1'],
      ],
      ...[['validate', 'a.yaml'], ['new', 'b', '--protocol', './lock.js'], ['list'], ['explain', 'raft']],
    ];
    for (const args of commands) {
      const isTold = splitbrain([args[0]!, '--help']).stdout.includes('is code, and this command runs it');
      expect(splitbrain(args, { directory }).stderr.includes('lock.js has run'), args[0]).toBe(isTold);
    }
  });

  it('names every command and the exit codes', () => {
    const { code, stdout } = splitbrain(['--help']);
    expect(code).toBe(0);
    for (const word of ['run', 'replay', 'validate', 'list', 'explain', '130 interrupted'])
      expect(stdout).toContain(word);
  });

  it('prints the version', () => {
    for (const flag of ['--version', '-V']) {
      expect(splitbrain([flag])).toEqual({ code: 0, stdout: `${packageJson.version}\n`, stderr: '' });
    }
  });

  it('is shown as an error if there are no arguments', () => {
    const { code, stdout, stderr } = splitbrain([]);
    expect([code, stdout]).toEqual([2, '']);
    expect(stderr).toContain('Usage: splitbrain');
  });
});

describe('explain', () => {
  it.each([
    ['election-safety', 'property of raft'],
    ['progress', 'expect: { eventually: [{ progress: true, within: 1s, after: settle }] }'],
    ['ac5-termination', 'property of two-phase-commit'],
    ['split-vote', 'mark of raft'],
    ['message-cut', 'expect: { sometimes: [message-cut] }'],
    ['recovery-time.p99', 'recovery-time  metric'],
    ['crash', 'torn: keeps a random prefix'],
    ['clients.retry', 'attempts: maximum attempts per operation'],
    ['budget', 'clients.retry.budget  scenario field'],
  ])('%s', (name, told) => {
    const { code, stdout } = splitbrain(['explain', name]);
    expect(code).toBe(0);
    expect(stdout).toContain(told);
  });
});

describe('usage errors', () => {
  it.each<[string, string[], string]>([
    ['a misspelled command', ['rnu'], 'Did you mean run?'],
    ['a misspelled option', ['run', '--sede', '1', 'x.yaml'], 'Did you mean --seed?'],
    ['a missing file name', ['run'], 'No scenario was given.'],
    ['a file that does not exist', ['run', 'nowhere.yaml'], 'No such file: nowhere.yaml'],
    ['a replay without a seed', ['replay', 'scenarios/raft/leader-crash.yaml'], 'replay requires a seed'],
    ['a replay of a directory', ['replay', 'scenarios/raft', '--seed', '1'], 'Name a file.'],
    ['an extra argument', ['explain', 'raft', 'paxos'], 'too many arguments'],
    ['a bad seed', ['run', '--seed', '1x', 'package.json'], '--seed takes an integer'],
    ['a reversed range', ['run', '--seeds', '5..1', 'package.json'], 'Did you mean 1..5?'],
    ['seeds twice', ['run', '--seed', '1', '--seeds', '2', 'package.json'], 'are mutually exclusive'],
    ['no jobs', ['run', '--jobs', '0', 'package.json'], '--jobs takes a positive integer'],
    ['a --set without a value', ['run', '--set', 'nodes', 'package.json'], 'path=value'],
    ['an unknown reporter', ['run', '--reporter', 'jsn', 'package.json'], "Did you mean 'json'?"],
    ['an unknown list', ['list', 'protocol'], "Did you mean 'protocols'?"],
    ['an unknown name', ['explain', 'election-saftey'], "Did you mean 'election-safety'?"],
  ])('%s', (_, args, message) => {
    const { code, stdout, stderr } = splitbrain(args);
    expect([code, stdout]).toEqual([2, '']);
    expect(stderr).toContain(message);
    expect(stderr).not.toMatch(/^\s+at /m);
  });

  it.each([
    ['run', 'scenarios/raft/leader-crash.yaml', '--seed', '1'],
    ['replay', 'raft-leader-crash', '--seed', '1'],
    ['view', 'raft/leader-crash', '--seed', '1'],
    ['hunt', 'raft-leader-crash', '--seeds', '1', '--jobs', '1'],
    ['validate', 'scenarios/paxos'],
  ])('%s finds the bundled %s from any directory', (...args) => {
    expect(splitbrain(args, { directory: temporaryDirectory() })).toMatchObject({ code: 0 });
  });

  it.each(['scenarios', 'scenarios/**/*.yaml'])(
    "%s means the project's own scenarios, never the bundled ones",
    (path) => {
      const { code, stderr } = splitbrain(['run', path], { directory: temporaryDirectory() });
      expect([2, 4]).toContain(code);
      expect(stderr).toContain('It comes with splitbrain');
    },
  );

  it('a missing file is reported before a missing seed', () => {
    expect(splitbrain(['view', 'nowhere.yaml']).stderr).toContain('No such file: nowhere.yaml');
  });

  it('a scenario with one seed needs no --seed', () => {
    const directory = temporaryDirectory();
    const text = 'scenario: doubt\nprotocol: raft\nnodes: 3\nrun: { for: 1s, seed: 5 }\n';
    writeFileSync(join(directory, 'doubt.yaml'), text);
    expect(splitbrain(['view', 'doubt.yaml'], { directory })).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('Wrote doubt-5.html'),
    });
  });

  it.each(['run', 'validate'])('%s reports the problems of every file, including missing ones', (command) => {
    const directory = temporaryDirectory();
    writeFileSync(join(directory, 'good.yaml'), passing);
    writeFileSync(join(directory, 'bad.yaml'), passing.replace('nodes:', 'ndoes:'));
    const files = ['good.yaml', 'godo.yaml', 'bad.yaml', 'gone/x.yaml'];
    const { code, stdout, stderr } = splitbrain([command, ...files], { directory });
    expect(code).toBe(2);
    expect(stderr).toContain('error: No such file: godo.yaml\nDid you mean good.yaml?\n');
    expect(stderr).toContain('error: No such file: gone/x.yaml\n');
    expect(stderr).toContain("bad.yaml:3:1  unknown field 'ndoes'");
    if (command === 'run')
      expect([stdout, stderr]).toEqual(['', expect.stringContaining('3 errors: nothing was run.')]);
    else
      expect(stdout).toMatch(
        /^✖ INVALID {2}godo\.yaml\n.*gone\/x\.yaml\n✔ VALID {4}good\.yaml .*\n✖ INVALID {2}bad\.yaml\n$/,
      );
  });
});

describe('nothing selected', () => {
  it('exits with 4 for an empty directory and for a pattern without a match', () => {
    const directory = temporaryDirectory();
    mkdirSync(join(directory, 'empty'));
    for (const command of ['run', 'validate']) {
      for (const argument of ['empty', '*.yaml']) {
        const { code, stderr } = splitbrain([command, argument], { directory });
        expect([code, stderr]).toEqual([4, `No scenario file (*.yaml, *.yml) in ${argument}.\n`]);
      }
    }
  });

  it('exits with 4 and names the unmatched argument even if other scenarios passed', () => {
    const directory = temporaryDirectory();
    writeFileSync(join(directory, 'small.yaml'), passing);
    for (const command of ['run', 'validate']) {
      const { code, stdout, stderr } = splitbrain([command, 'smal*.yml', 'small.yaml'], { directory });
      expect([code, stdout]).toEqual([4, expect.stringMatching(/PASS|VALID/)]);
      expect(stderr).toContain('note: No scenario file (*.yaml, *.yml) in smal*.yml.');
      if (command === 'run') expect(stdout).toMatch(/INCONCLUSIVE .*1 passed; no scenario file in smal\*\.yml\n$/);
    }
  });

  it('prints no verdict for a shard that has only a skipped scenario', () => {
    const directory = temporaryDirectory();
    writeFileSync(join(directory, 'small.yaml'), `${passing}\nskip: later\n`);
    const { code, stdout } = splitbrain(['run', 'small.yaml', '--shard', '1/2'], { directory });
    expect([code, stdout]).toEqual([0, expect.stringMatching(/^– SKIP .*: later\n$/)]);
  });
});

describe('outputs that cannot be written', () => {
  it.each([
    ['--reporter', 'json=nowhere/out.json'],
    ['--history', 'nowhere/out.ndjson'],
    ['--trace', '.'],
  ])('%s %s fails before anything runs', (option, value) => {
    const directory = temporaryDirectory();
    writeFileSync(join(directory, 'small.yaml'), passing);
    const { code, stdout, stderr } = splitbrain(['run', 'small.yaml', '--seed', '1', option, value], { directory });
    expect([code, stdout]).toEqual([2, '']);
    expect(stderr).toContain('Cannot write');
  });
});
