import { join } from 'node:path';
import { expect, it } from 'vitest';
import { NODE_FIELDS, SERVER_FIELDS } from '../../src/programs/scenario/fields.ts';
import { root, splitbrain, temporaryDirectory } from '../cli/binary.ts';
import { find, isSupported } from '../programs/native/scenarios.ts';
import { usePythonWithoutWrapper } from '../programs/toolchains.ts';
import { page, section, withRealOutput, writeFiles } from './excerpts.ts';

const text = page('reference/programs.md');

usePythonWithoutWrapper();

it.runIf(isSupported && find('python3') && find('curl'))('shows what its command prints', async () => {
  const directory = temporaryDirectory();
  writeFiles(text, directory);
  await expect(withRealOutput(text, directory)).toMatchFileSnapshot(join(root, 'docs/reference/programs.md'));
  const impatient = splitbrain(['run', 'site.yaml', '--set', 'protocol.run.probe=curl http://web:8000/'], {
    directory,
  });
  expect(impatient.code).toBe(1);
});

it('names the fields that a role cannot have', () => {
  const [, sentence] = /for all but (.*?)\./s.exec(section(text, 'Fields'))!;
  const named = [...sentence!.matchAll(/`(\w+)`/g)].map(([, name]) => name);
  expect(named).toEqual(Object.keys(SERVER_FIELDS).filter((name) => !(name in NODE_FIELDS)));
});
