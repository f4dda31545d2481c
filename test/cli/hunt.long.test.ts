import { spawn } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { duration } from '../../src/core/base/text/quantities.ts';
import { writeLock } from '../api/locks.ts';
import { binary, splitbrain, temporaryDirectory } from './binary.ts';

describe('splitbrain hunt', () => {
  it('prints the virtual time, the successful operations and the faults if it finds nothing', () => {
    const directory = temporaryDirectory();
    const args = ['hunt', 'raft', '--seeds', '4', '--jobs', '1', '--reporter', 'json=r.json'];
    const { code, stdout } = splitbrain(args, { directory });
    const { virtualTimeMs, operations, faults } = JSON.parse(readFileSync(join(directory, 'r.json'), 'utf8')).evidence;
    const text = stdout.replace(/(?<=\d),(?=\d)/g, '').replace(/\s+/g, ' ');
    expect(code).toBe(0);
    expect(Math.min(virtualTimeMs, operations.succeeded, Object.keys(faults).length)).toBeGreaterThan(0);
    expect(text).toContain(`time ${duration(virtualTimeMs * 1000)} virtual`);
    expect(text).toContain(`operations ${operations.succeeded} of ${operations.invoked} succeeded`);
    for (const [verb, count] of Object.entries(faults)) expect(text).toContain(`${verb} ${count}`);
  });

  it('prints and reports a failure even if it cannot be saved', () => {
    const directory = temporaryDirectory();
    writeLock(directory, 'alwaysGrants');
    writeFileSync(join(directory, 'splitbrain-failures'), '');
    const args = ['hunt', './lock.js', '--seeds', '4', '--bail', '--jobs', '1', '--reporter', 'json=r.json'];
    const { code, stdout, stderr } = splitbrain(args, { directory });
    expect(stdout).toContain('one-holder: Two nodes hold the lock.');
    expect(stdout).toContain('scenario: lock-hunt-shrunk');
    expect(stderr).toContain('Cannot write splitbrain-failures');
    expect(JSON.parse(readFileSync(join(directory, 'r.json'), 'utf8'))).toMatchObject({
      command: 'hunt',
      verdict: 'fail',
    });
    expect(code).toBe(1);
  });

  it('ends on Ctrl-C while it shrinks a failure, with the failure written', async () => {
    const directory = temporaryDirectory();
    const args = ['hunt', 'paxos', '--bug', 'accept-unchecked', '--seeds', '40', '--bail', '--corpus', 'hunts'];
    const child = spawn(process.execPath, [binary, ...args], { cwd: directory, stdio: ['ignore', 'pipe', 'ignore'] });
    let said = '';
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      said += text;
    });
    // The failing seed is written just before it is shrunk.
    const looking = setInterval(() => {
      if (!existsSync(join(directory, 'splitbrain-failures'))) return;
      clearInterval(looking);
      child.kill('SIGINT');
    }, 10);
    const code = await new Promise((resolve) => {
      child.once('close', resolve);
    });
    clearInterval(looking);
    expect(code).toBe(130);
    expect(readdirSync(join(directory, 'hunts'))).toEqual(
      expect.arrayContaining(['hunts.json', 'paxos-hunt-promise-kept.yaml']),
    );
    expect(said).toContain('hunts/paxos-hunt-promise-kept.yaml');
  }, 120_000);
});
