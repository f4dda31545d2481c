import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createLab } from '../../../src/tools/labs/node/create-lab.ts';
import { directoryWith, root, temporaryDirectory } from '../../cli/binary.ts';

it.each([
  ['python', 'node.py'],
  ['go', 'node/node.go'],
])('a handout in %s has the current client library', (language, file) => {
  const { directory } = createLab('raft', { language, output: temporaryDirectory() });
  expect(readFileSync(join(directory, file), 'utf8')).toBe(readFileSync(join(root, 'clients', language, file), 'utf8'));
});

it('a lab that names a missing client file is refused', () => {
  const languages = { python: { submit: ['a.py'], clientFiles: ['nod.py'] } };
  const manifest = { lab: 'own', about: 'A lab.', languages, stages: { first: { quiet: 1 } } };
  const directory = directoryWith({ 'lab.yaml': JSON.stringify(manifest) });
  expect(() => createLab(directory)).toThrow('splitbrain has no file clients/python/nod.py');
});
