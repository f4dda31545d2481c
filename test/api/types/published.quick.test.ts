import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join, relative } from 'node:path';
import { expect, it } from 'vitest';
import packageJson from '../../../package.json' with { type: 'json' };

const root = join(import.meta.dirname, '..', '..', '..');
const directory = join(root, 'dist', 'types');

it('the package has all the declarations that its exports need, and no others', () => {
  const entries = Object.values(packageJson.exports).flatMap((entry) => (typeof entry === 'string' ? [] : entry.types));
  const compiler = join(root, 'node_modules', 'typescript', 'bin', 'tsc');
  const flags = ['--ignoreConfig', '--noEmit', '--listFiles', '--module', 'nodenext', '--types', 'node'];
  const { stdout } = spawnSync(process.execPath, [compiler, ...flags, ...entries], { cwd: root, encoding: 'utf8' });
  const lines = stdout.split(/\r?\n/).filter((line) => line.includes('dist/types/') && !line.includes('node_modules'));
  expect(lines.filter((line) => line.includes(' error '))).toEqual([]);

  const needed = lines.map((file) => relative(directory, file));
  const published = readdirSync(directory, { recursive: true, encoding: 'utf8' }).filter((name) =>
    name.endsWith('.d.ts'),
  );
  expect(published.sort()).toEqual(needed.sort());
});
