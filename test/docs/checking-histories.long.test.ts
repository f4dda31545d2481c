import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it } from 'vitest';
import { conditions } from '../../src/core/checkers/conditions/registry.ts';
import { models } from '../../src/core/models/registry.ts';
import { root, temporaryDirectory } from '../cli/binary.ts';
import { layOut, names, page, rows, section, withRealOutput } from './excerpts.ts';

const text = page('scenarios/checking-histories.md');
const reference = page('reference/histories.md');

/** To refresh the output: vitest run test/docs -u */
it('shows what its commands print', async () => {
  const directory = temporaryDirectory();
  layOut(text, directory);
  await expect(withRealOutput(text, directory)).toMatchFileSnapshot(
    join(root, 'docs', 'scenarios/checking-histories.md'),
  );
});

it('states every condition as the code does, and the models that it applies to', () => {
  const listed = rows(section(reference, 'Conditions'));
  expect(names(section(reference, 'Conditions'))).toEqual(['linearizable', ...conditions.map(({ name }) => name)]);
  for (const { name, about, refusal, model: ownModel } of conditions) {
    const meant = (ownModel ? [ownModel] : models).filter((model) => refusal(model) === null).map(({ name }) => name);
    const [, states, applies] = listed.find(([first]) => first === name)!;
    expect(states).toBe(about);
    expect(applies!.split(', ').sort()).toEqual(meant.length === models.length ? ['every model'] : meant.sort());
  }
});

it('names every model', () => {
  const named = section(reference, 'Models');
  expect(models.filter(({ name }) => !named.includes(`\`${name}\``))).toEqual([]);
});

it.each(['linearizability.mjs', 'transactions.mjs'])('examples/histories/%s prints what its comment says', (name) => {
  const library = pathToFileURL(join(root, 'dist', 'index.js')).href;
  const program = readFileSync(join(root, 'examples', 'histories', name), 'utf8').replace(
    "'splitbrain'",
    `'${library}'`,
  );
  const { stdout } = spawnSync(process.execPath, ['--input-type=module', '-e', program], { encoding: 'utf8' });
  expect(program).toContain(`// Prints \`${stdout.trim()}\``);
});
