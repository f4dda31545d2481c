import { expect, it } from 'vitest';
import { library, written } from '../../api/built.ts';
import { compiled, find, isSupported, scenario, shell } from './scenarios.ts';

/** A server that runs `first` at its first start, and must pass `check` at its second. */
async function reportOf(first: string, check: string) {
  const script = `if [ -e started ]; then ${check} || exit 1; else mkdir started; sync; ${first}; fi; exec sleep 100`;
  const faults = [{ at: '1s', crash: 'n1', unsynced: 'lost', for: '10ms' }];
  const file = scenario(shell(script), { faults, run: { for: '2s', seeds: 1, tests: [] } });
  return (await library.run(file, { jobs: 1 })).text;
}

it.runIf(isSupported).each([
  ['any restart', ':', /also fails with kills.*survives: \[pause, partition/s],
  ['an unsynced file', 'echo 1 > data', /even on ext4.*survives: \[kill, stop, pause/s],
  ['an unsynced directory', 'echo 1 > data; sync data', /what POSIX.*fileSystem: ext4/s],
])('names the weakest crash for a failure after %s', async (_, first, expected) => {
  expect(await reportOf(first, '[ -s data ]')).toMatch(expected);
});

it('counts a rerun that violates another safety property as a failure, and names the property', async () => {
  const main = `import fs from 'node:fs';
    export default function (node) {
      if (fs.existsSync('data')) return node.becomes('leader', 1);
      if (fs.existsSync('started')) throw new Error('The data is lost.');
      fs.mkdirSync('started');
      fs.fsyncSync(fs.openSync('.', 'r'));
      fs.writeFileSync('data', '1');
    }`;
  const text = `scenario: two-failures
protocol: { main: ./main.mjs }
nodes: 2
faults: [{ at: 1s, crash: all, unsynced: lost, for: 10ms }]
run: { for: 2s, seeds: 1 }`;
  const report = await library.run(written({ 'two-failures.yaml': text, 'main.mjs': main }), { jobs: 1 });
  expect(report.text).toMatch(/also fails with kills.*another\s+way:\s+it\s+violates\s+election-safety/s);
});

it.runIf(isSupported)('blames no crash for a failure that needs none', async () => {
  const text = await reportOf('sleep 1.5; exit 1', 'false');
  expect(text).toContain('FAIL');
  expect(text).not.toContain('survives');
});

it.runIf(isSupported && find('gcc'))('shrinks a costly run to its one crash in a few runs', async () => {
  const source = 'int main() { if (mkdir("started", 0700) != 0) return 1; sync(); for (;;) usleep(300); }';
  const pauses = Array.from({ length: 20 }, (_, index) => ({ at: `${100 * (index + 1)}ms`, pause: 'n1', for: '1ms' }));
  const faults = [...pauses, { at: '12s', crash: 'n1', for: '10ms' }];
  const file = compiled(source, { faults, run: { for: '13s', settle: '1s', tests: [] } });
  const { shrunk } = await library.shrink(file, { seed: 1, maxRuns: 15 });
  expect(shrunk!.end).toBe('minimal');
  expect(shrunk!.text).not.toContain('pause:');
});

it.runIf(isSupported && find('gcc'))('does not spend a small budget on confirming that a run is minimal', async () => {
  const source = 'int main() { if (access("old", 0) == 0) return 1; sleep(1); mkdir("old", 0700); sync(); pause(); }';
  const faults = [{ at: '8s', crash: 'n1', for: '10ms' }];
  const file = compiled(source, { faults, run: { for: '9s', settle: '1s', tests: [] } });
  const { shrunk } = await library.shrink(file, { seed: 1, maxRuns: 80 });
  expect(shrunk!.end).toBe('minimal');
  expect(shrunk!.after.violation.atUs).toBeLessThan(2_000_000);
});
