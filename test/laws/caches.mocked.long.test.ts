/** The law: a warm cache gives the bundle that an empty cache gives. */

import { createHash } from 'node:crypto';
import { copyFileSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { BuildOptions } from 'esbuild';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { readCached, writeCached } from '../../src/io/cache.ts';
import { bundleProgram } from '../../src/programs/async/node/bundle.ts';
import { temporaryDirectory } from '../cli/binary.ts';
import { type Edit, edits, NEW, OLD, type Tree } from './caches/edits.ts';
import { damages, entriesIn } from './caches/entries.ts';

const machine = vi.hoisted(() => ({ links: 0, afterLink: () => {}, hasFrozenTimes: false }));

vi.mock(import('../../src/io/build-tools.ts'), async (original) => {
  const tools = await original();
  const esbuild = tools.loadEsbuild();
  const build = (options: BuildOptions) =>
    esbuild.build(options).finally(() => {
      machine.links += 1;
      machine.afterLink();
    });
  return { ...tools, loadEsbuild: () => ({ ...esbuild, build }) as typeof esbuild };
});

// Times that never advance are the worst case of both coarse and lagging times.
vi.mock(import('node:fs'), async (original) => {
  const fs = await original();
  const longAgoMs = Date.now() - 3_600_000;
  const statSync = (...args: Parameters<typeof fs.statSync>) => {
    const stats = fs.statSync(...args);
    return stats && machine.hasFrozenTimes ? Object.assign(stats, { ctimeMs: longAgoMs, mtimeMs: longAgoMs }) : stats;
  };
  return { ...fs, statSync: statSync as typeof fs.statSync };
});

afterEach(() => {
  Object.assign(machine, { afterLink: () => {}, hasFrozenTimes: false });
  vi.unstubAllEnvs();
});

/** Only large bundles are cached. */
const PADDING = `console.log('${'x'.repeat(200_000)}');`;

function projectBefore({ main, before, replace = {} }: Edit) {
  const [directory, cache] = [temporaryDirectory(), temporaryDirectory()];
  const digestWith = async (home: string) => {
    vi.stubEnv('XDG_CACHE_HOME', home);
    const bundle = await bundleProgram('./src/main.ts', replace, directory).catch(String);
    return typeof bundle === 'string' ? bundle : createHash('sha256').update(JSON.stringify(bundle)).digest('hex');
  };
  writeTree(directory, { 'src/main.ts': `${main}\n${PADDING}`, ...before });
  return {
    cache,
    write: (tree: Tree) => writeTree(directory, tree),
    warm: () => digestWith(cache),
    cold: () => digestWith(temporaryDirectory()),
    async isCached() {
      const { links } = machine;
      await digestWith(cache);
      return machine.links === links;
    },
  };
}

function writeTree(directory: string, tree: Tree): void {
  for (const [name, contents] of Object.entries(tree)) {
    const path = join(directory, name);
    mkdirSync(dirname(path), { recursive: true });
    if (typeof contents === 'string') writeFileSync(path, contents);
    else {
      rmSync(path, { recursive: true, force: true });
      if (contents !== null) symlinkSync(join(directory, contents.link), path);
    }
  }
}

it.each(Object.entries(edits))('the law holds after %s', async (_, edit) => {
  const project = projectBefore(edit);
  const old = await project.warm();
  if (!edit.isInDoubt) expect(await project.isCached()).toBe(true);
  project.write(edit.after);
  const expected = await project.cold();
  expect(expected).not.toBe(old);
  expect(await project.warm()).toBe(expected);
});

describe.each(['exact', 'frozen'])('with %s file times, the law holds', (times) => {
  it.each(['a save', 'a deleted file', 'TypeScript beside JavaScript', 'a save of a base'])(
    'after %s during the first build',
    async (name) => {
      machine.hasFrozenTimes = times === 'frozen';
      const project = projectBefore(edits[name]!);
      machine.afterLink = () => {
        machine.afterLink = () => {};
        project.write(edits[name]!.after);
      };
      await project.warm();
      expect(await project.warm()).toBe(await project.cold());
    },
  );

  it('after a save during every link of a later build', async () => {
    machine.hasFrozenTimes = times === 'frozen';
    const project = projectBefore(edits['a save']!);
    await project.warm();
    project.write({ 'src/a.ts': NEW });
    let saves = 0;
    machine.afterLink = () => project.write({ 'src/a.ts': `console.log(${++saves});` });
    await project.warm();
    machine.afterLink = () => {};
    expect(await project.warm()).toBe(await project.cold());
  });
});

it.each(Object.entries(damages))('an entry that is %s is built and stored again', async (_, damage) => {
  const project = projectBefore(edits['a save']!);
  const expected = await project.warm();
  damage(entriesIn(project.cache)[0]!);
  expect(await project.warm()).toBe(expected);
  expect(await project.isCached()).toBe(true);
});

it('a bundle stays cached if only other files change', async () => {
  const project = projectBefore({ main: "import '../a';", before: { 'a.ts': OLD, 'src/notes.md': '' }, after: {} });
  await project.warm();
  project.write({ 'report.json': '{}', 'a.yaml': '', 'src/b.ts': NEW, 'src/notes.md': null });
  expect(await project.isCached()).toBe(true);
});

it('an entry of release 1.4.0 is neither used nor replaced', () => {
  const cache = temporaryDirectory();
  vi.stubEnv('XDG_CACHE_HOME', cache);
  // That release named an entry after the SHA-256 hash of its key.
  writeTree(cache, { 'splitbrain/async/2c70e12b7a0646f92279f427c7b38e73': 'old' });
  expect(readCached('key')).toBeNull();
  writeCached('key', 'new');
  expect(entriesIn(cache)).toHaveLength(2);
});

it('an entry that was overwritten with another is not used', () => {
  const cache = temporaryDirectory();
  vi.stubEnv('XDG_CACHE_HOME', cache);
  writeCached('a', 'first', 'async');
  writeCached('b', 'second', 'probes');
  const [first, second] = entriesIn(cache).toSorted();
  copyFileSync(first!, second!);
  expect([readCached('a', 'async')?.toString(), readCached('b', 'probes')]).toEqual(['first', null]);
});
