import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { root, splitbrain, temporaryDirectory } from '../cli/binary.js';
import { find, isSupported } from '../platform/native/scenarios.js';

const EXAMPLE = join(root, 'examples/pysyncobj');
const guide = readFileSync(join(root, 'docs/real-software/raft.md'), 'utf8');

it('the guide to Raft libraries shows the files of its example', () => {
  expect(guide).toContain(readFileSync(join(EXAMPLE, 'store.yaml'), 'utf8'));
  for (const line of guide.match(/^observe\(.*/gm)!)
    expect(readFileSync(join(EXAMPLE, 'server.py'), 'utf8')).toContain(line);
});

describe.runIf(isSupported && find('python3'))('the example', () => {
  let directory: string;

  beforeAll(() => {
    directory = temporaryDirectory();
    cpSync(EXAMPLE, directory, { recursive: true });
    execFileSync('python3', /^ {4}python3 (.*)/m.exec(guide)![1]!.split(' '), { cwd: directory, stdio: 'pipe' });
  });

  it('gives the three recovery times', () => {
    const { stdout } = splitbrain(['run', 'failover.yaml', '--seeds', '1'], { directory });
    expect(stdout).toMatch(/failure noticed +\d.*new leader elected +\d.*service up and stable +\d/s);
  });
});
