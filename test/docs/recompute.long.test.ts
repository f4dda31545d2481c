import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { root, splitbrain, temporaryDirectory } from '../cli/binary.ts';

const METRICS = ['detection-time', 'failover-time', 'recovery-time', 'unavailability', 'catch-up-time'];

it('examples/recovery/recompute.mjs gets the values of the report from the trace', () => {
  const directory = temporaryDirectory();
  const seed = ['scenarios/raft/leader-crash.yaml', '--seed', '17'];
  splitbrain(['replay', ...seed, '--trace', 'run.ndjson'], { directory });
  const script = join(root, 'examples', 'recovery', 'recompute.mjs');
  const recomputed = execFileSync(process.execPath, [script], { cwd: directory, encoding: 'utf8' });

  const { stdout } = splitbrain(['run', ...seed, '--reporter', 'json'], { directory });
  const [{ metrics }] = JSON.parse(stdout).scenarios[0].runs;
  expect(recomputed).toBe(METRICS.map((name) => `${name} ${metrics[name][0].valueMs} ms\n`).join(''));
});
