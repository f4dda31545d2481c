import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { binary, passing, splitbrain, temporaryDirectory } from './binary.ts';

/** Creates a private mount that disappears when the command ends. Only some Linux systems allow this. */
const mount = (command: string) => ['-rm', 'sh', '-c', `mount -t tmpfs -o size=16k tmpfs small && ${command}`];
function canMount(): boolean {
  const probe = mount('true').map((part) => part.replace(' small ', ' /mnt '));
  return process.platform === 'linux' && spawnSync('unshare', probe).status === 0;
}

/** Runs a shell command in which `small` is a 16 KB disk and S is splitbrain. */
function beside(command: string) {
  const directory = temporaryDirectory();
  mkdirSync(join(directory, 'small'));
  writeFileSync(join(directory, 'small.yaml'), passing);
  const environment = { ...process.env, S: `${process.execPath} ${binary}`, GITHUB_ACTIONS: '' };
  const options = { cwd: directory, encoding: 'utf8', env: environment } as const;
  const { status, stdout, stderr } = spawnSync('unshare', mount(command), options);
  return { code: status, stdout, stderr, directory };
}

const sweep = '$S run small.yaml --seeds 1..20 --quiet';
const failing = `${sweep} --bug vote-not-persisted`;

describe.skipIf(!canMount())('on a disk with 16 KB', () => {
  it('a report is written completely or not at all, and does not affect the others', () => {
    const reporters = '--reporter json=small/a.json --reporter junit=a.xml --reporter ndjson=small/b.ndjson';
    const { code, stdout, stderr, directory } = beside(`{ ${sweep} ${reporters}; code=$?; ls -A small; exit $code; }`);
    expect(stderr).toMatch(/^error: Cannot write small\/a\.json: .*no space left on device/m);
    expect(stderr).toMatch(/^error: Cannot write small\/b\.ndjson: .*no space left on device/m);
    expect(readFileSync(join(directory, 'a.xml'), 'utf8')).toContain('</testsuites>');
    expect(stdout).toMatch(/^✔ PASS.*20 of 20 seeds\n$/);
    expect(code).toBe(70);
  });

  it('truncated standard output is an error', () => {
    const { code, stderr } = beside(`${sweep} --reporter json >small/out`);
    expect(stderr).toMatch(/^error: Cannot write standard output: .*no space left on device/m);
    expect(code).toBe(70);
  });

  it('a failing sweep is reported even if its runs cannot be spooled', () => {
    const { code, stdout, stderr, directory } = beside(`TMPDIR=small ${failing} --reporter json=a.json`);
    expect(stdout).toContain('✖ FAIL  small');
    expect(stderr).toMatch(/Cannot write the runs for the report to small\/.*no space left on device/);
    expect(stderr).toContain('TMPDIR');
    expect(existsSync(join(directory, 'a.json'))).toBe(false);
    expect(code).toBe(70);
  });

  it('traces and new scenarios are written completely or not at all', () => {
    const fill = 'head -c 15000 /dev/zero >small/fill';
    for (const command of [
      '$S run small.yaml --seed 1 --trace small/t',
      `${fill}; $S new mine --protocol raft -o small/mine.yaml`,
    ]) {
      const { code, stdout, stderr } = beside(`{ ${command} >out; code=$?; ls -A small; exit $code; }`);
      expect(stderr).toMatch(/error: Cannot write small\/.*no space left on device/);
      expect(stdout.replace('fill\n', '')).toBe('');
      expect(code).toBe(70);
    }
  });
});

describe.skipIf(process.platform !== 'linux')('outputs', () => {
  it('all give the same exit code on a full device', () => {
    const directory = temporaryDirectory();
    writeFileSync(join(directory, 'small.yaml'), passing);
    for (const output of ['--reporter json=/dev/full', '--trace /dev/full --seed 1', '>/dev/full']) {
      const command = `${process.execPath} ${binary} run small.yaml ${output}`;
      const { status, stderr } = spawnSync('sh', ['-c', command], { cwd: directory, encoding: 'utf8' });
      expect(stderr).toMatch(/^error: Cannot write .*ENOSPC/m);
      expect(status).toBe(70);
    }
  });

  it('may be closed early by their reader', () => {
    const directory = temporaryDirectory();
    writeFileSync(join(directory, 'small.yaml'), passing);
    for (const output of ['--reporter json', '--quiet --reporter json=/dev/stdout', '--trace - --seed 1']) {
      const command = `(${process.execPath} ${binary} run small.yaml ${output}; echo "code $?" >&2) | head -c 20`;
      const { stderr } = spawnSync('sh', ['-c', command], { cwd: directory, encoding: 'utf8' });
      expect(stderr).toContain('code 0');
      expect(stderr).not.toContain('error');
    }
  });

  it('leave no temporary files', () => {
    const directory = temporaryDirectory();
    const environment = { TMPDIR: directory };
    writeFileSync(join(directory, 'small.yaml'), passing);
    splitbrain(['run', 'small.yaml', '--reporter', 'json=a.json'], { directory, environment });
    expect(readdirSync(directory).sort()).toEqual(['a.json', 'small.yaml']);
  });
});
