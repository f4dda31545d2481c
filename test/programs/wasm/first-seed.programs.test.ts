import { join } from 'node:path';
import { expect, it } from 'vitest';
import { planReruns } from '../../../src/operations/jobs/seeds/rerun-plan.ts';
import { loadSource } from '../../../src/operations/load/load.ts';

function load(program: string, fields: object = {}) {
  const text = JSON.stringify({
    scenario: 'probe',
    protocol: { run: [program], speaks: 'maelstrom' },
    nodes: 1,
    run: { for: '20ms', settle: '10ms', seeds: 1 },
    ...fields,
  });
  return loadSource(
    { file: join(import.meta.dirname, 'probe.yaml'), text },
    { overrides: [], bug: null, variant: null },
  );
}

it.each([
  ['only WebAssembly', {}, false, 0],
  ['only WebAssembly, with --check-determinism', {}, true, 1],
  ['a native program on one node', { options: { n1: { run: ['true'] } } }, false, 1],
  ['an upgrade to a native program', { faults: [{ at: '5ms', deploy: 'all', set: { run: ['true'] } }] }, false, 1],
])(
  'the first seed of a scenario with %s is compared only if necessary',
  async (_, fields, checkDeterminism, count) => {
    const { scenarios, problems } = await load('./probe', fields);
    expect(problems).toEqual([]);
    const seeds = { ranges: [{ first: 1, last: 10 }], partial: false };
    const plan = planReruns([1], { scenario: scenarios[0]!, seeds, isUserCode: true, strict: false, checkDeterminism });
    expect(plan[1]!.filter(({ kind }) => kind === 'determinism')).toHaveLength(count);
  },
  600_000,
);

it('a Go source file as the program gets the advice to name its directory', async () => {
  expect((await load('./probe/main.go')).problems.join()).toContain('name the directory of its package, ./probe');
});
