import { afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { writeCheckReports } from '../../src/cli/commands/check/check-output.ts';
import { catalogue } from '../../src/cli/commands/explain/catalogue.ts';
import { parseReporters } from '../../src/cli/output/reporters.ts';
import { Reporting } from '../../src/cli/output/reporting.ts';
import { Stop } from '../../src/operations/workers/stop.ts';
import { plainPainter, type Reporter, reporters } from '../../src/report/index.ts';
import { failed, leaderCrash, passed, runOf } from './fixtures.ts';

const tally: Reporter = {
  name: 'tally',
  about: 'One line with what passed.',
  extension: 'tally',
  isForPeople: true,
  addedBy: 'TALLY_WANTED',
  lines: {
    head: () => 'begin\n',
    run: (_scenario, { seed }) => `${seed}\n`,
    scenario: ({ verdict }) => `${verdict}\n`,
  },
  report: (results, { version, quiet }) => [
    `${results.length} results of ${version === '' ? 'nobody' : 'splitbrain'}${quiet ? ', quietly' : ''}\u0007\n`,
  ],
  histories: (reports) => reports.map(({ model, verdicts }) => `${model}: ${verdicts.length}\n`).join(''),
};

/** A built-in reporter needs only its own file and one line in the registry. */
beforeAll(() => {
  (reporters as Reporter[]).push(tally);
});

afterEach(() => vi.restoreAllMocks());

/** Returns what the action writes to standard output. */
async function printed(action: () => Promise<unknown>): Promise<string> {
  const texts: string[] = [];
  vi.spyOn(process.stdout, 'write').mockImplementation((text) => {
    texts.push(String(text));
    return true;
  });
  await action();
  return texts.join('');
}

describe('a reporter added to the registry', () => {
  it('writes its lines and its summary, with control characters escaped', async () => {
    const text = await printed(async () => {
      using stop = new Stop(undefined);
      const reporting = new Reporting({
        ...{ reporters: parseReporters(['tally']), painter: plainPainter, columns: 80, quiet: true, shard: null },
        explanations: async () => new Map(),
        player: () => Promise.reject(new Error('nobody asked for it')),
      });
      reporting.run(leaderCrash, runOf(7));
      reporting.scenario(passed);
      expect(await reporting.finish([passed, failed], stop)).toBe(true);
    });
    expect(text).toBe('begin\n7\npass\n2 results of splitbrain, quietly\\x07\n');
  });

  it('reports the result of checking a history', async () => {
    const verdicts = [{ name: 'linearizable', verdict: 'pass', detail: '', line: null }] as const;
    const report = { file: 'h', model: 'register', verdicts, text: () => '', document: () => ({}) };
    expect(await printed(() => writeCheckReports([report], parseReporters(['tally']), false))).toBe('register: 1\n');
  });

  it('is enabled by its CI service, and is listed', () => {
    const added = parseReporters([], { TALLY_WANTED: 'true' }).find(({ reporter }) => reporter === tally);
    expect(added).toMatchObject({ stream: 'error', file: null });
    expect(() => parseReporters(['tally='])).toThrow('is missing a file name');
    expect(() => parseReporters(['taly'])).toThrow("Unknown reporter 'taly'");
    expect(catalogue()).toContainEqual(expect.objectContaining({ kind: 'reporters', name: 'tally' }));
  });
});
