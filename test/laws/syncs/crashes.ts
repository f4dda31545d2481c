// Lists the timed crashes of a program, and runs one.

import { join } from 'node:path';
import { runSeed } from '../../../src/core/runner/run.ts';
import { loadSource } from '../../../src/operations/load/load.ts';
import type { Fields } from '../model/scenario.ts';
import type { Step } from './programs.ts';

const START_MS = 100;
const SYNC_MS = 10;
const STATES: readonly Fields[] = [
  { unsynced: 'lost' },
  { unsynced: 'kept' },
  { unsynced: 'latest' },
  { unsynced: 'partial' },
  { subset: 3 },
];
const FILE_SYSTEMS = ['posix', 'ext4'];

export interface Crash {
  readonly atMs: number;
  readonly state: Fields;
  readonly fileSystem: string;
  readonly seed: number;
  readonly earlierFaults?: readonly Fields[];
}

/** Before the first sync, in the middle and exactly at the end of each, and after the last. */
function timesOf(steps: readonly Step[]): readonly number[] {
  const times = [START_MS - SYNC_MS / 2];
  let nowMs = START_MS;
  for (const step of steps) {
    if (step.op === 'sleep') nowMs += step.ms;
    if (step.op !== 'sync' && step.op !== 'awaited-sync') continue;
    nowMs += SYNC_MS;
    times.push(nowMs - SYNC_MS / 2, nowMs);
  }
  return [...times, nowMs + SYNC_MS / 2];
}

export function crashesOf(steps: readonly Step[]): readonly Crash[] {
  const crashes = timesOf(steps).flatMap((atMs) =>
    STATES.flatMap((state) => FILE_SYSTEMS.map((fileSystem) => ({ atMs, state, fileSystem }))),
  );
  return crashes.map((crash, index) => ({ ...crash, seed: index + 1 }));
}

/**
 * Returns the files that the program finds after its restart, with one digit for each sector.
 *
 * @throws Error if it does not restart
 */
export async function filesAfter(
  { atMs, state, fileSystem, seed, earlierFaults = [] }: Crash,
  steps: readonly Step[],
  syncs: 'synchronous' | 'awaited',
): Promise<Readonly<Record<string, string>>> {
  const input = JSON.stringify({ steps, awaitsAll: syncs === 'awaited', startMs: START_MS });
  const scenario = {
    scenario: 'syncs',
    protocol: { main: { job: './guest.mjs' }, fileSystem, env: { INPUT: Buffer.from(input).toString('hex') } },
    disk: { sync: `${SYNC_MS}ms` },
    faults: [...earlierFaults, { at: `${atMs}ms`, crash: 'job1', for: '200ms', ...state }],
    run: { for: '500ms', settle: 0 },
  };
  const source = { file: join(import.meta.dirname, 'syncs.yaml'), text: JSON.stringify(scenario) };
  const { scenarios, problems } = await loadSource(source, { overrides: [], bug: null, variant: null });
  if (problems.length > 0) throw new Error(problems.join('\n'));
  const { marks, violations } = runSeed(scenarios[0]!, seed).result;
  if (marks[0] === undefined) throw new Error(`the program reported no files: ${JSON.stringify(violations)}`);
  return JSON.parse(marks[0]);
}
