import { afterEach, expect, it, vi } from 'vitest';
import { userCode } from '../../../src/environment/load-settings.js';
import { InstalledSoftware } from '../../../src/programs/native/node/installed-software.js';
import { cachedPreparation } from '../../../src/programs/native/node/preparations.js';
import { directoryImage } from '../../../src/programs/os/fs/image.js';
import { temporaryDirectory } from '../../cli/binary.js';

afterEach(() => {
  userCode.onNotice = null;
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

it('a long preparation reports its progress, and a cached one does not run', () => {
  vi.stubEnv('XDG_CACHE_HOME', temporaryDirectory());
  const notices: string[] = [];
  userCode.onNotice = (text) => void notices.push(text);
  let seconds = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => 1000 * seconds);
  const prepare = vi.fn((onStep: () => void) => {
    for (; seconds < 40; seconds += 1) onStep();
    return { image: directoryImage(), loaded: [] };
  });
  const software = new InstalledSoftware(temporaryDirectory());
  for (const _ of [1, 2]) cachedPreparation({ key: 'a', command: ['initdb', '-D', 'data'] }, software, prepare);
  expect(prepare).toHaveBeenCalledOnce();
  expect(notices).toEqual([
    'Preparing with initdb -D data (5 s). Later runs use the cached result.',
    'Preparing with initdb -D data (35 s).',
  ]);
});
