// Builds other commits and caches the results. `.builds/COMMIT` contains the commit's files and dist/,
// built with the currently installed packages.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './root.js';

/** Returns the directory that contains the build of a commit, tag or branch. */
export function buildOf(commit) {
  const { status, stdout } = git('rev-parse', '--verify', '--quiet', '--end-of-options', `${commit}^{commit}`);
  if (status !== 0) throw new Error(`Unknown commit ${commit}. In a shallow clone, run 'git fetch --unshallow' first.`);
  const name = stdout.toString().trim();
  // Not under node_modules: the build treats every file there as part of a package.
  const folder = join(root, '.builds', name);
  if (existsSync(folder)) return folder;
  const unfinished = `${folder}-${process.pid}`;
  mkdirSync(unfinished, { recursive: true });
  try {
    const files = git('archive', '--format=tar', name).stdout;
    execFileSync('tar', ['-x', '-C', unfinished], { input: files });
    symlinkSync(join(root, 'node_modules'), join(unfinished, 'node_modules'), 'junction');
    execFileSync(process.execPath, ['scripts/build.js'], { cwd: unfinished, stdio: 'inherit' });
    renameSync(unfinished, folder);
  } finally {
    rmSync(unfinished, { recursive: true, force: true });
  }
  return folder;
}

function git(...args) {
  return spawnSync('git', args, { cwd: root, maxBuffer: 2 ** 30 });
}
