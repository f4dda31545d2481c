import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { run } from '../../../../src/operations/run.ts';
import { splitbrain, temporaryDirectory } from '../../../cli/binary.ts';

const BOUND = { metrics: { 'recovery-time': { atMost: '3s' } } };
const LISTED = { always: ['linearizable'] };

/** With `local-reads`, these seeds have stale reads only at the lowest latencies. */
const REGIONS = {
  scenario: 'regions',
  protocol: 'raft',
  nodes: 3,
  regions: { us: ['n1'], eu: ['n2'], ap: ['n3'] },
  network: { between: '70ms' },
  clients: { count: 3, ask: 'any' },
  faults: [{ at: '4s', isolate: 'leader', for: '4s' }],
  run: { for: '11s', settle: '5s', seeds: '1..5' },
  find: { largest: 'network.between', in: '10..80ms' },
};

it.each([
  ['a bound', BOUND],
  ['a listed property', { ...BOUND, ...LISTED }],
])('a search with %s fails if a value on the passing side violates safety', async (_, expected) => {
  const { verdict, text, scenarios } = await run({ ...REGIONS, expect: expected }, { jobs: 1, bug: 'local-reads' });
  expect(verdict).toBe('fail');
  expect(scenarios[0]!.threshold).toMatchObject({ firstPassing: null, decidedBy: 'linearizable' });
  expect(text).toContain(`network.between = ${scenarios[0]!.threshold!.violatedAt}`);
  expect(text).not.toContain('did not expose');
});

it('the same search passes without the bug', async () => {
  expect((await run({ ...REGIONS, expect: BOUND }, { jobs: 1 })).verdict).toBe('pass');
});

/** Reads are stale unless the quorums overlap. */
const QUORUMS = {
  scenario: 'quorums',
  protocol: { use: 'quorum-replication', write: 1 },
  nodes: 3,
  network: { latency: '1..30ms' },
  clients: { count: 3, keys: 1, ask: 'any' },
  run: { for: '3s', seeds: '1..3' },
  find: { smallest: 'protocol.read', in: '1..3' },
};

it('a search finds the value at which a listed property breaks', async () => {
  const { verdict, scenarios } = await run({ ...QUORUMS, expect: LISTED }, { jobs: 1 });
  expect(verdict).toBe('pass');
  expect(scenarios[0]!.threshold).toMatchObject({ decidedBy: 'linearizable' });
});

it('the flags of a value repeat the failure that new seeds have shown', () => {
  const directory = temporaryDirectory();
  const scenario = {
    ...REGIONS,
    nodes: undefined,
    clients: { count: 1, rate: '5/s' },
    faults: [{ at: '4s', crash: 'leader', for: '6s' }],
    expect: BOUND,
    find: { largest: 'network.between', in: '10..500ms' },
  };
  writeFileSync(join(directory, 'search.yaml'), JSON.stringify(scenario));
  const output = (flags: readonly string[]) =>
    splitbrain(['run', 'search.yaml', '--jobs', '1', ...flags], { directory }).stdout.replace(/\s+/g, ' ');
  const [, reason, flags] = /At \S+, (.*?)\. To see the runs at \S+, pass (.*?)\. /.exec(output([]))!;
  expect(flags).toMatch(/--seeds /);
  expect(output(flags!.split(' '))).toContain(reason);
});

it('the flags of a value keep the default timeouts that the search has used', async () => {
  const find = { largest: 'network.between', in: '70..200ms' };
  const fields = { protocol: 'heartbeat', clients: undefined, faults: [], run: { for: '1s', seeds: 1 }, find };
  const { scenarios } = await run({ ...REGIONS, ...fields }, { jobs: 1 });
  const { tried } = scenarios[0]!.threshold!;
  expect(tried[0]!.flags).toBe('--set network.between=70ms');
  expect(tried.at(-1)!.flags).toMatch(/^--set network.between=200ms --set run.timeScale=\dx/);
});
