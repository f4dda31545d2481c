import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ReleaseRecords } from '../../scripts/release-records.js';
import { temporaryDirectory } from '../cli/binary.js';

const NO_COPIES = { files: {}, scenarios: {} };

const recorded = new ReleaseRecords(import.meta.dirname);

it.each(recorded.releases())('%s stores nothing that an earlier release stores', (release) => {
  expect(recorded.copiesIn(release)).toEqual(NO_COPIES);
});

it.each(recorded.releases())('%s refers only to files and scenarios that are stored', (release) => {
  expect([...recorded.filesOf(release).values()].filter((path) => !existsSync(path))).toEqual([]);
  expect(Object.entries(recorded.galleryOf(release)).filter(([, entry]) => entry?.text === undefined)).toEqual([]);
});

it('a release has the same contents after its copies are removed', () => {
  const directory = temporaryDirectory();
  const records = new ReleaseRecords(directory);
  const galleryAt = (release: string) => ({
    'same.yaml': { text: 'a', hashes: { '': '1' } },
    'corrected.yaml': { text: 'b', hashes: { '': release } },
  });
  for (const release of ['1.9.0', '1.10.0']) {
    mkdirSync(join(directory, release, 'files'), { recursive: true });
    writeFileSync(join(directory, release, 'files', 'same.js'), 'same');
    writeFileSync(join(directory, release, 'files', 'changed.js'), release);
    records.write(release, 'commands.json', {});
    records.write(release, 'gallery.json', galleryAt(release));
  }
  expect(records.copiesIn('1.10.0')).toEqual({ files: { 'same.js': '1.9.0' }, scenarios: { 'same.yaml': '1.9.0' } });

  records.removeCopies('1.10.0');

  expect(records.copiesIn('1.10.0')).toEqual(NO_COPIES);
  expect(records.galleryOf('1.10.0')).toEqual(galleryAt('1.10.0'));
  expect(Object.fromEntries(records.filesOf('1.10.0'))).toEqual({
    'changed.js': join(directory, '1.10.0', 'files', 'changed.js'),
    'same.js': join(directory, '1.9.0', 'files', 'same.js'),
  });
});
