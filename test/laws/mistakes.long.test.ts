// The law: with the default checks, clients and commands, a grossly wrong server fails. Where they cannot detect its
// mistake, it is inconclusive. Its correct twin never fails.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { workloads } from '../../src/core/workloads/registry.ts';
import { library } from '../api/built.ts';
import { sharedWorker } from '../api/shared-worker.ts';
import { temporaryDirectory } from '../cli/binary.ts';
import { sampled, sized } from '../size.ts';
import { isDetectable, isExempt } from './mistakes/exemptions.ts';

const MISTAKES = ['forgets-writes', 'two-primaries', 'backup-reads', 'repeats-retries'];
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
const BRIEF = { seeds: 1, maxDeviations: 0 };
const THOROUGH = { seeds: 100, maxDeviations: 3 };

const pool = sharedWorker();

// Explaining and shrinking a failure would take most of the time, so `run` and `hunt` stop before they do.
const COMMANDS = {
  async run(scenario: { scenario: string }, { seeds }: typeof BRIEF) {
    const failure = { verdict: 'fail', text: 'A seed failed.' };
    const onRun = ({ verdict }: { verdict: string }) => {
      if (verdict === 'fail') throw failure;
    };
    const faulty = { ...scenario, faults: [BAD_LINKS], run: { for: '3s', settle: '2s' } };
    try {
      return await library.run(faulty, { pool, seeds, onRun });
    } catch (error) {
      if (error !== failure) throw error;
      return failure;
    }
  },
  hunt(scenario: { scenario: string }, { seeds }: typeof BRIEF) {
    const stop = new AbortController();
    const onProgress = ({ phase }: { phase: string }) => phase === 'shrink' && stop.abort();
    return library.hunt(scenario, { pool, seeds, bail: true, onProgress, signal: stop.signal });
  },
  // The store has no disk, so it is correct only without crashes. For the default length of a run, which a search does
  // not use, another process would have to probe the timers.
  explore: (scenario: { scenario: string }, { maxDeviations }: typeof BRIEF) =>
    library.explore({ ...scenario, run: { for: '3s' }, explore: { crashes: 0 } }, { pool, maxDeviations }),
};

function scenarioOf(mistake: string, workload: string) {
  const protocol = join(temporaryDirectory(), `${workload}-${mistake}.mjs`);
  writeFileSync(
    protocol,
    `import { storeWith } from '${STORE}';\nexport default storeWith('${mistake}', '${workload}');`,
  );
  return { scenario: 'store', protocol };
}

describe.each(workloads)('with the workload $name,', (workload) => {
  describe.each(Object.entries(COMMANDS))('%s', (command, perform) => {
    const due = (mistakes: readonly string[]) =>
      mistakes.filter((mistake) => !isExempt({ workload, command, mistake }));

    it.each(due(['none']))('does not fail the correct server', async (mistake) => {
      const { verdict, text } = await perform(scenarioOf(mistake, workload.name), sized(BRIEF, THOROUGH));
      expect(verdict, text).toBe(isDetectable({ workload, command, mistake }) ? 'pass' : 'inconclusive');
    });

    // The small size tries one mistake, and the next workloads and commands try the others.
    const offset = workloads.indexOf(workload) + Object.keys(COMMANDS).indexOf(command);
    const tried = sampled(due(MISTAKES), due(MISTAKES).length, offset);
    const isDetected = (mistake: string) => isDetectable({ workload, command, mistake });

    it.each(tried.filter(isDetected))('fails the mistake %s', async (mistake) => {
      const scenario = scenarioOf(mistake, workload.name);
      // Most mistakes show at once, so only the others are tried again.
      const first = await perform(scenario, sized(BRIEF, THOROUGH));
      const { verdict, text } = first.verdict === 'fail' ? first : await perform(scenario, THOROUGH);
      expect(verdict, text).toBe('fail');
    });

    it.each(tried.filter((each) => !isDetected(each)))('gives no pass to the mistake %s', async (mistake) => {
      const result = await perform(scenarioOf(mistake, workload.name), sized(BRIEF, THOROUGH));
      expect(result.verdict, result.text).not.toBe('pass');
    });
  });
});
