import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ValueDigest } from '../../../src/core/runner/recording/value-digest.ts';
import type { NodeId } from '../../../src/core/sim/message.ts';
import { builtInProject, project } from './project.ts';
import { calmScenario, store } from './store.ts';

/** A store whose reads return the value of an expression. Its events are those of the correct store. */
const reading = (expression: string) =>
  store({ isDurable: true }).replace("'ok', value }", `'ok', value: ${expression} }`);
const scenario = `${calmScenario('../store.js')}clients: { mix: { read: 1 } }\n`;

it('never calls a run with other values the same', () => {
  const { directory, cli, read, write } = project({ 'store.js': reading('-1'), 'tests/a.yaml': scenario });
  expect(cli('run --seed 1').code).toBe(1);
  const file = `splitbrain-failures/${readdirSync(join(directory, 'splitbrain-failures')).find((name) => name.endsWith('.json'))}`;
  write('older.json', JSON.stringify({ ...JSON.parse(read(file)), digest: undefined }));
  expect(cli(`replay ${file}`).stdout).toContain('This run matches the artifact: hash');

  write('store.js', reading('-2'));
  expect(cli(`replay ${file}`).stdout).toMatch(/differs from the artifact.*other values.*still violates/);
  expect(cli('replay older.json').stdout).toContain('values were not compared');

  write('store.js', reading('value'));
  expect(cli('replay older.json').stdout).toMatch(
    /differs from the artifact.*another outcome.*\nThe artifact recorded/,
  );
});

it('never calls a run with another exception the same, unless the code has only moved', () => {
  const { cli, write } = builtInProject({
    'main.mjs': "throw new Error('first');",
    'tests/a.yaml': '{ scenario: a, protocol: { main: ../main.mjs }, run: { for: 1s, seeds: 1 } }',
  });
  const replay = () => cli('replay splitbrain-failures/a-1.json').stdout;
  expect(cli('run').code).toBe(1);
  write('main.mjs', "// A comment moves the next line.\nthrow new Error('first');");
  expect(replay()).toContain('This run matches the artifact: hash');
  write('main.mjs', "throw new Error('second');");
  expect(replay()).toMatch(/differs from the artifact.*another error message.*\nThe artifact recorded.*first/);
});

it('detects nondeterminism that affects only values', () => {
  const { cli } = project({ 'store.js': `let reads = 0;\n${reading('reads++')}`, 'tests/a.yaml': scenario });
  expect(cli('run --seed 1 --check-determinism').stderr).toContain('NONDETERMINISM');
});

it('depends on which write a crash undid', () => {
  const digestOf = (at: number) => {
    const digest = new ValueDigest();
    const undone = [{ op: 'write', path: '/log', at, length: 8, inode: 2, missingSync: '/log' }] as const;
    digest.onCrash(0 as NodeId, { lostWrites: 1, undone });
    return digest.of([]);
  };
  expect(digestOf(0)).not.toBe(digestOf(8));
});
