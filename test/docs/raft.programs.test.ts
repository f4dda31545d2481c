import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { root, splitbrain, temporaryDirectory } from '../cli/binary.js';
import { find, isSupported } from '../programs/native/scenarios.js';

const EXAMPLE = join(root, 'examples/pysyncobj');
const guide = readFileSync(join(root, 'docs/real-software/raft.md'), 'utf8');

it('the guide to Raft libraries shows the files of its example', () => {
  for (const file of ['main.js', 'cluster.yaml', 'failover.yaml'])
    expect(guide).toContain(readFileSync(join(root, 'examples/liferaft', file), 'utf8'));
  const { dependencies } = JSON.parse(readFileSync(join(root, 'examples/package.json'), 'utf8'));
  expect(guide).toContain(`liferaft@${dependencies.liferaft} memdown@${dependencies.memdown}\n`);
  expect(guide).toContain(readFileSync(join(EXAMPLE, 'store.yaml'), 'utf8'));
  for (const line of guide.match(/^observe\(.*/gm)!)
    expect(readFileSync(join(EXAMPLE, 'server.py'), 'utf8')).toContain(line);
});

describe.runIf(isSupported && find('python3'))('the example', () => {
  function installed(): string {
    const directory = temporaryDirectory();
    cpSync(EXAMPLE, directory, { recursive: true });
    execFileSync('python3', /^ {4}python3 (.*)/m.exec(guide)![1]!.split(' '), { cwd: directory, stdio: 'pipe' });
    return directory;
  }

  it('gives a counterexample that shows both applied commands', () => {
    const { stdout, code } = splitbrain(['run', 'deposed-leader.yaml', '--bail', '--jobs', '1'], {
      directory: installed(),
    });
    expect(stdout).toMatch(/applies (\d+)\b.*applies \1\b.*state-machine-safety +at index \1,/s);
    expect(code).toBe(1);
  });

  it('gives the three recovery times', () => {
    const { stdout } = splitbrain(['run', 'failover.yaml', '--seeds', '1'], { directory: installed() });
    expect(stdout).toMatch(/failure noticed +\d.*new leader elected +\d.*service up and stable +\d/s);
  });
});

it.runIf(isSupported && find('go'))(
  'seaweedfs/raft loses committed entries only after late responses',
  { timeout: 600_000 },
  () => {
    const directory = temporaryDirectory();
    cpSync(join(root, 'examples/seaweedfs-raft'), directory, { recursive: true });
    const env = { ...process.env, CGO_ENABLED: '0' };
    execFileSync('go', ['build', '-o', 'server', '.'], { cwd: directory, env, stdio: 'pipe' });
    const { stdout, code } = splitbrain(['run', 'log-offsets.yaml', '--jobs', '1'], { directory });
    expect(code, stdout).toBe(0);
  },
);
