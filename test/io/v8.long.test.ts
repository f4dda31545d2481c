import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it } from 'vitest';
import { root, temporaryDirectory } from '../cli/binary.ts';

const SCENARIO = join(root, 'scenarios/heartbeat/lossy-network.yaml');

/** V8's tag for cached data is a hash of its flags. */
const WATCH = `
  const { cachedDataVersionTag } = require('node:v8');
  const before = cachedDataVersionTag();
  process.on('exit', () => console.error('flags changed:', cachedDataVersionTag() !== before));`;

function changesFlags(...args: readonly string[]): string | undefined {
  const watch = join(temporaryDirectory(), 'watch.cjs');
  writeFileSync(watch, WATCH);
  const { stderr, stdout } = spawnSync(process.execPath, ['--require', watch, ...args], { encoding: 'utf8' });
  // V8 prints this for a flag that a new release has removed.
  expect(stdout + stderr).not.toMatch(/illegal value|unrecognized flag|Error/i);
  return /flags changed: (\w+)/.exec(stderr)?.[1];
}

it('the command tunes V8 for a sweep, with flags that V8 knows', () => {
  expect(changesFlags(join(root, 'bin/splitbrain.js'), 'run', SCENARIO, '--seeds', '2', '--jobs', '1')).toBe('true');
});

it('the library changes no flag of its host', () => {
  const library = JSON.stringify(pathToFileURL(join(root, 'dist/node.js')));
  const sweep = `import(${library}).then(({ run }) => run(${JSON.stringify(SCENARIO)}, { seeds: 2, jobs: 1 }))`;
  expect(changesFlags('--eval', sweep)).toBe('false');
});
