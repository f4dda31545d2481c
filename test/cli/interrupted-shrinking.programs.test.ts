// A terminal signals the whole process group, which includes the workers, the bundler and any compiler.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { text as textOf } from 'node:stream/consumers';
import { describe, expect, it, vi } from 'vitest';
import { type Files, project } from '../programs/async/simulate.ts';
import { isSupported, shell } from '../programs/native/scenarios.ts';
import { sized } from '../size.ts';
import { binary } from './binary.ts';

interface Host {
  readonly name: string;
  readonly isAvailable: boolean;
  readonly protocol: object;
  readonly files: Files;
}

const NODE_CLASS = `import { defineProtocol, Node } from 'splitbrain';
export default defineProtocol({
  name: 'broken',
  about: 'Every node throws.',
  nodes: 3,
  node: class extends Node {
    onStart() { this.setTimer('Tick', 1000); }
    onTickTimeout() { if (this.now() > 900_000) throw new Error('broken'); this.onStart(); }
  },
  receives: {},
  timers: { Tick: true },
});`;
const GO_SERVER = `package main
import "time"
func main() { time.Sleep(900 * time.Millisecond); panic("broken") }`;

/** Each system fails by itself, so the first seed of a hunt is a finding. */
const HOSTS: readonly Host[] = [
  { name: 'a node class', isAvailable: true, protocol: { use: './broken.js' }, files: { 'broken.js': NODE_CLASS } },
  {
    name: 'an async program',
    isAvailable: true,
    protocol: { main: './main.js' },
    files: { 'main.js': "setInterval(() => {}, 1); setTimeout(() => { throw new Error('broken'); }, 900);" },
  },
  {
    name: 'an external program',
    isAvailable: true,
    protocol: { speaks: 'maelstrom', run: shell('echo \'{"idle":null}\'; read line; exit 1') },
    files: {},
  },
  {
    name: 'a native program',
    isAvailable: isSupported,
    protocol: { speaks: 'sockets', run: shell('sleep 0.9; kill -ABRT $$') },
    files: {},
  },
  {
    name: 'a Go server',
    isAvailable: spawnSync('go', ['version']).status === 0,
    protocol: { speaks: 'sockets', run: './server' },
    files: { 'server/go.mod': 'module broken\n\ngo 1.21\n', 'server/main.go': GO_SERVER },
  },
];
const EXIT_CODES = { SIGINT: 130, SIGTERM: 143 } as const;
const SIGNALS = ['SIGINT', 'SIGTERM'] as const;

describe.skipIf(process.platform === 'win32')('a hunt that is interrupted while it shrinks', () => {
  const cases = HOSTS.flatMap((host, index) =>
    sized([SIGNALS[index % SIGNALS.length]!], [...SIGNALS]).map((signal) => ({ ...host, signal })),
  );

  it.each(cases.filter(({ isAvailable }) => isAvailable))(
    'reports the finding of $name after $signal',
    async ({ protocol, files, signal }) => {
      const directory = project({ ...files, 'a.yaml': JSON.stringify({ scenario: 'a', protocol, nodes: 3 }) });
      const args = ['hunt', 'a.yaml', '--seeds', '8', '--bail', '--jobs', '1', '--corpus', 'corpus'];
      const child = spawn(process.execPath, [binary, ...args], { cwd: directory, detached: true });
      const ending = Promise.all([once(child, 'close'), textOf(child.stdout), textOf(child.stderr)]);
      // The failing seed is saved just before it is shrunk.
      const isShrinking = () => existsSync(join(directory, 'splitbrain-failures')) || child.exitCode !== null;
      await vi.waitUntil(isShrinking, { timeout: 500_000, interval: 5 });
      if (child.exitCode === null) process.kill(-child.pid!, signal);
      const [[code], stdout, stderr] = await ending;
      expect(code, stdout + stderr).toBe(EXIT_CODES[signal]);
      expect(stderr).toContain('✖ FOUND  a violates');
      expect(stderr).not.toContain('internal error');
      const [saved] = readdirSync(join(directory, 'corpus')).filter((name) => name.endsWith('.yaml'));
      expect(stdout).toContain(`corpus/${saved}`);
    },
    600_000,
  );
});
