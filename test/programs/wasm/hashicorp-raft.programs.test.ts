import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import type { RunResult } from '../../../src/core/runner/scenario-result.ts';
import { library } from '../../api/built.ts';
import { root, splitbrain } from '../../cli/binary.ts';
import { sampled, sized } from '../../size.ts';

const pool = new library.WorkerPool({ size: 1 });
afterAll(() => pool.close());

/** Each bug fails in this seed with Go 1.27. Another version of Go schedules its goroutines differently. */
const FAILING_SEED = '5..5';

const example = (name: string) => join(root, 'examples/hashicorp-raft', name);

describe('hashicorp/raft', { timeout: 600_000 }, () => {
  it('passes with crashes, partitions and loss', async () => {
    const { verdict, text } = await library.run(example('faults.yaml'), { pool, seeds: sized(1, 20) });
    expect(verdict, text).toBe('pass');
  });

  // The command in the README shows the last bug at both sizes.
  it.each(sampled(['no-fsync', 'leader-reads', 'no-barrier'], 3))(
    'fails with the bug %s, and passes without it',
    async (bug) => {
      const runs: RunResult[] = [];
      const options = { pool, seeds: sized(FAILING_SEED, undefined), onRun: (run: RunResult) => runs.push(run) };
      const { verdict, text } = await library.run(example(`${bug}.yaml`), options);
      expect(verdict, text).toBe('pass');
      // A run of only some seeds does not check `expect.violated`.
      expect(
        runs.flatMap(({ violations }) => violations),
        text,
      ).not.toEqual([]);
    },
  );

  it('shows a stale read with the command in its README', () => {
    const [, command] = /npx splitbrain (replay .*)/.exec(readFileSync(example('README.md'), 'utf8'))!;
    expect(splitbrain(command!.split(' ')).stdout).toMatch(/✖ linearizable: c\d's read/);
  });
});
