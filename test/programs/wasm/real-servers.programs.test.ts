import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { RunResult } from '../../../src/runner/result.js';
import { root } from '../../cli/binary.js';
import { library } from '../../platform/built.js';
import { sized } from '../../size.js';

type Case = readonly [scenario: string, variant: string | undefined, seeds: string, violated: readonly string[]];

const CASES: readonly Case[] = [
  ['etcd/lost-write.yaml', 'v3.5.2', sized('1', '1..10'), ['linearizable']],
  ['etcd/lost-write.yaml', 'v3.7.5', sized('1..2', '1..10'), []],
  ['etcd/cluster.yaml', undefined, sized('1', '1..100'), []],
  ['nats/lost-writes.yaml', 'default', sized('3..4', '1..6'), ['nothing-lost']],
  ['nats/lost-writes.yaml', 'sync-always', sized('3..4', '1..6'), []],
];

describe('a real server', { timeout: 1_800_000 }, () => {
  it.each(CASES)('in %s %s with seeds %s violates %j', async (file, variant, seeds, violated) => {
    const runs: RunResult[] = [];
    const options = { variant, seeds, jobs: 1, onRun: (run: RunResult) => runs.push(run) };
    const { verdict, text } = await library.run(join(root, 'examples', file), options);
    const properties = new Set(runs.flatMap(({ violations }) => violations.map(({ property }) => property)));
    expect([verdict, [...properties]], text).toEqual([violated.length === 0 ? 'pass' : 'fail', violated]);
  });
});
