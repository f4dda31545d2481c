// The law: with the default checks, clients and commands, a grossly wrong server fails, is inconclusive, or passes with a
// sentence that names the gap. Its correct twin never fails.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { workloads } from '../../src/workloads/registry.js';
import { temporaryDirectory } from '../cli/binary.js';
import { library } from '../platform/built.js';
import { sized } from '../size.js';
import { isExempt } from './mistakes/exemptions.js';

const MISTAKES = ['forgets-writes', 'two-primaries', 'backup-reads', 'repeats-retries'];
const GAPS = /conservation checks only the total|A single command cannot conflict with another/;
const STORE = new URL('mistakes/store.mjs', import.meta.url);
/** Copies arrive late or never, and forwarded requests arrive twice. */
const BAD_LINKS = {
  at: 0,
  link: { from: 'all', to: 'all' },
  loss: '20%',
  delay: '0..200ms',
  duplicate: '30%',
  for: '3s',
};
/** Most mistakes show at once, so only a plain pass is tried again with more seeds. */
const MORE_SEEDS = 100;
const SEEDS_IF_CORRECT = sized(3, 100);

const pool = new library.WorkerPool({ size: 1 });
afterAll(() => pool.close());

// A sweep stops at its first failure, because shrinking the counterexample would take most of the time.
const COMMANDS = {
  run(scenario: { scenario: string }, seeds: number) {
    const stop = new AbortController();
    const onRun = ({ verdict }: { verdict: string }) => verdict === 'fail' && stop.abort();
    const faulty = { ...scenario, faults: [BAD_LINKS], run: { for: '3s', settle: '2s' } };
    return library.run(faulty, { pool, seeds, onRun, signal: stop.signal });
  },
  hunt(scenario: { scenario: string }, seeds: number) {
    const stop = new AbortController();
    const onProgress = ({ phase }: { phase: string }) => phase === 'shrink' && stop.abort();
    return library.hunt(scenario, { pool, seeds, bail: true, onProgress, signal: stop.signal });
  },
  // The store has no disk, so it is correct only without crashes.
  explore: (scenario: { scenario: string }) =>
    library.explore({ ...scenario, explore: { crashes: 0 } }, { pool, maxDeviations: 1 }),
};

function scenarioOf(mistake: string, workload: string) {
  const protocol = join(temporaryDirectory(), `${workload}-${mistake}.mjs`);
  writeFileSync(
    protocol,
    `import { storeWith } from '${STORE}';\nexport default storeWith('${mistake}', '${workload}');`,
  );
  return { scenario: 'store', protocol };
}

function isPlainPass({ verdict, text }: { verdict: string; text: string }): boolean {
  return verdict === 'pass' && !GAPS.test(text.replace(/\s+/g, ' '));
}

describe.each(workloads)('with the workload $name,', (workload) => {
  describe.each(Object.entries(COMMANDS))('%s', (command, perform) => {
    const due = (mistakes: readonly string[]) =>
      mistakes.filter((mistake) => !isExempt({ workload, command, mistake }));

    it.each(due(['none']))('does not fail the correct server', async (mistake) => {
      const { verdict, text } = await perform(scenarioOf(mistake, workload.name), SEEDS_IF_CORRECT);
      expect(verdict, text).toMatch(command === 'explore' ? /pass|inconclusive/ : 'pass');
    });

    it.each(due(MISTAKES))('gives no plain pass to the mistake %s', async (mistake) => {
      const scenario = scenarioOf(mistake, workload.name);
      const first = await perform(scenario, 1);
      const result = isPlainPass(first) ? await perform(scenario, MORE_SEEDS) : first;
      expect(isPlainPass(result), result.text).toBe(false);
    });
  });
});
