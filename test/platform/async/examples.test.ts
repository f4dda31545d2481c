import { execFileSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { root, splitbrain, temporaryDirectory } from '../../cli/binary.js';

// Installs packages from the registry: npm run test:long -- async
it.runIf(process.env.MODE === 'async')(
  'the examples show their bugs, and their controls pass',
  () => {
    const directory = temporaryDirectory();
    cpSync(join(root, 'examples'), directory, { recursive: true });
    execFileSync('npm', ['ci', '--ignore-scripts', '--no-audit', '--no-fund'], { cwd: directory });
    const { code, stdout } = splitbrain(['run', 'redlock', 'liferaft'], { directory });
    expect(code, stdout).toBe(0);
  },
  900_000,
);
