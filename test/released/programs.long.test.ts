// Runs the programs and command lines of the newest release's manual, as `node scripts/record-release.js` wrote them.
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { root, splitbrain, temporaryDirectory } from '../cli/binary.ts';

interface Commands {
  /** The options of each command. */
  readonly options: Readonly<Record<string, readonly string[]>>;
  readonly answers: readonly { readonly command: string; readonly code: number }[];
}

const PROGRAMS = join(root, 'test', 'released', 'programs');
const { options, answers }: Commands = JSON.parse(readFileSync(join(PROGRAMS, 'commands.json'), 'utf8'));
const [, unreleased = ''] = readFileSync(join(root, 'CHANGELOG.md'), 'utf8').split(/^## /m);

function project(): string {
  const directory = temporaryDirectory();
  cpSync(PROGRAMS, directory, { recursive: true });
  mkdirSync(join(directory, 'node_modules'));
  symlinkSync(root, join(directory, 'node_modules', 'splitbrain'), 'junction');
  return directory;
}

it.each(Object.entries(options))(
  '%s has all its options, or the changelog names those that are gone',
  (command, known) => {
    const { stdout } = splitbrain([command, '--help']);
    const gone = known.filter((option) => !new RegExp(`(^|[ ,])${option}\\b`, 'm').test(stdout));
    expect(gone.filter((option) => !unreleased.includes(`\`${option}`))).toEqual([]);
  },
);

it.each(answers)('splitbrain $command exits with $code', ({ command, code }) => {
  const answer = splitbrain(command.split(' '), { directory: project() });
  expect(answer.code, `${answer.stdout}\n${answer.stderr}`).toBe(code);
});

it('a protocol in TypeScript compiles', () => {
  const compiler = join(root, 'node_modules', 'typescript', 'bin', 'tsc');
  const { stdout, status } = spawnSync(process.execPath, [compiler], { cwd: project(), encoding: 'utf8' });
  expect([stdout, status]).toEqual(['', 0]);
});
