import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { library } from '../../api/built.ts';
import { directoryWith, splitbrain } from '../../cli/binary.ts';

const base = `scenario: base
skip: only extended
tags: [smoke]
protocol: { use: raft, heartbeat: 40ms }
nodes: 3
network: { latency: { lognormal: { median: 2ms, p99: 9ms } }, loss: 1% }
run: { for: 1s, settle: 2s, seeds: 2 }
faults: [{ at: 300ms, crash: leader, for: 200ms }]
`;

async function hashesOf(input: Parameters<typeof library.run>[0]): Promise<readonly string[]> {
  const hashes: string[] = [];
  await library.run(input, { jobs: 1, onRun: ({ hash }) => hashes.push(hash) });
  expect(hashes).not.toEqual([]);
  return hashes;
}

describe('extends', () => {
  it('gives the runs of the same scenario written in full', async () => {
    const directory = directoryWith({
      'shared/base.yaml': `\ufeff${base.replaceAll('\n', '\r\n')}`,
      'shared/middle.yaml': 'extends: base.yaml\nprotocol: { electionTimeout: 200..400ms }\nrun: { seed: 7 }',
      'child.yaml':
        'scenario: child\nextends: shared/middle.yaml\nnetwork: { latency: { uniform: [1ms, 3ms] } }\nclients:\ntags:\nfaults: [{ at: 500ms, pause: n1, for: 100ms }]\n',
    });
    const text = `scenario: child
protocol: { use: raft, heartbeat: 40ms, electionTimeout: 200..400ms }
nodes: 3
network: { latency: { uniform: [1ms, 3ms] }, loss: 1% }
run: { for: 1s, settle: 2s, seed: 7 }
faults: [{ at: 500ms, pause: n1, for: 100ms }]`;
    expect(await hashesOf(join(directory, 'child.yaml'))).toEqual(await hashesOf({ text }));
  });

  it('drops the options of a different protocol, and finds bundled scenarios', async () => {
    const directory = directoryWith({
      'base.yaml': 'protocol: { use: raft, preVote: true }\n',
      'a.yaml': 'scenario: a\nextends: base.yaml\nprotocol: paxos\n',
      'b.yaml': 'scenario: b\nextends: raft-leader-crash\nnodes: 7\n',
    });
    const { verdict, files } = await library.validate(directory);
    expect(verdict).toBe('pass');
    expect(files.map(({ scenarios }) => scenarios[0])).toMatchObject([
      { protocol: 'paxos' },
      { protocol: 'raft', nodes: 7 },
    ]);
  });

  it('resolves a protocol file from the file that names it', async () => {
    const directory = directoryWith({
      'lib/mine.js':
        "import { defaultRegistry } from 'splitbrain';\nexport default { ...defaultRegistry().protocols[0], name: 'mine' };\n",
      'lib/base.yaml': 'protocol: ./mine.js\n',
      'tests/a.yaml': 'scenario: a\nextends: ../lib/base.yaml\n',
    });
    const { files } = await library.validate(join(directory, 'tests'));
    expect(files[0]).toMatchObject({ errors: [], scenarios: [{ protocol: 'mine' }] });
  });

  it.each([
    [{ 'b.yaml': 'extends: ./a.yaml\n' }, /b\.yaml:1: 'extends' forms a cycle: .*a\.yaml → .*b\.yaml → .*a\.yaml/],
    [{}, /a\.yaml:2: cannot extend this file\. No such file: .*b\.yaml/],
    [{ 'b.yaml': 'protocol: raft\n\nnodse: 3\n' }, /b\.yaml:3:1 {2}unknown field 'nodse'.*\n {2}3 \| nodse: 3/],
    [{ 'b.yaml': 'protocol: { run: [./x], speaks: maelstrom }\n' }, /b\.yaml:1:/],
  ])('names the place of an error: %j', async (others, message) => {
    const directory = directoryWith({ 'a.yaml': 'scenario: a\nextends: b.yaml\n', ...others });
    await expect(library.run(join(directory, 'a.yaml'))).rejects.toThrow(message);
  });

  it('leaves artifacts and shards that need neither file', () => {
    const directory = directoryWith({
      'base.yaml': base,
      'a.yaml':
        'scenario: a\nextends: base.yaml\nbug: quorum-too-small\nfaults: [{ at: 0s, isolate: n1, for: 900ms }]\n',
    });
    const run = (...args: string[]) => splitbrain(args, { directory });
    expect(run('run', 'a.yaml', '--shard', '1/1', '--reporter', 'json=shard.json').code).toBe(1);
    for (const file of ['a.yaml', 'base.yaml']) rmSync(join(directory, file));
    expect(run('merge', 'shard.json').code).toBe(1);
    expect(run('replay', 'splitbrain-failures/a-1.json').code).toBe(1);
    expect(run('view', 'splitbrain-failures/a-1.json', '-o', '-').stdout).toContain('heartbeat: 40ms');
    expect(run('shrink', 'splitbrain-failures/a-1.json', '-o', 'small.yaml', '--time-budget', '1s').code).toBe(0);
    expect(run('run', 'small.yaml').code).toBe(1);
  }, 60_000);
});
