import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Folder } from '../../docs/shell.ts';

/** The linters have their own lock file, because they would make every `npm ci` of the project slower by a quarter. */
const LINTERS = join(import.meta.dirname, 'linters');
const TIMEOUT_MS = 300_000;

describe('the packed tarball', { timeout: TIMEOUT_MS }, () => {
  let folder: Folder;

  beforeAll(() => {
    folder = new Folder();
    writeFileSync(join(folder.path, 'packed.tgz'), folder.tarball());
    const cwd = join(folder.path, 'linters');
    cpSync(LINTERS, cwd, { recursive: true });
    execFileSync('npm', ['ci', '--ignore-scripts', '--no-audit', '--no-fund'], { cwd, stdio: 'pipe' });
  }, TIMEOUT_MS);

  afterAll(() => folder.remove());

  it.each([
    ['has a valid package.json', 'publint/src/cli.js', ['run', 'packed.tgz', '--strict']],
    ['has types that resolve', '@arethetypeswrong/cli/dist/index.js', ['packed.tgz', '--profile', 'esm-only']],
  ])('%s', (_, tool, parameters) => {
    const options = { cwd: folder.path, encoding: 'utf8' } as const;
    const script = join('linters', 'node_modules', tool);
    const { status, stdout, stderr } = spawnSync(process.execPath, [script, ...parameters], options);
    expect(status, stdout + stderr).toBe(0);
  });
});
