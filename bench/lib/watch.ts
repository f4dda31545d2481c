import { spawn } from 'node:child_process';
import { on } from 'node:events';
import { appendFileSync, copyFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { costOf } from './command.ts';
import { median } from './measure.ts';
import type { Pair } from './paired.ts';

const RERUNS = 3;

/** Returns the wall-clock milliseconds of a new command, and from saving the scenario to the result under `--watch`. */
export async function rerunTimes(scenario: string, flags: readonly string[]): Promise<Pair> {
  const directory = mkdtempSync(join(tmpdir(), 'splitbrain-bench-'));
  const file = join(directory, 'scenario.yaml');
  copyFileSync(scenario, file);
  const args = ['bin/splitbrain.js', 'run', file, '--quiet', '--output-dir', directory, ...flags];
  const child = spawn(process.execPath, [...args, '--watch'], { stdio: ['ignore', 'ignore', 'pipe'] });
  const chunks = on(child.stderr, 'data', { close: ['close'] });
  const finished = async () => {
    for (let log = ''; !log.includes('Watching for changes');) {
      const { done, value } = await chunks.next();
      if (done) throw new Error(`run --watch exited:\n${log}`);
      log += value;
    }
  };
  try {
    await finished();
    const [cold, warm]: [number[], number[]] = [[], []];
    while (warm.length < RERUNS) {
      cold.push((await costOf(args)).clockMs);
      const start = performance.now();
      appendFileSync(file, '# edited\n');
      await finished();
      warm.push(performance.now() - start);
    }
    return [median(cold), median(warm)];
  } finally {
    child.kill();
    rmSync(directory, { recursive: true, force: true });
  }
}
