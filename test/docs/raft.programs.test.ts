import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { library } from '../api/built.ts';
import { resultOfSeed, sharedWorker } from '../api/shared-worker.ts';
import { root, splitbrain, temporaryDirectory } from '../cli/binary.ts';
import { find, isSupported } from '../programs/native/scenarios.ts';
import { usePythonWithoutWrapper } from '../programs/toolchains.ts';
import { sized } from '../size.ts';

const EXAMPLE = join(root, 'examples/pysyncobj');
/** The number of seeds in log-offsets.yaml. */
const SEAWEEDFS_SEEDS = 8;
const guide = readFileSync(join(root, 'docs/real-software/raft.md'), 'utf8');

const pool = sharedWorker();
usePythonWithoutWrapper();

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
  let directory = '';
  beforeAll(() => {
    directory = mkdtempSync(join(tmpdir(), 'splitbrain-'));
    cpSync(EXAMPLE, directory, { recursive: true });
    execFileSync('python3', /^ {4}python3 (.*)/m.exec(guide)![1]!.split(' '), { cwd: directory, stdio: 'pipe' });
    return () => rmSync(directory, { recursive: true, force: true });
  });

  it('gives a counterexample that shows both applied commands', () => {
    const { stdout, code } = splitbrain(['run', 'deposed-leader.yaml', '--bail', '--jobs', '1'], { directory });
    expect(stdout).toMatch(/applies (\d+)\b.*applies \1\b.*state-machine-safety +at index \1,/s);
    expect(code).toBe(1);
  });

  it('gives the three recovery times', () => {
    // On some machines the seed meets the library's bug, and only the verbose report of a violation has figures.
    const { stdout } = splitbrain(['run', 'failover.yaml', '--seeds', '1', '--reporter', 'verbose'], { directory });
    expect(stdout).toMatch(/failure noticed +\d.*new leader elected +\d.*service up and stable +\d/s);
  });
});

it.runIf(isSupported && find('go'))(
  'seaweedfs/raft loses committed entries only after late responses',
  { timeout: 600_000 },
  async () => {
    const directory = temporaryDirectory();
    cpSync(join(root, 'examples/seaweedfs-raft'), directory, { recursive: true });
    const env = { ...process.env, CGO_ENABLED: '0' };
    execFileSync('go', ['build', '-o', 'server', '.'], { cwd: directory, env, stdio: 'pipe' });
    const file = join(directory, 'log-offsets.yaml');
    const violates = async (seed: number) => {
      const { violations } = await resultOfSeed(file, { pool, variant: 'late-responses', seed });
      return violations.some(({ property }) => property === 'state-machine-safety');
    };
    let seed = 1;
    while (seed <= SEAWEEDFS_SEEDS && !(await violates(seed))) seed += 1;
    expect(seed).toBeLessThanOrEqual(SEAWEEDFS_SEEDS);
    const { verdict, text } = await library.run(file, { pool, ...sized({ variant: 'control', seed }, {}) });
    expect(verdict, text).toBe('pass');
  },
);
