import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { page } from './excerpts.ts';
import { follow } from './page.ts';
import { Folder, root } from './shell.ts';

describe('docs/real-software/maelstrom.md', () => {
  /** To refresh the output: npx vitest run test/docs/maelstrom.programs.test.ts -u */
  it('shows what its commands print', async () => {
    const folder = new Folder();
    folder.run('npm install splitbrain');
    onTestFinished(() => folder.remove());
    await expect(follow(page('real-software/maelstrom.md'), folder)).toMatchFileSnapshot(
      join(root, 'docs', 'real-software/maelstrom.md'),
    );
  }, 600_000);
});
