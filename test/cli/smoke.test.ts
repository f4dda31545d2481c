import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { version } from '../../src/core/base/version.ts';
import { coldSplitbrain, passing, temporaryDirectory } from './binary.ts';

/** Runs a command in a new directory that contains `small.yaml`. */
function inProject(scenario: string, ...args: string[]) {
  const directory = temporaryDirectory();
  writeFileSync(join(directory, 'small.yaml'), scenario);
  return coldSplitbrain(args, { directory });
}

describe('the built binary', () => {
  it('prints its version', () => {
    expect(coldSplitbrain(['--version'])).toMatchObject({ code: 0, stdout: `${version}\n` });
  });

  it('exits with 0 for a correct protocol', () => {
    expect(inProject(passing, 'run', 'small.yaml')).toMatchObject({ code: 0, stdout: expect.stringContaining('PASS') });
  });

  it('exits with 1 for a planted bug, and prints the replay command', () => {
    const { code, stdout } = inProject(passing, 'run', 'small.yaml', '--bug', 'vote-not-persisted');
    expect(code).toBe(1);
    expect(stdout).toContain('splitbrain replay small.yaml --seed 1 --bug vote-not-persisted');
  });

  it('exits with 2 for an invalid scenario, and names the line', () => {
    const { code, stderr } = inProject(passing.replace('nodes:', 'ndoes:'), 'run', 'small.yaml');
    expect(code).toBe(2);
    expect(stderr).toContain('small.yaml:3:1');
  });
});
