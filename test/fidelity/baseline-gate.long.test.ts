import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { library } from '../api/built.ts';
import { splitbrain, temporaryDirectory } from '../cli/binary.ts';
import { sized } from '../size.ts';

const SEEDS = 100;

/** Simulates one pool of seeds, and cuts it into disjoint reports of `SEEDS` consecutive seeds. */
function reports(count: number, ...flags: readonly string[]): readonly object[] {
  const file = join(temporaryDirectory(), 'pool.json');
  const args = ['run', 'test/fidelity/baseline-gate.yaml', '--seeds', `${count * SEEDS}`, '--reporter', `json=${file}`];
  expect(splitbrain([...args, '--quiet', ...flags]).code).toBe(0);
  const [pool] = JSON.parse(readFileSync(file, 'utf8')).scenarios;
  return Array.from({ length: count }, (_, index) => ({
    scenarios: [{ ...pool, seeds: { planned: SEEDS }, runs: pool.runs.slice(index * SEEDS, (index + 1) * SEEDS) }],
  }));
}

async function tally(name: string, pairs: readonly (readonly [object, object])[]): Promise<number> {
  const results = await Promise.all(pairs.map(([before, after]) => library.compare(before, after)));
  const failed = results.filter(({ verdict }) => verdict !== 'pass').length;
  const metrics = results.flatMap(({ scenarios }) => scenarios[0]!.metrics);
  const by = (metric: string) => metrics.filter((each) => each.name === metric && each.outcome === 'regression').length;
  console.log(
    `${name}: ${failed} of ${pairs.length} fail (failover-time: ${by('failover-time')}, recovery-time: ${by('recovery-time')})`,
  );
  return failed;
}

// docs/reference/baselines.md states these bounds.
it('rarely fails an unchanged system, and catches a 30 % longer election timeout', { timeout: 3_600_000 }, async () => {
  const count = sized(1, 100);
  const usual = reports(2 * count);
  const slow = reports(count, '--set', 'protocol.electionTimeout=195..390ms');
  const unchanged = usual.map((report, index) => [report, usual[(index + 1) % usual.length]!] as const);
  const sameSeeds = slow.map((report, index) => [usual[index]!, report] as const);
  const otherSeeds = slow.map((report, index) => [usual[index + slow.length]!, report] as const);
  expect.soft(await tally('unchanged, different seeds', unchanged)).toBeLessThanOrEqual(0.02 * count);
  expect.soft(await tally('longer timeout, same seeds', sameSeeds)).toBeGreaterThanOrEqual(0.95 * count);
  expect.soft(await tally('longer timeout, different seeds', otherSeeds)).toBeGreaterThanOrEqual(0.95 * count);
});
