import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { binary, directoryWith, splitbrain } from './binary.ts';

const protocol = (extra = 0) => `import { defineProtocol, Node } from 'splitbrain';
import { first } from './first.js';
import second from './second.cjs';
class Pinger extends Node {
  onStart() {
    if (first < 0) console.error('The handler hangs.');
    while (first < 0);
    for (let n = 0; n < first + second + ${extra}; n += 1) this.send(this.peers[0], { type: 'Ping' });
  }
  onPing() {}
}
export default defineProtocol({ name: 'ping', about: 'Pings.', nodes: 2, node: Pinger, receives: { Ping: true }, timers: {} });
`;

it('reruns what an edit affects, with the hashes of a new process', async () => {
  const directory = directoryWith({
    'splitbrain.yaml': 'scenarios: [.]\nreporters: [json=out/watch.json]\njobs: 1\n',
    'ping.yaml': 'scenario: ping\nextends: base.yaml\n',
    'base.yaml': 'protocol: ./ping.mjs\nrun: { for: 100ms, settle: 0s, seeds: 2 }\n',
    'other.yaml': 'scenario: other\nprotocol: raft\nrun: { for: 100ms, seeds: 1 }\n',
    'ping.mjs': protocol(),
    'first.js': 'export const first = 1;',
    'second.cjs': "module.exports = require('./third.cjs');",
    'third.cjs': 'module.exports = 1;',
    'package.json': '{ "type": "module" }',
  });
  const child = spawn(process.execPath, [binary, 'run', '--watch'], {
    cwd: directory,
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  let log = '';
  child.stderr.on('data', (chunk) => (log += chunk));
  const until = (text: string) => expect.poll(() => log, { timeout: 60_000 }).toContain(text);
  const hashesOf = (json: string): Record<string, string> =>
    Object.fromEntries(
      JSON.parse(json).scenarios.map(({ name, runs }: { name: string; runs: { hash: string }[] }) => [
        name,
        runs.map(({ hash }) => hash).join(),
      ]),
    );
  const latest = () => hashesOf(readFileSync(join(directory, 'out/watch.json'), 'utf8'));
  /** Saves as many editors do: the old file is replaced by a new one. */
  const save = (name: string, text: string, expected = 'Watching for changes') => {
    log = '';
    writeFileSync(join(directory, 'saving.tmp'), text);
    renameSync(join(directory, 'saving.tmp'), join(directory, name));
    return until(expected);
  };

  await until('Watching for changes');
  expect(Object.keys(latest())).toEqual(['other', 'ping']);
  const seen = [latest().ping];
  const edits = [
    ['first.js', 'export const first = 2;'],
    ['third.cjs', 'module.exports = 2;'],
    ['ping.mjs', protocol(1)],
    ['base.yaml', 'protocol: ./ping.mjs\nrun: { for: 100ms, settle: 0s, seeds: 3 }\n'],
  ] as const;
  for (const [name, text] of edits) {
    await save(name, text);
    expect(latest()).toEqual(hashesOf(splitbrain(['run', 'ping.yaml', '--reporter', 'json'], { directory }).stdout));
    expect(seen).not.toContain(latest().ping);
    seen.push(latest().ping);
  }

  await save('first.js', 'export const first = ;');
  expect(log).toContain('SyntaxError');
  // An edit ends a run that hangs.
  await save('first.js', 'export const first = -1;', 'The handler hangs.');
  await save('first.js', 'export const first = 2;');
  expect(latest()).toEqual({ ping: seen.at(-1) });

  await save('new.yaml', 'scenario: new\nextends: later.txt\n');
  expect(log).toContain('cannot extend');
  await save('later.txt', 'extends: other.yaml\n');
  expect(Object.keys(latest())).toEqual(['new']);

  child.kill('SIGINT');
  expect((await once(child, 'exit'))[0]).toBe(130);
}, 300_000);
