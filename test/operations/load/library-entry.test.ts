import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it } from 'vitest';
import * as core from '../../../src/api/core.ts';
import * as whole from '../../../src/api/index.ts';
import { libraryEntryFor } from '../../../src/operations/load/library-entry.ts';
import { directoryWith } from '../../cli/binary.ts';

function entryFor(code: string): string {
  const url = pathToFileURL(join(directoryWith({ 'a b.js': code }), 'a b.js'));
  return libraryEntryFor(`${url}?splitbrain-revision=1`);
}

it('loads the built-in protocols only for the names that need them', () => {
  for (const name of Object.keys(whole)) {
    const entry = entryFor(`import * as fs from 'node:fs';\nimport { ${name} as x } from 'splitbrain';`);
    expect(entry, name).toBe(name in core ? 'core.js' : 'index.js');
  }
});

it.each([
  "import * as all from 'splitbrain';",
  "export * from 'splitbrain';",
  "export { protocols } from 'splitbrain';",
  "await import('splitbrain');",
  'await import(process.env.NAME);',
  'import {',
])('loads the whole library for a file that also has %s', (code) => {
  expect(entryFor(`import { Node } from 'splitbrain';\n${code}`)).toBe('index.js');
});
