import { once } from 'node:events';
import fs from 'node:fs';
import promises from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { eventsOf, outcome } from './support.mjs';

/** Runs an action in a new directory with the file `f` and the directory `d`, which holds `g`. */
export const inDirectory = (action) => async () => {
  process.umask(0o022);
  const root = fs.mkdtempSync(join(tmpdir(), 'parity-'));
  const at = (name) => join(root, name);
  fs.writeFileSync(at('f'), 'hello');
  fs.mkdirSync(at('d'));
  fs.writeFileSync(at('d/g'), 'é');
  try {
    const result = await outcome(() => action(at));
    const contents = (name) => [name, fs.statSync(at(name)).isFile() && fs.readFileSync(at(name), 'utf8')];
    return [result, fs.readdirSync(root, { recursive: true }).sort().map(contents)];
  } finally {
    fs.rmSync(root, { recursive: true });
  }
};

export const withFd = (path, flags, action) => {
  const fd = fs.openSync(path, flags);
  try {
    return action(fd);
  } finally {
    fs.closeSync(fd);
  }
};
const modeOf = (path) => fs.statSync(path).mode.toString(8);
const secondsOf = (path) => ['atimeMs', 'mtimeMs'].map((time) => fs.statSync(path)[time] / 1000);
/** Returns whether an action changes the modification time of a path. */
function modifies(path, action) {
  fs.utimesSync(path, 1, 1);
  action();
  return fs.statSync(path).mtimeMs !== 1000;
}
const { O_WRONLY, O_APPEND, O_RDWR, O_CREAT, O_TRUNC } = fs.constants;
const FLAGS = ['r', 'r+', 'w', 'wx', 'w+', 'a', 'ax', 'a+', 'bad', O_WRONLY | O_APPEND, O_RDWR | O_CREAT | O_TRUNC];

