import { realpathSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { directoryWith, splitbrain } from './binary.ts';

const PHANTOM_READ = ['invoke', 'ok']
  .map((type) => JSON.stringify({ process: 0, type, f: 'read', value: 7 }))
  .join('\n');

it.each([
  ['validate', 'a.yaml', 'scenario: a\nprotocol: raft\nnodse: 3\n', []],
  ['check', 'a.ndjson', PHANTOM_READ, ['--model', 'register']],
])('%s annotates a file by its path in the repository', (command, file, text, flags) => {
  const workspace = realpathSync(directoryWith({ [`service/${file}`]: text }));
  const directory = join(workspace, 'service');
  const environment = { GITHUB_WORKSPACE: workspace };
  const { stdout } = splitbrain([command, file, ...flags, '--reporter', 'github'], { directory, environment });
  expect(stdout).toContain(`::error file=service/${file},`);
});
