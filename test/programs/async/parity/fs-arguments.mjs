// Mistakes that Node refuses, and the nearest calls that it accepts.
import { once } from 'node:events';
import fs from 'node:fs';
import promises from 'node:fs/promises';
import { pathToFileURL } from 'node:url';
import { inDirectory, withFd } from './fs.mjs';

const onFd = (action) => (at) => withFd(at('f'), 'r+', action);
const onClosedHandle = (action) => async (at) => {
  const handle = await promises.open(at('f'), 'r+');
  await handle.close();
  return action(handle);
};
const streamed = async (stream) => void (await once(stream.resume?.() ?? stream.end('x'), 'close'));

const cases = {
  'a path with a zero byte': (at) => fs.writeFileSync(at('a\0b'), ''),
  'existsSync of invalid paths': (at) => [fs.existsSync(at('f\0')), fs.existsSync(), fs.existsSync(1)],
  'a URL that is not a file': () => fs.readFileSync(new URL('http://a/b')),
  'a file URL': (at) => fs.readFileSync(pathToFileURL(at('f')), 'utf8'),
  'a path in a Uint8Array': (at) => fs.readFileSync(new TextEncoder().encode(at('f')), 'utf8'),
  'no path': () => promises.readFile(undefined),
  'an unknown encoding for a read': (at) => fs.readFileSync(at('f'), 'utf-9'),
  'an unknown encoding for a write': (at) => fs.writeFileSync(at('f'), 'x', { encoding: 'utf-9' }),
  'a number for options': (at) => fs.readFileSync(at('f'), 1),
  'a mode for the options of a write': (at) => fs.writeFileSync(at('f'), 'x', 0o600),
  'a function for options': (at) => fs.writeFileSync(at('f'), 'x', () => {}),
  'a number as data': (at) => fs.writeFileSync(at('f'), 1),
  'an ArrayBuffer as data': (at) => fs.writeFileSync(at('f'), new ArrayBuffer(1)),
  'an ArrayBuffer as data of a promise': (at) => promises.writeFile(at('f'), new ArrayBuffer(1)),
  'an object as data of a promise': (at) => promises.writeFile(at('f'), { a: 1 }),
  'an array as data of a promise': (at) => promises.writeFile(at('f'), ['a', 'b']),
  'an array as data of appendFile': (at) => promises.appendFile(at('f'), ['a', 'b']),
  'an array with an encoding': (at) => promises.writeFile(at('f'), ['61', '62'], 'hex'),
  'a string for flush': (at) => fs.writeFileSync(at('f'), 'x', { flush: 'yes' }),
  'a controller for a signal': (at) => promises.readFile(at('f'), { signal: new AbortController() }),
  'a descriptor that is undefined': () => fs.fsyncSync(undefined),
  'a descriptor that is null': () => fs.closeSync(null),
  'a descriptor that is a string': onFd((fd) => fs.writeSync(String(fd), 'x')),
  'a descriptor that is negative': () => fs.fstatSync(-1),
  'a descriptor that is not open': () => fs.fsyncSync(999),
  'a handle for a descriptor': async (at) => {
    const handle = await promises.open(at('f'));
    try {
      return fs.fsyncSync(handle);
    } finally {
      await handle.close();
    }
  },
  'a write to a closed handle': onClosedHandle((handle) => handle.write('x')),
  'a sync of a closed handle': onClosedHandle((handle) => handle.sync()),
  'a stat of a closed handle': onClosedHandle((handle) => handle.stat()),
  'a second close of a handle': onClosedHandle((handle) => handle.close()),
  'a read into a string': onFd((fd) => fs.readSync(fd, 'abc', 0, 1, 0)),
  'a read beyond the buffer': onFd((fd) => fs.readSync(fd, Buffer.alloc(2), 1, 2, 0)),
  'a read of a negative length': onFd((fd) => fs.readSync(fd, Buffer.alloc(2), 1, -1, 0)),
  'a read into an empty buffer': onFd((fd) => fs.readSync(fd, Buffer.alloc(0), 0, 1, 0)),
  'a read of nothing': onFd((fd) => fs.readSync(fd, Buffer.alloc(0), 0, 0, 0)),
  'a read at a string': onFd((fd) => fs.readSync(fd, Buffer.alloc(2), 0, 2, '1')),
  'a read at a fraction': onFd((fd) => fs.readSync(fd, Buffer.alloc(2), 0, 2, 1.5)),
  'a read at NaN': onFd((fd) => fs.readSync(fd, Buffer.alloc(2), 0, 2, Number.NaN)),
  'a read at -1': onFd((fd) => fs.readSync(fd, Buffer.alloc(9), 0, 9, -1)),
  'a read at -2': onFd((fd) => fs.readSync(fd, Buffer.alloc(2), 0, 2, -2)),
  'a read at a bigint': onFd((fd) => fs.readSync(fd, Buffer.alloc(9), 0, 9, 3n)),
  'a write at a string': onFd((fd) => fs.writeSync(fd, Buffer.from('X'), 0, 1, '2')),
  'a write at NaN': onFd((fd) => fs.writeSync(fd, Buffer.from('X'), 0, 1, Number.NaN)),
  'a write at a fraction': onFd((fd) => fs.writeSync(fd, 'X', 1.5)),
  'a write of a negative length': onFd((fd) => fs.writeSync(fd, Buffer.from('X'), 0, -1)),
  'a write from beyond the buffer': onFd((fd) => fs.writeSync(fd, Buffer.from('X'), 2)),
  'writev of strings': onFd((fd) => fs.writevSync(fd, ['a'])),
  'ftruncate to a string': onFd((fd) => fs.ftruncateSync(fd, '1')),
  'ftruncate to a fraction': onFd((fd) => fs.ftruncateSync(fd, 1.5)),
  'ftruncate to a negative size': onFd((fd) => fs.ftruncateSync(fd, -1)),
  'truncate to NaN': (at) => fs.truncateSync(at('f'), Number.NaN),
  'access with a string': (at) => fs.accessSync(at('f'), 'r'),
  'chmod with a negative mode': (at) => fs.chmodSync(at('f'), -1),
  'chmod without a mode': (at) => fs.chmodSync(at('f')),
  'utimes with a word': (at) => fs.utimesSync(at('f'), 'now', 'now'),
  'mkdir with a number for recursive': (at) => fs.mkdirSync(at('a/b'), { recursive: 1 }),
  'mkdir below a file': (at) => fs.mkdirSync(at('f/a/b'), { recursive: true }),
  'rm with a number for force': (at) => fs.rmSync(at('none'), { force: 1 }),
  'rm with true for options': (at) => fs.rmSync(at('d'), true),
  'rmdir of a file, recursively': (at) => fs.rmdirSync(at('f'), { recursive: true }),
  'copyFile onto itself': (at) => fs.copyFileSync(at('f'), at('f')),
  'copyFile of a directory': (at) => fs.copyFileSync(at('d'), at('e')),
  'copyFile of a missing file': (at) => fs.copyFileSync(at('none'), at('e')),
  'rename without a target': (at) => fs.renameSync(at('f')),
  'mkdtemp in a missing directory': (at) => fs.mkdtempSync(at('none/a')),
  'a call without its callback': (at) => fs.unlink(at('f')),
  'a write without its callback': onFd((fd) => fs.write(fd, 'x')),
  'a stream without a path': () => streamed(fs.createReadStream()),
  'a stream that starts at a string': (at) => streamed(fs.createReadStream(at('f'), { start: '1' })),
  'a stream that starts before 0': (at) => streamed(fs.createWriteStream(at('f'), { start: -1 })),
  'a stream that ends before it starts': (at) => streamed(fs.createReadStream(at('f'), { start: 3, end: 1 })),
  'a stream that ends at -1': (at) => streamed(fs.createReadStream(at('f'), { end: -1 })),
  'a stream that ends at infinity': (at) => streamed(fs.createReadStream(at('f'), { end: Number.POSITIVE_INFINITY })),
};

export default Object.fromEntries(Object.entries(cases).map(([name, action]) => [name, inDirectory(action)]));
