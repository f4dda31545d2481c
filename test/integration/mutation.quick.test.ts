import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { expect, it } from 'vitest';
import { mutantsOf, withMutants } from '../../scripts/mutation/mutants.ts';
import { MutantSwitch } from '../../scripts/mutation/switch.ts';
import { TARGETS } from '../../scripts/mutation/targets.ts';
import { root } from '../cli/binary.ts';

it('each switched mutant behaves like the same edit of the text', () => {
  const text = `(a, b) => {
    if (a < b && !(a === 0)) a += Math.max(a, -b);
    else if ([a, b].some((each) => each % 2)) return true;
    return a - b - 1;
  }`;
  const resultsOf = (code: string, active?: string) => {
    const compiled = new Function('mutantSwitch', `return ${code}`)(new MutantSwitch(active));
    return [0, 1, 2].flatMap((a) => [0, 1, 2].map((b) => compiled(a, b)));
  };
  const mutants = mutantsOf('a.ts', text);
  const switched = withMutants(text, mutants);
  expect(mutants).toHaveLength(21);
  expect(resultsOf(switched)).toEqual(resultsOf(text));
  for (const { id, start, end, replacement } of mutants)
    expect(resultsOf(switched, id)).toEqual(resultsOf(text.slice(0, start) + replacement + text.slice(end)));
});

it('doubles a named threshold where it is used', () => {
  const text = "const LEVEL = ALPHA / 2;\nconst NAME = 'a';\nconst f = () => [LEVEL, NAME, 0, 1];";
  expect(mutantsOf('a.ts', text)).toMatchObject([{ line: 3, replacement: '2 * LEVEL' }]);
});

it('--help names every target', () => {
  const { status, stdout } = spawnSync(process.execPath, ['scripts/mutate.js', '--help'], {
    cwd: root,
    encoding: 'utf8',
  });
  expect(status).toBe(0);
  for (const name of TARGETS.keys()) expect(stdout).toContain(name);
});

it('the script counts only real catches, ends an endless loop, and continues after an interruption', async () => {
  const folder = 'test/integration/mutation';
  const command = ['scripts/mutate.js', `${folder}/example.ts`, '--tests', `${folder}/example-tests.ts`];
  const interrupted = spawn(process.execPath, command, { cwd: root });
  interrupted.stdout.once('data', () => interrupted.kill());
  await once(interrupted, 'exit');

  const { stdout, stderr } = spawnSync(process.execPath, command, { cwd: root, encoding: 'utf8' });
  expect(stdout.match(/(?<=example\.ts:)\d+(?= survived)/g)).toEqual(['3', '7', '7', '11', '11']);
  expect(stdout).toContain('  - time > 10\n  + (time) >= (10)');
  expect(stdout).toContain('caught 3 of 8 mutants');
  expect(stdout).toContain('hung or crashed: 1');
  // Only the interrupted command has run the baseline.
  expect(stderr).not.toContain('Ignoring a test');
});
