import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { root, splitbrain, temporaryDirectory } from './binary.ts';

const SMALL_HEAP = { NODE_OPTIONS: '--max-old-space-size=64' };
const BUSY = 'scenario: busy\nprotocol: raft\nnodes: 3\nclients: { count: 3, workload: register, rate: 100/s }\n';
/** A user's protocol runs on a worker, which sends a copy of its record. */
const GOSSIP = join(root, 'examples/protocols/gossip.yaml');

function record(flag: string, scenario: string, seconds: number) {
  const directory = temporaryDirectory();
  writeFileSync(join(directory, 'busy.yaml'), BUSY);
  const args = ['run', scenario, '--set', `run.for=${seconds}s`, '--seed', '1', '--jobs', '1', flag, 'out.ndjson'];
  const { code, stderr } = splitbrain(args, { directory, environment: SMALL_HEAP });
  const lines = () => readFileSync(join(directory, 'out.ndjson'), 'utf8').trimEnd().split('\n');
  return { code, stderr, lastSecond: () => Math.ceil(JSON.parse(lines().at(-1)!).timeUs / 1e6) };
}

describe.each([
  // The text of this short trace does not fit into the heap beside its record.
  { where: 'the main process', scenario: 'busy.yaml', short: 15, long: 60 },
  // This long trace fits into the worker's heap, but its copy is larger.
  { where: 'a worker', scenario: GOSSIP, short: 10, long: 70 },
])('a run in $where with a small heap', ({ scenario, short, long }) => {
  it('writes a short trace', () => {
    const { code, lastSecond } = record('--trace', scenario, short);
    expect(code).toBe(0);
    expect(lastSecond()).toBeGreaterThanOrEqual(short);
  });

  it('states the limit and a remedy if the trace is too long', () => {
    const { code, stderr } = record('--trace', scenario, long);
    expect([code, stderr]).toEqual([70, expect.stringContaining('raise the limit with NODE_OPTIONS')]);
  });

  it('writes the history of that long run, which needs no trace', () => {
    const { code, lastSecond } = record('--history', scenario, long);
    expect(code).toBe(0);
    expect(lastSecond()).toBeGreaterThanOrEqual(long);
  });
});
