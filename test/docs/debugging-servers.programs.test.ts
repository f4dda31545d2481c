import { mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { page } from './excerpts.ts';
import { follow } from './page.ts';
import { Folder, root } from './shell.ts';

/** To refresh the output: npx vitest run test/docs/debugging-servers.programs.test.ts -u */
it.runIf(process.platform === 'linux' && process.arch === 'x64')(
  'docs/real-software/debugging-servers.md shows what its commands print',
  async () => {
    const folder = new Folder();
    // Unlike the bare tarball, the checkout has the dependencies that programs need.
    mkdirSync(join(folder.path, 'node_modules'));
    symlinkSync(root, join(folder.path, 'node_modules/splitbrain'));
    onTestFinished(() => folder.remove());
    const followed = follow(page('real-software/debugging-servers.md'), folder);
    await expect(followed).toMatchFileSnapshot(join(root, 'docs', 'real-software/debugging-servers.md'));
    const valueIn = (directory: string) => readFileSync(join(folder.path, 'out', directory, 'home/value'), 'utf8');
    expect(valueIn('n1.before-crash')).toMatch(/^\d+$/);
    expect(valueIn('n1.after-crash')).not.toMatch(/^\d+$/);
  },
);
