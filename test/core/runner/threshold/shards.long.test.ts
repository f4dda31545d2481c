import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { splitbrain, temporaryDirectory } from '../../../cli/binary.ts';

const SCENARIO = `scenario: search
protocol: { use: heartbeat, shift: 1s }
nodes: 2
network: { latency: 1..137ms }
run: { for: 1s, seeds: 10 }
expect: { metrics: { mistake-rate: { atMost: 0 } } }
variants:
  shift: { find: { smallest: protocol.shift, in: 50ms..2s } }
  fixed: {}
  latency: { find: { largest: network.latency, in: 500ms..2s } }
`;

it('searches give the same report in shards, which can serve as a baseline', () => {
  const directory = temporaryDirectory();
  writeFileSync(join(directory, 'search.yaml'), SCENARIO);
  const run = (...flags: readonly string[]) =>
    splitbrain(['run', 'search.yaml', '--jobs', '1', ...flags], { directory });
  for (const index of [1, 2]) expect(run('--shard', `${index}/2`, '--reporter', `json=${index}.json`).code).toBe(0);
  const reporters = ['--reporter', 'default', '--reporter', 'json=all.json'];
  const { stdout } = splitbrain(['merge', '1.json', '2.json', ...reporters], { directory });
  expect(stdout).toContain('largest network.latency that passes: ');
  expect(stdout).toBe(run().stdout);
  expect(run('--baseline', 'all.json').code).toBe(0);
});
