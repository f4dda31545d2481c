// Started by `run` in this folder. The project is CommonJS, as `npm init` writes it.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { follow } from '../../test/docs/page.ts';
import { Folder, root } from '../../test/docs/shell.ts';

// With this variable, a nested `node --test` would run nothing.
delete process.env.NODE_TEST_CONTEXT;
const folder = new Folder();

/** Returns the output of a command, which must end with that exit code. */
function run(command, code = 0) {
  const options = { cwd: folder.path, env: { ...process.env, NO_COLOR: '1' }, shell: true, encoding: 'utf8' };
  const { status, stdout, stderr } = spawnSync(command, options);
  assert.equal(status, code, `${command}\n${stdout}${stderr}`);
  return stdout + stderr;
}

before(() => {
  for (const name of ['package.json', 'package-lock.json'])
    cpSync(join(import.meta.dirname, name), join(folder.path, name));
  writeFileSync(join(folder.path, 'splitbrain.tgz'), folder.tarball());
  run('npm install --save-dev --ignore-scripts --no-audit --no-fund ./splitbrain.tgz');
});

after(() => folder.remove());

test('the commands of the page print what it shows', () => {
  const page = readFileSync(join(root, 'docs/ci/library.md'), 'utf8');
  assert.equal(follow(page, folder), page);
});

test('the Vitest recipe passes without a warning, and the plugin finds it by its scenario', () => {
  const output = run('npx --no vitest related lock.yaml --run');
  assert.match(output, /RUN {2}v5\./);
  assert.match(output, /Tests {2}2 passed \(2\)/);
  assert.doesNotMatch(output, /warning|unsupported/i);
});

test('the node:test recipe passes without a warning', () => {
  const output = run('node --test lock-test.mjs');
  assert.match(output, /pass 1\n/);
  assert.doesNotMatch(output, /warning/i);
});

test("simulations pass and fail by Vitest's own assertions", () => {
  cpSync(join(root, 'test/docs/simulation-example.js'), join(folder.path, 'faults.test.js'));
  const output = run('npx --no vitest run faults.test.js', 1);
  assert.match(output, /Tests {2}3 failed \| 2 passed/);
  assert.match(output, /first in seed 1.*expected ''\s+to be 'x'.*faults\.test\.js:\d+/s);
});
