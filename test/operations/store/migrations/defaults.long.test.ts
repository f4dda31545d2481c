// Failures that 1.4.6 stored, each of which needs a default of that release. `released/stored` tests that they still fail.
import { cpSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { version } from '../../../../src/core/base/version.ts';
import { root, splitbrain, temporaryDirectory } from '../../../cli/binary.ts';

const STORED = join(root, 'test/released/stored/1.4.6');
const NAMES = readdirSync(join(STORED, 'regressions')).filter((name) => name.startsWith('default-'));

it.each(NAMES)('%s fails, but passes with the defaults of this release', (name) => {
  const directory = temporaryDirectory();
  cpSync(STORED, directory, { recursive: true });
  mkdirSync(join(directory, 'node_modules'));
  symlinkSync(root, join(directory, 'node_modules', 'splitbrain'), 'junction');
  const file = join(directory, 'regressions', name);
  const text = readFileSync(file, 'utf8');
  const [, seed] = /seeds: (\d+)/.exec(text)!;
  const exitCode = () => splitbrain(['run', file, '--seed', seed!, '--set', 'run.start=0'], { directory }).code;
  expect(exitCode()).toBe(1);
  writeFileSync(file, `${text}savedBy: ${version}\n`);
  expect(exitCode()).toBe(0);
});
