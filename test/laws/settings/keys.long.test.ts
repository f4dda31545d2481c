// The law: a key setting either changes the history of a built-in workload, or gets a note.

import { createRequire } from 'node:module';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { describe, expect, it } from 'vitest';
import { workloads } from '../../../src/core/workloads/registry.ts';
import { root } from '../../cli/binary.ts';

// The store imports the built package, so the test must use the same copy of the workloads.
const require = createRequire(import.meta.url);
const { defaultRegistry, loadScenarios, runSeed } = require(join(root, 'dist', 'index.js'));
const { storeWith } = require('../mistakes/store.mjs');

const CHANGES: [string, unknown, unknown][] = [
  ['keys', 2, 9],
  ['skew', { count: 9, skew: 0 }, { count: 9, skew: 4 }],
];

function outcomeOf(workload: string, keys: unknown) {
  const clients = { count: 2, rate: '50/s', workload, keys };
  const text = JSON.stringify({ scenario: 'keys', protocol: './store.mjs', clients, run: { for: '500ms', settle: 0 } });
  const registry = defaultRegistry(storeWith('none', workload));
  const { scenarios, problems, warnings } = loadScenarios({ file: 'keys.yaml', text, registry });
  expect(scenarios, JSON.stringify(problems)).toHaveLength(1);
  const { history } = runSeed(scenarios[0], 1, { record: true }).record;
  expect(history).not.toHaveLength(0);
  return {
    history,
    isNoted: warnings.some(({ message }: { message: string }) => message.includes('has no effect on the workload')),
  };
}

describe.each(workloads)('with the workload $name,', ({ name }) => {
  it.each(CHANGES)('%s changes the history or gets the note, but not both', (_, one, other) => {
    const [before, after] = [outcomeOf(name, one), outcomeOf(name, other)];
    expect(after.isNoted).toBe(isDeepStrictEqual(after.history, before.history));
  });
});
