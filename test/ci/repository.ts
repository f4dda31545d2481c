import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { directoryWith } from '../cli/binary.ts';

function git(directory: string, ...args: string[]): void {
  const settings = ['user.name=Test', 'user.email=test@example.com', 'commit.gpgSign=false'];
  // In a Git hook, these variables would point to the developer's repository.
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('GIT_')));
  execFileSync('git', [...settings.flatMap((each) => ['-c', each]), ...args], { cwd: directory, env, stdio: 'pipe' });
}

export function commitAll(directory: string): void {
  git(directory, 'add', '--all');
  git(directory, 'commit', '--message', 'test');
}

/** A temporary Git repository whose only commit has these files. */
export function repositoryWith(files: Readonly<Record<string, string>>): string {
  const directory = directoryWith(files);
  git(directory, 'init');
  commitAll(directory);
  return directory;
}

export function write(directory: string, file: string, text: string): void {
  writeFileSync(join(directory, file), text);
}
