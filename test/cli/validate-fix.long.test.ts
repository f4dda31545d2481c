import { chmodSync, closeSync, lstatSync, openSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { directoryWith, splitbrain } from './binary.ts';

function fix(text: string, ...flags: string[]) {
  const directory = directoryWith({ 'a.yaml': text });
  const answer = splitbrain(['validate', 'a.yaml', '--fix', ...flags], { directory });
  return { ...answer, text: readFileSync(join(directory, 'a.yaml'), 'utf8') };
}

it('corrects a file, keeps its comments and shows the changes', () => {
  const scenario = (fault: string) => `# Mine\nscenario: a\nprotocol: raft\nfaults:\n  - { at: 1s,  ${fault} } # why\n`;
  const { code, stdout, text } = fix(scenario('crahs: leadr'));
  expect([code, text]).toEqual([0, scenario('crash: leader')]);
  expect(stdout).toMatch(/Fixed a\.yaml\n +- .*crahs: leadr.*\n +\+ .*crash: leader/);
});

it('leaves an ambiguous error to the user', () => {
  const scenario = 'scenario: a\nprotocol: raft\nnetwork: { latency: 5 }\n';
  const { code, stdout, text } = fix(scenario);
  expect([code, text]).toEqual([2, scenario]);
  expect(stdout).not.toContain('Fixed');
});

const MISSPELT = 'scenario: a\nprotocol: raft\nnodse: 3\n';

it.skipIf(process.platform === 'win32')('replaces a file atomically, and keeps its mode and a link to it', () => {
  const directory = directoryWith({ 'a.yaml': MISSPELT });
  const [file, link] = [join(directory, 'a.yaml'), join(directory, 'link.yaml')];
  chmodSync(file, 0o600);
  symlinkSync(file, link);
  const earlierReader = openSync(file, 'r');
  splitbrain(['validate', 'link.yaml', '--fix'], { directory });
  expect(readFileSync(earlierReader, 'utf8')).toBe(MISSPELT);
  closeSync(earlierReader);
  expect(readFileSync(file, 'utf8')).toContain('nodes: 3');
  expect([lstatSync(file).mode & 0o777, lstatSync(link).isSymbolicLink()]).toEqual([0o600, true]);
});

it('says why it does not change a UTF-16 file', () => {
  const directory = directoryWith({});
  writeFileSync(join(directory, 'a.yaml'), `\u{FEFF}${MISSPELT}`, 'utf16le');
  expect(splitbrain(['validate', 'a.yaml', '--fix'], { directory }).stderr).toContain('save it as UTF-8');
});

it('does not adapt a valid file to an override', () => {
  const scenario = 'scenario: a\nprotocol: raft\nfaults: [{ at: 1s, crash: leader }]\n';
  const { stderr, text } = fix(scenario, '--set', 'protocol.use=primary-backup');
  expect(stderr).toContain("Did you mean 'primary'?");
  expect(text).toBe(scenario);
});

it('is mentioned by run only if it would correct an error', () => {
  const errorsOf = (rest: string) =>
    splitbrain(['run', 'a b.yaml'], {
      directory: directoryWith({ 'a b.yaml': `scenario: a\nprotocol: raft\n${rest}\n` }),
    }).stderr;
  expect(errorsOf('duration: 3s')).toContain('splitbrain validate --fix "a b.yaml"');
  expect(errorsOf('network: { latency: 5 }')).not.toContain('--fix');
});
