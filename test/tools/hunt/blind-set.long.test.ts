import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { library, written } from '../../api/built.ts';
import { resultOfSeed, sharedWorker } from '../../api/shared-worker.ts';

interface Mistake {
  readonly protocol: string;
  readonly bug: string;
}

const BLIND = join(import.meta.dirname, '../../../bench/blind');
const pool = sharedWorker();

const mistakes = [BLIND, join(BLIND, 'held-out')]
  .filter((directory) => existsSync(directory))
  .flatMap((directory) => {
    const rows: readonly Mistake[] = JSON.parse(readFileSync(join(directory, 'mistakes.json'), 'utf8'));
    return rows.map((row) => ({ ...row, witness: join(directory, 'witnesses', `${row.protocol}-${row.bug}.yaml`) }));
  });

it.each(mistakes)('the witness of $protocol $bug fails only with that mistake', async ({ bug, witness }) => {
  const seed = Number(/\bseed: (\d+)/.exec(readFileSync(witness, 'utf8'))![1]);
  const wrong = await resultOfSeed(witness, { seed, bug, pool });
  const correct = await resultOfSeed(witness, { seed, pool });
  expect([wrong.verdict, correct.verdict]).toEqual(['fail', 'pass']);
});

it('a hunt gives one finished finding for one mistake, whichever faults expose it', async () => {
  const options = { bug: 'peer-abort-not-recorded', seeds: 300, maxFailures: 3, writeArtifacts: true, pool };
  const outputDir = dirname(written({ 'empty.txt': '' }));
  const { failures, findings } = await library.hunt(join(BLIND, 'presumed-abort.js'), { ...options, outputDir });
  expect(failures).toEqual({ 'same-outcome': 3 });
  expect(findings).toMatchObject([{ isShrunk: true }]);
  expect(findings[0]!.continueWith).toBeUndefined();
});

describe('a leader that waits for every replica', () => {
  async function firstFailingSeed(fields: string): Promise<number | undefined> {
    const file = written({
      'waiting.js': `
        import { defineProtocol } from 'splitbrain';
        import viewstamped, { Replica } from './viewstamped.js';
        class WaitsForAll extends Replica {
          advanceCommit() {
            if (this.acked.size === this.peers.length) super.advanceCommit();
          }
        }
        export default defineProtocol({ ...viewstamped, node: WaitsForAll, ${fields} });`,
      'viewstamped.js': readFileSync(join(BLIND, 'viewstamped.js'), 'utf8'),
    });
    const controller = new AbortController();
    let seed: number | undefined;
    await library.hunt(file, {
      pool,
      seeds: 1,
      signal: controller.signal,
      onProgress: ({ found }) => {
        seed ??= found?.seed;
        if (found !== undefined) controller.abort();
      },
    });
    return seed;
  }

  it('fails the first seed of a hunt, because its successor serves nobody', async () => {
    expect(await firstFailingSeed('')).toBe(1);
  });

  it('passes if the protocol says that it needs every replica', async () => {
    expect(await firstFailingSeed('progressDespite: () => []')).toBeUndefined();
  });
});
