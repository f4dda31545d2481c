// The law: how a user's code holds a value does not change the result. Correct code passes, and a planted bug gives its
// own violation.

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, it } from 'vitest';
import { library } from '../api/built.ts';
import { temporaryDirectory } from '../cli/binary.ts';
import { sampled } from '../size.ts';
import { HOLDERS } from './values/holders.mjs';

const pool = new library.WorkerPool({ size: 1 });
afterAll(() => pool.close());

const fileOf = (name: string) => fileURLToPath(new URL(`values/${name}`, import.meta.url));

const EXPLORATIONS: [title: string, walks: number | undefined][] = [
  ['search', undefined],
  ['random walks', 200],
];
const NETWORKS: [title: string, network: object][] = [
  ['no bandwidth limit', {}],
  ['a bandwidth limit', { bandwidth: '100KB/s' }],
];

describe.each(Object.keys(HOLDERS))('a value of the kind %s', (holder) => {
  // The small size tries one row of each table, and the next kind of value tries the other.
  const offset = Object.keys(HOLDERS).indexOf(holder);

  describe.each(sampled(EXPLORATIONS, 2, offset))('in a message, explored by %s,', (_, walks) => {
    const scenario = {
      scenario: 'versions',
      protocol: { use: fileOf('versions.mjs'), holder },
      explore: { crashes: 0, duplicates: 0 },
    };

    it('passes if the code is correct', async () => {
      expect((await library.explore(scenario, { pool, walks })).verdict).toBe('pass');
    });

    it("replays the planted bug's violation from the saved file", async () => {
      const saving = { writeArtifact: true, outputDir: temporaryDirectory() };
      const { artifact, found } = await library.explore(scenario, { pool, walks, bug: 'last-wins', ...saving });
      const { result } = await library.replay(artifact!, { pool });
      expect(result!.violations).toMatchObject([{ property: 'never-falls', message: 'The version fell from 2 to 1.' }]);
      expect(result!.hash).toBe(found!.played.result.hash);
    });
  });

  describe.each(sampled(NETWORKS, 2, offset))("in Raft's snapshots, with %s,", (_, network) => {
    // The first leader needs a snapshot of several chunks, and must then take over from its successor.
    const scenario = {
      scenario: 'counters',
      protocol: { use: fileOf('counters.mjs'), snapshotEvery: 5, snapshotChunk: 64 },
      nodes: 3,
      network,
      clients: { count: 2, rate: '20/s', ask: 'any', workload: holder },
      run: { for: '3s', settle: '2s' },
      faults: [
        { at: '1s', isolate: 'leader', for: '1s' },
        { at: '2500ms', crash: 'leader', for: '500ms' },
      ],
    };

    it.each([
      [undefined, []],
      ['local-reads', ['linearizable']],
    ])('with the bug %s violates %j', async (bug, properties) => {
      const { result } = await library.replay(scenario, { pool, seed: 1, bug });
      expect(result!.violations.map(({ property }) => property)).toEqual(properties);
      expect(result!.verdict).toBe(bug === undefined ? 'pass' : 'fail');
      expect(result!.marks).toContain('snapshot-installed');
    });
  });
});

it('a saved step identifies a snapshot by its text alone, as stored schedules do', async () => {
  const scenario = {
    scenario: 'counters',
    protocol: { use: fileOf('counters.mjs'), snapshotEvery: 1 },
    nodes: 3,
    clients: { count: 1, workload: 'class' },
    steps: 'fire n1 Election, flush, request c1 n1 add, flush n1 n2 c1, drop, fire n1 Heartbeat, flush n1 n2, drop',
    explore: { crashes: 0, duplicates: 0 },
  };
  const saving = { writeArtifact: true, outputDir: temporaryDirectory() };
  const { artifact } = await library.explore(scenario, { pool, reach: 'snapshot-installed', ...saving });
  const saved = readFileSync(artifact!, 'utf8');
  expect(saved).toContain('"type": "InstallSnapshot"');
  expect(saved).not.toContain('$decoded');
  expect((await library.replay(artifact!, { pool })).result!.marks).toContain('snapshot-installed');
});
