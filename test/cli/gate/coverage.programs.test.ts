import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { isInPath } from '../../../src/io/search-path.ts';
import { project } from './project.ts';
import { calmScenario, store } from './store.ts';

const LCOV = 'splitbrain-coverage/lcov.info';

/** The text of each line of a file whose count is 0. */
function missedIn(file: string, read: (file: string) => string): readonly string[] {
  const record = read(LCOV).split(`SF:${file}\n`)[1]!.split('end_of_record')[0]!;
  const lines = read(file).split('\n');
  return [...record.matchAll(/^DA:(\d+),0$/gm)].map(([, line]) => lines[Number(line) - 1]!.trim());
}

it.each([
  ['store.js', ''],
  ['store.ts', 'interface Erased {\n  readonly field: number;\n}\n'],
])('lists what no seed executed in %s', (file, header) => {
  const { cli, read } = project({
    [file]: header + store({ isDurable: true }),
    'tests/a.yaml': calmScenario(`../${file}`),
  });
  expect(cli('run --coverage').stdout).toMatch(/functions not called {2}recover:\d+\n/);
  expect(missedIn(file, read)).toEqual(['this.recover();', 'recover() {', 'this.hasRecovered = true;']);
});

it.runIf(process.env.CI || isInPath('genhtml'))('writes a file that genhtml accepts', () => {
  const { cli, directory } = project();
  cli('run --coverage');
  const { status, stderr } = spawnSync('genhtml', ['-o', 'html', LCOV], { cwd: directory, encoding: 'utf8' });
  expect(status, stderr).toBe(0);
});

it('adds up the workers, and changes no result', () => {
  const { json, read } = project();
  expect(json('run --seeds 8 --jobs 2 --coverage')).toEqual(json('run --seeds 8'));
  expect(read(LCOV)).toContain('FNDA:8,onStart');
});

it('covers recovery in a hunt', () => {
  const { cli, read } = project();
  expect(cli('hunt --coverage').code).toBe(0);
  expect(missedIn('store.js', read)).toEqual([]);
});

it('is complete if a failure cancels the other seeds', () => {
  const { cli, read } = project({ 'store.js': store({ isDurable: false }) });
  const { code, stderr } = cli('run --coverage --bail --seeds 500 --jobs 2 --set faults=[{"at":100ms,"crash":n1}]');
  expect([code, stderr]).toEqual([1, expect.not.stringContaining('incomplete')]);
  expect(missedIn('store.js', read)).toEqual([]);
});

it('follows an async program into its TypeScript and CommonJS files', () => {
  const main = `import { setTimeout as sleep } from 'node:timers/promises';
import helper from './helper.cjs';

async function giveUp(): Promise<void> {
  await sleep(2);
}

export default async function main(): Promise<void> {
  for (const attempt of [1, 2]) {
    await sleep(1);
    if (helper.half(attempt) > 5) await giveUp();
  }
  try {
    await sleep(1);
  } catch {
    console.log('failed');
  }
}
`;
  const helper = `exports.half = function half(value) {
  if (value < 0) {
    throw new Error('negative');
  }
  return value / 2;
};
`;
  const scenario = `${calmScenario('{ main: ../main.ts }')}nodes: 1\nclients: { count: 0 }\n`;
  const { cli, read } = project({ 'main.ts': main, 'helper.cjs': helper, 'tests/a.yaml': scenario });
  expect(cli('run --coverage').stdout).toContain('functions not called  giveUp:4\n');
  expect(read(LCOV).match(/^SF:.*/gm)).toEqual(['SF:helper.cjs', 'SF:main.ts']);
  expect(missedIn('main.ts', read)).toEqual([
    'async function giveUp(): Promise<void> {',
    'await sleep(2);',
    'if (helper.half(attempt) > 5) await giveUp();',
    "console.log('failed');",
  ]);
  expect(missedIn('helper.cjs', read)).toEqual(["throw new Error('negative');"]);
});

it('gives functions their own names, also if several share one', () => {
  const main = `import { retry as other } from './other.js';
class Base { tokenFor() {} }
class Derived extends Base { tokenFor() {} step_2() {} }
function retry() {}
globalThis.kept = [Derived, retry, other];
`;
  const scenario = `${calmScenario('{ main: ../main.js }')}nodes: 1\nclients: { count: 0 }\n`;
  const { cli } = project({ 'main.js': main, 'other.js': 'export function retry() {}\n', 'tests/a.yaml': scenario });
  expect(cli('run --coverage').stdout).toContain('not called  tokenFor:2, tokenFor:3, step_2:3, retry:4\n');
});

it('says that it does not apply to a built-in protocol', () => {
  expect(project().cli('run raft-leader-crash --seeds 1 --coverage').stderr).toContain('--coverage measured nothing');
});
