import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join, resolve } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';

const WRITES_REPORT = 'for out in $(ls -d splitbrain-report/*); do touch "$out/report.json"; done';

it.skipIf(process.platform === 'win32').each([
  ['the merge job passes', 'exit 0', `${WRITES_REPORT}; exit 0`, 0],
  ['the merge job reports a failure', 'exit 0', `${WRITES_REPORT}; exit 1`, 1],
  ['merge rejects its options', 'exit 0', 'exit 2', 2],
  ['a signal ends the merge job', 'exit 0', 'exit 1', 70],
  ['the merge job never starts', 'exit 0', 'exit 0', 70],
  ['Slurm rejects the array', 'exit 1', 'exit 0', 70],
])('slurm.sh gives a verdict only with a report: %s', (_, array, merge, code) => {
  const cwd = mkdtempSync(join(tmpdir(), 'sbatch-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const sbatch = `#!/usr/bin/env bash\ncat > /dev/null; echo 7\nif [[ " $* " == *" --wait "* ]]; then ${merge}; else ${array}; fi\n`;
  writeFileSync(join(cwd, 'sbatch'), sbatch, { mode: 0o755 });
  const env = { ...process.env, PATH: `${cwd}${delimiter}${process.env.PATH}` };
  expect(spawnSync('bash', [resolve('ci/slurm.sh'), 'run'], { cwd, env }).status).toBe(code);
});
