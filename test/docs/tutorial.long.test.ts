import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { page, withRealOutput, writeFiles } from './excerpts.ts';
import { Folder, root } from './shell.ts';

// To refresh the output on the page: `npx vitest run test/docs/tutorial.long.test.ts -u`.
it('docs/start/tutorial.md runs as typed in a project that installed the tarball', async () => {
  const folder = new Folder();
  onTestFinished(() => folder.remove());
  folder.run('npm install splitbrain');
  const text = page('start/tutorial.md');
  writeFiles(text, folder.path);

  const binary = join(folder.path, 'node_modules', 'splitbrain', 'bin', 'splitbrain.js');
  const env = { ...process.env, NO_COLOR: '1', CI: '', GITHUB_ACTIONS: '' };
  const actual = withRealOutput(text, folder.path, (words, cwd) => {
    expect(words.slice(0, 2)).toEqual(['npx', 'splitbrain']);
    const { status, stdout, stderr } = spawnSync(process.execPath, [binary, ...words.slice(2)], {
      cwd,
      env,
      encoding: 'utf8',
    });
    return { code: status, stdout, stderr };
  });
  await expect(actual).toMatchFileSnapshot(join(root, 'docs', 'start/tutorial.md'));
});
