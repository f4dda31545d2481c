import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const root = join(import.meta.dirname, '..', '..');

it.each(['index', 'check', 'vitest-plugin'])('the entry %s tells an older Node which version it needs', (entry) => {
  const program = `delete Map.prototype.getOrInsert; import('./dist/${entry}.js')`;
  const { stderr } = spawnSync(process.execPath, ['-e', program], { cwd: root, encoding: 'utf8' });
  expect(stderr).toContain('Error: splitbrain needs Node 26 or newer');
});
