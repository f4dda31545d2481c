import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { splitbrain, temporaryDirectory } from './binary.ts';

const SCENARIO = `scenario: stuck
protocol: raft
nodes: 3
clients: { count: 1, rate: 20/s }
run: { for: 3s, settle: 2s, seed: 1 }
faults: [{ at: 1s, crash: [n1, n2], for: forever }]
expect: { eventually: [{ progress: true, within: 1s, after: settle }] }`;

it('replays the start of a stall, and not the time at which the simulator stopped waiting', () => {
  const directory = temporaryDirectory();
  writeFileSync(join(directory, 'stuck.yaml'), SCENARIO);
  const { stdout } = splitbrain(['replay', 'stuck.yaml', '--seed', '1', '--around', 'violation'], { directory });
  expect(stdout).toMatch(/^1\.000 s +n1 +✖ crashes/m);
  expect(stdout).not.toMatch(/^[34]\.\d{3} s/m);
});
