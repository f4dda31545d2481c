import { expect, it } from 'vitest';
import { directoryImage, PAGE_BYTES } from '../../../../src/programs/os/fs/image.ts';
import { FILE_LIMITS } from '../../../../src/programs/os/fs/limits.ts';
import { Machine } from './machine.ts';

it('the limit on data names the largest file, and no longer counts it once it is gone', () => {
  // All pages are the same array, so the test needs little memory.
  const page = new Uint8Array(PAGE_BYTES);
  const pages = new Map(Array.from({ length: FILE_LIMITS.totalBytes / PAGE_BYTES }, (_, number) => [number, page]));
  const machine = new Machine(
    1,
    'ext4',
    directoryImage({ log: { type: 'file', size: FILE_LIMITS.totalBytes, pages } }),
  );
  const log = machine.files.open(machine.root, 'log', { write: true });
  log.write(page);
  log.close();
  machine.append('small', 'a');
  expect(() => machine.append('small', 'b')).toThrow('The largest is /log, with 1024 MB');
  machine.files.unlink(machine.root, 'log');
  machine.append('small', 'c');
  expect(machine.contents).toEqual({ small: 'ac' });
});