const cases = {
  ...Object.fromEntries(
    FLAGS.map((flags) => [`write with flags ${flags}`, (at) => withFd(at('f'), flags, (fd) => fs.writeSync(fd, 'J'))]),
  ),
  'read a missing file': (at) => fs.readFileSync(at('none')),
  'the message of an error': (at) =>
    promises.rename(at('x'), at('y')).catch(({ message, errno }) => [message.replaceAll(at('/'), ''), errno]),
  'read a directory': (at) => fs.readFileSync(at('d')),
  'write below a file': (at) => fs.writeFileSync(at('f/x'), ''),
  'write a number': (at) => fs.writeFileSync(at('x'), 1),
  'a name that is not ASCII': (at) => fs.writeFileSync(at('é€'), 'a'),
  encodings: (at) => [fs.readFileSync(at('f'), 'hex'), fs.appendFileSync(at('f'), '21', { encoding: 'hex' })],
  'read at positions': (at) =>
    withFd(at('f'), 'r', (fd) => {
      const into = Buffer.alloc(6, '.');
      return [
        fs.readSync(fd, into, 0, 2),
        fs.readSync(fd, into, 2, 1, 4),
        fs.readSync(fd, into, { offset: 3 }),
        String(into),
      ];
    }),
  'write beyond the end': (at) => withFd(at('f'), 'r+', (fd) => fs.writeSync(fd, Buffer.from('abc'), 1, 1, 7)),
  'a closed descriptor': (at) => fs.fsyncSync(withFd(at('f'), 'r', (fd) => fd)),
  'sync a directory': (at) => withFd(at('d'), 'r', fs.fsyncSync),
  'an unlinked file stays open': (at) =>
    withFd(at('f'), 'r', (fd) => [fs.unlinkSync(at('f')), fs.readFileSync(fd, 'utf8')]),
  truncate: (at) => fs.truncateSync(at('f'), 2),
  'rename over a file': (at) => fs.renameSync(at('d/g'), at('f')),
  'rename a directory': (at) => fs.renameSync(at('d'), at('e')),
  link: (at) => [fs.linkSync(at('f'), at('l')), fs.appendFileSync(at('l'), '!')],
  copyFile: (at) => fs.copyFileSync(at('f'), at('d/g')),
  'mkdir twice': (at) => fs.mkdirSync(at('d')),
  'mkdir with parents': (at) => [
    fs.mkdirSync(at('a/b'), { recursive: true }) === at('a'),
    fs.mkdirSync(at('d'), { recursive: true }),
  ],
  'rmdir with entries': (at) => fs.rmdirSync(at('d')),
  'unlink a directory': (at) => fs.unlinkSync(at('d')),
  rm: (at) => [fs.rmSync(at('d'), { recursive: true }), fs.rmSync(at('x'), { force: true })],
  'readdir with types': (at) =>
    fs
      .readdirSync(at(''), { withFileTypes: true })
      .map((entry) => [entry.name, entry.isFile(), entry.isSymbolicLink()]),
  'readdir of a file': (at) => fs.readdirSync(at('f')),
  stat: (at) => [fs.statSync(at('d/g')).size, fs.statSync(at('x'), { throwIfNoEntry: false }), fs.existsSync(at('x'))],
  'stat with bigints': (at) =>
    [fs.statSync(at('f'), { bigint: true })].map((each) => [typeof each.mtimeNs, each.size === 5n, each.isFile()]),
  opendir: async (at) => {
    for await (const { name } of await promises.opendir(at('d'))) return name;
  },
  utimes: (at) => [fs.utimesSync(at('f'), 1, new Date(5000)), fs.statSync(at('f')).mtime],
  'both times of utimes': (at) => [fs.utimesSync(at('f'), 1.5, '7'), secondsOf(at('f'))],
  'utimes keeps the time of birth': (at) => [fs.utimesSync(at('f'), 1, 1), fs.statSync(at('f')).ctimeMs > 1000],
  'truncation modifies a file': (at) => modifies(at('f'), () => fs.truncateSync(at('f'), 1)),
  'chmod does not modify a file': (at) => modifies(at('f'), () => fs.chmodSync(at('f'), 0o600)),
  'entries modify a directory': (at) => [
    modifies(at('d'), () => fs.writeFileSync(at('d/h'), '')),
    modifies(at('d'), () => fs.appendFileSync(at('d/h'), 'x')),
    modifies(at('d'), () => fs.renameSync(at('d/h'), at('h'))),
    modifies(at('d'), () => fs.unlinkSync(at('d/g'))),
  ],
  'default modes': (at) => ['', 'f', 'd'].map((name) => modeOf(at(name))),
  chmod: (at) => [fs.chmodSync(at('f'), '600'), fs.chmodSync(at('d'), 0o1770), modeOf(at('f')), modeOf(at('d'))],
  'a directory after chmod': (at) => [fs.chmodSync(at('d'), 0o700), fs.statSync(at('d')).isDirectory()],
  fchmod: (at) => [withFd(at('f'), 'r', (fd) => fs.fchmodSync(fd, 0o640)), modeOf(at('f'))],
  'the mode of new files': async (at) => {
    fs.writeFileSync(at('a'), '', { mode: 0o600 });
    fs.writeFileSync(at('f'), '', { mode: 0o600 });
    fs.closeSync(fs.openSync(at('b'), 'w', 0o777));
    fs.mkdirSync(at('c/e'), { recursive: true, mode: 0o750 });
    await once(fs.createWriteStream(at('s'), { mode: 0o640 }).end(), 'close');
    return ['a', 'f', 'b', 'c', 'c/e', 's'].map((name) => modeOf(at(name)));
  },
  umask: (at) => [process.umask(0o077), fs.writeFileSync(at('a'), ''), process.umask(0o022), modeOf(at('a'))],
  'the mode follows a file': (at) => {
    fs.chmodSync(at('f'), 0o700);
    fs.copyFileSync(at('f'), at('c'));
    fs.renameSync(at('f'), at('r'));
    return [modeOf(at('c')), modeOf(at('r'))];
  },
  'access for execution': async (at) => [
    await outcome(() => fs.accessSync(at('f'), fs.constants.X_OK)),
    fs.chmodSync(at('f'), 0o744),
    fs.accessSync(at('f'), fs.constants.X_OK),
  ],
  'chown to the same owner': (at) => fs.chownSync(at('f'), process.getuid(), -1),
  'the number of links': (at) =>
    withFd(at('f'), 'r', (fd) =>
      [
        () => fs.linkSync(at('f'), at('l')),
        () => fs.renameSync(at('l'), at('m')),
        () => fs.renameSync(at('d/g'), at('m')),
        () => fs.unlinkSync(at('f')),
      ].map((step) => step() ?? fs.fstatSync(fd).nlink),
    ),
  'an entry outlives its file': (at) => {
    const [entry] = fs.readdirSync(at('d'), { withFileTypes: true });
    return [fs.unlinkSync(at('d/g')), entry.isFile()];
  },
  'a file with a final slash': (at) => fs.statSync(`${at('f')}/`),
  'names as buffers': (at) =>
    [
      fs.realpathSync(at('f'), 'buffer'),
      fs.readdirSync(at('d'), { withFileTypes: true, encoding: 'buffer' })[0].name,
    ].map(Buffer.isBuffer),
  'the event of a closed handle': async (at) => {
    const handle = await promises.open(at('f'));
    return Promise.all([once(handle, 'close'), handle.close()]);
  },
  access: (at) => promises.access(at('x')),
  'a callback runs later': async (at) => {
    const order = [];
    const read = promisify(fs.readFile)(at('f')).then(() => order.push('read'));
    await null;
    order.push('job');
    return read.then(() => order);
  },
  'a missing callback': (at) => fs.readFile(at('f')),
  'promisified read': async (at) => {
    const fd = await promisify(fs.open)(at('f'));
    const { bytesRead } = await promisify(fs.read)(fd, Buffer.alloc(9), 0, 9, 1);
    return [bytesRead, await promisify(fs.close)(fd)];
  },
  'a file handle': async (at) => {
    const handle = await promises.open(at('f'), 'a+');
    const { bytesWritten } = await handle.write('!');
    await handle.sync();
    const { buffer } = await handle.read(Buffer.alloc(2), 0, 2, 4);
    return [bytesWritten, String(buffer), (await handle.stat()).size, await handle.close(), handle.fd];
  },
  'writeFile with chunks': (at) => promises.writeFile(at('x'), ['a', 'b']),
  'a write that is aborted just after the call': (at) => {
    const controller = new AbortController();
    const written = promises.writeFile(at('f'), 'a', { signal: controller.signal });
    controller.abort();
    return written;
  },
  'an aborted read': (at) => promises.readFile(at('f'), { signal: AbortSignal.abort() }),
  'a read stream': (at) => text(fs.createReadStream(at('f'), { start: 1, end: 3, highWaterMark: 2 })),
  'a read stream of a missing file': (at) => eventsOf(fs.createReadStream(at('x')), 'open error'),
  'a write stream': async (at) => {
    const stream = fs.createWriteStream(at('f'), { flags: 'a' });
    stream.write('a');
    return [await eventsOf(stream.end('b'), 'open ready finish'), stream.bytesWritten];
  },
  'a disposable directory is removed with its files': async (at) => {
    using first = fs.mkdtempDisposableSync(at('a-'));
    await using second = await promises.mkdtempDisposable(at('b-'));
    for (const { path } of [first, second]) fs.writeFileSync(join(path, 'f'), 'a');
    return fs.readdirSync(at('.')).length;
  },
  'a disposable directory can be removed twice': async (at) => {
    using first = fs.mkdtempDisposableSync(at('a-'));
    await using second = await promises.mkdtempDisposable(at('b-'));
    return [first.remove(), await second.remove(), fs.existsSync(first.path), fs.existsSync(second.path)];
  },
  'readLines of a FileHandle': async (at) => {
    fs.writeFileSync(at('f'), 'a\r\n\né');
    await using handle = await promises.open(at('f'));
    return await Array.fromAsync(handle.readLines());
  },
  'piped files': (at) => once(fs.createReadStream(at('f')).pipe(fs.createWriteStream(at('x'))), 'close'),
};

export default Object.fromEntries(Object.entries(cases).map(([name, action]) => [name, inDirectory(action)]));
