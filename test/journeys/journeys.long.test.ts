// Takes each main protocol through the commands of a first day. The output is kept in one folder per protocol, so that a
// change of wording is a diff to read. `npm run journeys` rewrites those files. The assertions check only meaning.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { directoryWith, splitbrain } from '../cli/binary.ts';
import { JOURNEYS } from './journeys.ts';

const [PASS, FAIL] = [0, 1];
const LONGEST_REPLAY = 150;

/** A terminal in a new directory. Its transcript omits standard error, which has wall-clock times. */
function terminalWith(files: Readonly<Record<string, string>> = {}) {
  const directory = directoryWith(files);
  const transcript: string[] = [];
  return {
    run(command: string, expectedCode = PASS): string {
      const { code, stdout, stderr } = splitbrain(command.split(' '), { directory });
      expect.soft(code, `${command}\n${stderr}`).toBe(expectedCode);
      transcript.push(`$ splitbrain ${command}\n${stdout}`);
      return stdout;
    },
    cat(file: string): string {
      // The path of the schema depends on the machine.
      const text = readFileSync(join(directory, file), 'utf8').replace(/^# yaml-language-server.*\n/m, '');
      transcript.push(`$ cat ${file}\n${text}`);
      return text;
    },
    compareWith: (file: string) => expect(transcript.join('\n')).toMatchFileSnapshot(file),
  };
}

/** Returns the reasons in a counterexample, without its diagram and its line breaks. */
function reasonsIn(text: string): string {
  const [rows = ''] = /^#? +\d+\.\d+ s .*?\n\n/ms.exec(text) ?? [];
  return (rows.match(/\w+/g) ?? []).join(' ');
}

describe.each(Object.entries(JOURNEYS))('%s', (protocol, { scenarios, decisions, bug }) => {
  it('has a starter that passes without a note, and whose replay is short', async () => {
    const terminal = terminalWith();
    terminal.run(`new starter --protocol ${protocol}`);
    terminal.cat('starter.yaml');
    const report = terminal.run('run starter.yaml --seeds 3 --deny-warnings');
    const replay = terminal.run('replay starter.yaml --seed 1');
    await terminal.compareWith(`${protocol}/starter.txt`);
    expect(report).not.toContain('◌');
    expect(replay.split('\n').length).toBeLessThanOrEqual(LONGEST_REPLAY);
    expect(replay).toMatch(new RegExp(decisions.join('.*'), 's'));
  });

  it.each(Object.entries(scenarios))('reports on %s', async (name, { lines, code, shows }) => {
    const file = `${name}.yaml`;
    const terminal = terminalWith({ [file]: [`scenario: ${name}`, `protocol: ${protocol}`, ...lines, ''].join('\n') });
    terminal.cat(file);
    const report = terminal.run(`run ${file} --seeds 3`, code);
    await terminal.compareWith(`${protocol}/${name}.txt`);
    for (const figure of shows) expect(report).toContain(figure);
  });

  it('explains a planted bug, and gives the same reasons in its shrunk file as in a run of that file', async () => {
    const terminal = terminalWith({
      'bug.yaml': ['scenario: bug', `protocol: ${protocol}`, ...bug.lines, ''].join('\n'),
    });
    const failing = `bug.yaml --bug ${bug.name} --seed ${bug.seed}`;
    terminal.cat('bug.yaml');
    const report = terminal.run(`run ${failing}`, FAIL);
    terminal.run(`shrink ${failing} -o shrunk.yaml`);
    const header = terminal.cat('shrunk.yaml');
    const rerun = terminal.run('run shrunk.yaml', FAIL);
    await terminal.compareWith(`${protocol}/bug.txt`);
    expect(reasonsIn(report)).toMatch(bug.decidingEvent);
    expect(reasonsIn(header)).not.toBe('');
    expect(reasonsIn(header)).toBe(reasonsIn(rerun));
  });
});
