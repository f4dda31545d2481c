import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Folder } from '../docs/shell.js';

const TOOLS = join(import.meta.dirname, '..', '..', 'node_modules');
const TIMEOUT_MS = 300_000;

describe('the packed tarball', { timeout: TIMEOUT_MS }, () => {
  let folder: Folder;

  beforeAll(() => {
    folder = new Folder();
    writeFileSync(join(folder.path, 'packed.tgz'), folder.tarball());
  }, TIMEOUT_MS);

  afterAll(() => folder.remove());

  it.each([
    ['has a valid package.json', 'publint/src/cli.js', ['run', 'packed.tgz', '--strict']],
    ['has types that resolve', '@arethetypeswrong/cli/dist/index.js', ['packed.tgz', '--profile', 'esm-only']],
  ])('%s', (_, tool, parameters) => {
    const options = { cwd: folder.path, encoding: 'utf8' } as const;
    const { status, stdout, stderr } = spawnSync(process.execPath, [join(TOOLS, tool), ...parameters], options);
    expect(status, stdout + stderr).toBe(0);
  });
});
