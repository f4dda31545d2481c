import { spawnSync } from 'node:child_process';
import { beforeAll, expect, it } from 'vitest';
import budget from '../../bench/budget.json' with { type: 'json' };
import { root } from '../cli/binary.ts';

let counts: ReadonlyMap<string, number>;

beforeAll(() => {
  const args = ['scripts/executed.js', ...Object.keys(budget.scenarios)];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' });
  expect(status, stdout + stderr).toBe(0);
  const lines = [...stdout.matchAll(/^(\S+): ([\d.]+) characters/gm)];
  counts = new Map(lines.map(([, file, count]) => [file!, Number(count)]));
});

it('counts the code executed per event in each scenario', () => {
  expect([...counts.keys()]).toEqual(Object.keys(budget.scenarios));
  // This loose range applies to every version of Node. It catches a count that misses the simulator or includes its loading.
  for (const [file, limit] of Object.entries(budget.scenarios)) {
    expect(counts.get(file), file).toBeGreaterThan(limit / 3);
    expect(counts.get(file), file).toBeLessThan(limit * 3);
  }
});

// V8 versions divide code into blocks differently, so the counts compare only within one major version of Node.
it.skipIf(Number.parseInt(process.versions.node, 10) !== budget.node)(
  'the code executed per event is within its budget',
  () => {
    for (const [file, limit] of Object.entries(budget.scenarios)) {
      const count = counts.get(file)!;
      expect(count, `${file} exceeds its budget; see bench/README.md`).toBeLessThanOrEqual(limit);
      expect(limit, `${file} has become cheaper; lower its budget`).toBeLessThan(count * 1.1);
    }
  },
);
