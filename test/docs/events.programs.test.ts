import { join } from 'node:path';
import { expect, it } from 'vitest';
import { root, temporaryDirectory } from '../cli/binary.ts';
import { isSupported } from '../programs/native/scenarios.ts';
import { page, withRealOutput, writeFiles } from './excerpts.ts';

it.runIf(isSupported)('docs/reference/events.md shows what its command prints', async () => {
  const text = page('reference/events.md');
  const directory = temporaryDirectory();
  writeFiles(text, directory);
  await expect(withRealOutput(text, directory)).toMatchFileSnapshot(join(root, 'docs/reference/events.md'));
});
