import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { follow } from './page.ts';
import { Folder, root } from './shell.ts';

it.skipIf(process.platform === 'win32')('docs/ci/library.md shows what its scripts print', async () => {
  const folder = new Folder();
  // `npm init` writes this type.
  folder.write('package.json', '{ "type": "commonjs" }');
  folder.run('npm install splitbrain');
  onTestFinished(() => folder.remove());
  const path = join(root, 'docs', 'ci/library.md');
  const page = follow(readFileSync(path, 'utf8'), folder);
  // Updating the snapshot must never put a stack trace on the page.
  expect(page).not.toMatch(/^Node\.js v/m);
  await expect(page).toMatchFileSnapshot(path);
});
