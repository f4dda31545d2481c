import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { builtInProject } from './project.ts';

const FAILING = `scenario: stalls
protocol: raft
nodes: 3
faults: [{ at: 500ms, crash: majority, for: forever }]
run: { for: 1s, settle: 1s, seeds: 1 }
expect: { eventually: [{ progress: true, within: 300ms, after: settle }] }
`;

it('a killed run leaves the artifact and the lines of a finished scenario', async () => {
  const { directory, read } = builtInProject({
    'tests/a.yaml': FAILING,
    'tests/b.yaml': 'scenario: endless\nprotocol: paxos\nrun: { for: 1s, settle: 1s, seeds: 5000000 }\n',
  });
  const args = [resolve('bin/splitbrain.js'), 'run', '--reporter', 'ndjson=runs.ndjson'];
  const child = spawn(process.execPath, args, { cwd: directory, stdio: 'ignore' });
  onTestFinished(() => void child.kill('SIGKILL'));
  await vi.waitUntil(() => existsSync(join(directory, 'splitbrain-failures/stalls-1.json')), { timeout: 60_000 });
  child.kill('SIGKILL');
  await once(child, 'exit');
  expect(read(readdirSync(directory).find((name) => name.startsWith('runs.ndjson.'))!)).toContain('"stalls"');
});

it('the printed command reproduces a variant whose name looks like an option', () => {
  const { cli } = builtInProject({ 'tests/a.yaml': `${FAILING}variants: { "--seed": {} }\n` });
  const [, command] = /Reproduce: npx splitbrain (.*)/.exec(cli('run').stdout)!;
  expect(cli(command!).code).toBe(1);
});

it('a huge scenario is refused before it is read', () => {
  // Reading would complain of the zero bytes.
  const { code, stderr } = builtInProject({ 'big.yaml': '\0'.repeat(4_000_000) }).cli('validate big.yaml');
  expect([code, stderr]).toEqual([2, expect.stringContaining('too large for a scenario')]);
});

it('a diagram shortens a long log line', () => {
  const { cli } = builtInProject({
    'main.mjs': "console.log('x'.repeat(100_000));\nthrow new Error('wrong total');\n",
    'tests/a.yaml': 'scenario: logs\nprotocol: { main: ../main.mjs }\nnodes: 1\nrun: { for: 1s, seeds: 1 }\n',
  });
  expect(cli('run').stdout).toMatch(/\sx{50,200}…/);
});

it('a shard is inconclusive if one of its seeds makes the sweep inconclusive, but not if other seeds may help', () => {
  const head = 'protocol: raft\nnodes: 3\nrun: { for: 4s, seeds: 2 }\n';
  const { cli } = builtInProject({
    'steps.yaml': `scenario: steps\n${head}steps: [play 600ms, crash n1, crash n2, crash n3, play 500ms, restart n1, restart n2, restart n3, play 900ms]
expect: { eventually: [{ leader: one, within: 20ms, after: crash }] }`,
    'idle.yaml': `scenario: idle\n${head}faults: [{ when: { sent: InstallSnapshot }, crash: sender }]`,
  });
  expect([cli('run steps.yaml --shard 1/2').code, cli('run idle.yaml --shard 1/2').code]).toEqual([3, 0]);
});

it.each([
  ['3s', 3],
  ['5s', 0],
])('a shard of an early release that records a wait of 4 s under a limit of %s exits with %i', (within, code) => {
  const { cli, read, write } = builtInProject({
    'a.yaml': `scenario: freeze\nprotocol: raft\nnodes: 3\nclients: { count: 1, rate: 10/s }
run: { for: 6s, settle: 5s, seeds: 1 }\nfaults: [{ at: 1s, pause: all, for: 4s }]
expect: { eventually: [{ progress: true, within: 5s, after: anytime }] }`,
  });
  expect(cli('run a.yaml --shard 1/1 --reporter json=part.json').code).toBe(0);
  const stored = read('part.json').replace('within: 5s', `within: ${within}`);
  write('part.json', stored.replace(/"version":"[^"]+"/, '"version":"1.2.0"'));
  expect(cli('merge part.json').code).toBe(code);
});

it('a baseline without clients has the rate of messages', () => {
  const { cli, read } = builtInProject({
    'tests/a.yaml': 'scenario: idle\nprotocol: raft\nnodes: 3\nclients: 0\nrun: { for: 1s, settle: 1s, seeds: 10 }\n',
  });
  cli('run --reporter baseline=base.json');
  expect(read('base.json')).toContain('"message-rate"');
  expect(cli('run --baseline base.json').code).toBe(0);
  expect(cli('run --baseline base.json --set protocol.heartbeat=10ms').stdout).toMatch(/message-rate.*REGRESSION/);
});
