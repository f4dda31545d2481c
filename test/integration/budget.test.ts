import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import budget from '../../bench/budget.json' with { type: 'json' };
import { root } from '../cli/binary.js';

it('the code executed per event is within its budget', () => {
  // V8 versions divide code into blocks differently, so the budget applies to only one major version of Node. On the
  // others, the script gets the scenarios as arguments, and only counts.
  const applies = Number.parseInt(process.versions.node, 10) === budget.node;
  const args = applies ? [] : Object.keys(budget.scenarios);
  const { status, stdout, stderr } = spawnSync(process.execPath, ['scripts/executed.js', ...args], {
    cwd: root,
    encoding: 'utf8',
  });
  expect(status, stdout + stderr).toBe(0);
  const counts = [...stdout.matchAll(/^(\S+): ([\d.]+) characters/gm)];
  expect(counts.map(([, file]) => file)).toEqual(Object.keys(budget.scenarios));
  if (!applies) return;
  for (const [index, [file, limit]] of Object.entries(budget.scenarios).entries()) {
    expect(limit, `${file} has become cheaper; lower its budget`).toBeLessThan(Number(counts[index]![2]) * 1.1);
  }
});
