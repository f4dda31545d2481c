import { utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { userCode } from '../../../src/io/process-state.ts';
import { InstalledSoftware } from '../../../src/programs/native/node/installed-software.ts';
import { cachedPreparation } from '../../../src/programs/native/node/preparations.ts';
import { directoryImage } from '../../../src/programs/os/fs/image.ts';
import { temporaryDirectory } from '../../cli/binary.ts';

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

describe('a cached preparation is what an empty cache gives', () => {
  /** Runs a command that reads all files of a project, and returns what it has read. */
  function prepareIn(directory: string, meanwhile = () => {}): string {
    const software = new InstalledSoftware(directory);
    const textOf = (path: string) => Buffer.from(software.read(path, 0, software.entry(path)!.size)).toString();
    const { image } = cachedPreparation({ key: 'a', command: ['migrate'] }, software, () => {
      const texts = software.list('/project').map((name) => textOf(`/project/${name}`));
      meanwhile();
      return { image: { ...directoryImage(), entries: new Map([[texts.join(), directoryImage()]]) }, loaded: [] };
    });
    return [...image.entries.keys()].join();
  }

  /** Gives the file a fixed date, as two saves within one second have. */
  function save(path: string, text: string): void {
    writeFileSync(path, text);
    utimesSync(path, 1, 1);
  }

  it.each([
    ['added', '2.sql', 'old,new'],
    ['saved with the same size and date', '1.sql', 'new'],
  ])('if a file was %s while the command ran', (_, name, expected) => {
    vi.stubEnv('XDG_CACHE_HOME', temporaryDirectory());
    const directory = temporaryDirectory();
    save(join(directory, '1.sql'), 'old');
    expect(prepareIn(directory, () => save(join(directory, name), 'new'))).toBe('old');
    expect(prepareIn(directory)).toBe(expected);
    expect(prepareIn(directory, () => expect.unreachable('the result is cached'))).toBe(expected);
  });
});
