import { spawn } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { sampled } from '../size.ts';
import { binary, root, splitbrain, temporaryDirectory } from './binary.ts';

const ENTERED = 'entered the handler\n';
const HANG = 'for (;;);';
const HOARD = 'const hoard = []; for (;;) hoard.push(new Array(1000).fill(1.5));';
const SMALL_HEAP = { NODE_OPTIONS: '--max-old-space-size=64' };

/** A protocol that violates its property with 3 nodes, and runs `handler` with fewer. */
const protocol = (handler: string) => `import { writeSync } from 'node:fs';
import { defineProtocol, Node } from 'splitbrain';
class Stuck extends Node {
  onStart() { this.setTimer('Tick', 1000); }
  onTickTimeout() {
    if (this.nodes.length === 3) return this.observe({ kind: 'stuck:tick' });
    writeSync(2, ${JSON.stringify(ENTERED)});
    ${handler}
  }
}
export default defineProtocol({
  name: 'stuck', about: 'Gets stuck.', nodes: 1, node: Stuck, receives: {}, timers: { Tick: true },
  properties: [{
    name: 'no-tick', about: 'No node ticks.', source: 'stuck.js',
    create: ({ violate }) => ({ onStuckTick: (node) => violate([node], 'A tick.') }),
  }],
});
`;

/** `shrink` reaches the handler when it tries fewer nodes, after it has already found a shorter run. */
const commands = {
  run: ['--seeds', '1', '--jobs', '1'],
  replay: ['--seed', '1'],
  shrink: ['--seed', '1', '--set', 'nodes=3'],
  hunt: ['--seeds', '1', '--jobs', '1'],
  explore: [],
} as const;
type Command = keyof typeof commands;

interface Conditions {
  readonly flags?: readonly string[];
  readonly environment?: Readonly<Record<string, string>>;
  /** Sent as soon as the handler has been entered. */
  readonly signal?: NodeJS.Signals;
}

async function start(command: Command, handler: string, { flags = [], environment, signal }: Conditions) {
  const cwd = temporaryDirectory();
  writeFileSync(join(cwd, 'stuck.js'), protocol(handler));
  const scenario = 'scenario: stuck\nprotocol: ./stuck.js\nnodes: 1\nfaults: []\nrun: { for: 4s, settle: 1s }\n';
  writeFileSync(join(cwd, 'stuck.yaml'), scenario);
  const args = [binary, command, 'stuck.yaml', ...commands[command], ...flags];
  const child = spawn(process.execPath, args, { cwd, env: { ...process.env, ...environment } });
  const output = { stdout: '', stderr: '' };
  child.stdout.on('data', (chunk) => {
    output.stdout += chunk;
  });
  child.stderr.on('data', (chunk) => {
    output.stderr += chunk;
    if (signal !== undefined && output.stderr.includes(ENTERED) && !child.killed) child.kill(signal);
  });
  return { code: await new Promise((resolve) => child.on('close', resolve)), ...output };
}

/** Doubles the budget until the handler is reached within it, so that the test does not depend on the machine's speed. */
async function untilBudget(command: Command, seconds = 1): ReturnType<typeof start> {
  const ended = await start(command, HANG, { flags: ['--time-budget', `${seconds}s`] });
  return ended.stderr.includes(ENTERED) || seconds > 30 ? ended : untilBudget(command, seconds * 2);
}

const HUNG = 'a handler had not returned when the run was stopped';

const causes = [
  { cause: 'its time budget', end: untilBudget, code: 70, reason: HUNG },
  { cause: 'SIGINT', end: (command: Command) => start(command, HANG, { signal: 'SIGINT' }), code: 130, reason: HUNG },
  { cause: 'SIGTERM', end: (command: Command) => start(command, HANG, { signal: 'SIGTERM' }), code: 143, reason: HUNG },
  {
    cause: 'a full heap',
    end: (command: Command) => start(command, HOARD, { environment: SMALL_HEAP }),
    code: 70,
    reason: 'out of memory',
  },
].filter(({ cause }) => process.platform !== 'win32' || !cause.startsWith('SIG'));

describe.each(Object.keys(commands) as Command[])('%s with a handler that never returns', (command) => {
  // The small size tries one cause, and the next commands try the others.
  it.each(sampled(causes, causes.length, Object.keys(commands).indexOf(command)))(
    'stops at $cause and names the cause',
    async ({ end, code, reason }) => {
      const ended = await end(command);
      expect(ended.stdout + ended.stderr).toMatch(new RegExp(`✖ LOST .*${reason}`));
      expect(ended.stdout).not.toMatch(/PASS|nothing found/);
      if (command === 'shrink') expect(ended.stdout).toContain('scenario: stuck-shrunk');
      expect(ended.code).toBe(code);
    },
  );
});

it.skipIf(process.platform === 'win32')('run exits with 129 on SIGHUP', async () => {
  const { code, stderr } = await start('run', HANG, { signal: 'SIGHUP' });
  expect([code, stderr]).toEqual([129, expect.stringContaining('Interrupted')]);
});

it('explore stops before a small heap is full, and writes its coverage to every reporter', () => {
  const directory = temporaryDirectory();
  const reporters = ['json=a.json', 'junit=a.xml', 'markdown=a.md'].flatMap((each) => ['--reporter', each]);
  const args = [
    'explore',
    join(root, 'scenarios/zab/leader-crash.yaml'),
    '--max-deviations',
    '99',
    // With written commands, the main search begins at once.
    '--set',
    'explore.commands=[[{ write: 1 }]]',
    '--time-budget',
    '4m',
  ];
  const environment = { NODE_OPTIONS: '--max-old-space-size=32' };
  const { code, stdout } = splitbrain([...args, ...reporters], { directory, environment });
  const read = (file: string) => readFileSync(join(directory, file), 'utf8');
  expect([code, stdout]).toEqual([3, expect.stringMatching(/INCONCLUSIVE.*--memory/s)]);
  const report = JSON.parse(read('a.json'));
  expect(report).toMatchObject({ command: 'explore', verdict: 'inconclusive', stopped: 'memory', lost: null });
  expect(report.coverage.states).toBeGreaterThan(0);
  expect(read('a.xml')).toMatch(/<error type="inconclusive" message="[^"]*--memory/);
  expect(read('a.md')).toContain('## splitbrain explore: ◌ inconclusive');
});
