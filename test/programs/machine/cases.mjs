// Performs the cases in the variable CASES, as go/main.go does. It prints the name of each case that gives the expected
// results, and throws at the first one that does not.
import dgram from 'node:dgram';
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';

const HOST = '127.0.0.1';
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
const finished = (start) => new Promise((resolve, reject) => start((error) => (error ? reject(error) : resolve())));

async function until(isReady) {
  while (!isReady()) await sleep(1);
}

function stream(socket) {
  const end = { socket, data: '', outcome: null, close: () => socket.destroy() };
  socket.on('data', (bytes) => (end.data += bytes));
  socket.on('end', () => (end.outcome ??= 'EOF'));
  socket.on('error', ({ code }) => (end.outcome ??= code));
  return end;
}

function stepsIn(directory, held, node) {
  const at = (name) => `${directory}/${name}`;
  const read = (name, length, position = null) => {
    const bytes = Buffer.alloc(Number(length));
    return String(bytes.subarray(0, fs.readSync(held[name].fd, bytes, 0, bytes.length, position)));
  };
  const connect = async (name, host, port) => {
    const end = stream(net.connect({ host, port, allowHalfOpen: true, noDelay: true }));
    await once(end.socket, 'connect');
    held[name] = end;
  };
  const listen = async (name, host, port) => {
    const queue = [];
    const server = net.createServer({ allowHalfOpen: true }, (socket) => queue.push(stream(socket)));
    await once(server.listen(port, host), 'listening');
    held[name] = { queue, port: server.address().port, close: () => server.close() };
  };
  const steps = {
    put: (path, text) => fs.writeFileSync(at(path), text),
    cat: (path) => fs.readFileSync(at(path), 'utf8'),
    open(name, path, flags) {
      const fd = fs.openSync(at(path), flags);
      held[name] = { fd, close: () => fs.closeSync(fd) };
    },
    read,
    pread: (name, length, position) => read(name, length, Number(position)),
    write: (name, text) => fs.writeSync(held[name].fd, text),
    pwrite: (name, text, position) => fs.writeSync(held[name].fd, text, Number(position)),
    fsync: (name) => finished((done) => fs.fsync(held[name].fd, done)),
    ftruncate: (name, size) => fs.ftruncateSync(held[name].fd, Number(size)),
    truncate: (path, size) => fs.truncateSync(at(path), Number(size)),
    size: (path) => fs.statSync(at(path)).size,
    links: (path) => fs.statSync(at(path)).nlink,
    mode: (path) => (fs.statSync(at(path)).mode & 0o777).toString(8),
    chmod: (path, mode) => fs.chmodSync(at(path), mode),
    age: (path) => (Date.now() - fs.statSync(at(path)).mtimeMs < 86_400_000 ? 'new' : 'old'),
    backdate: (path) => fs.utimesSync(at(path), 1e9, 1e9),
    ls: (path) => fs.readdirSync(at(path)).sort().join(),
    files: () =>
      fs
        .readdirSync(directory)
        .sort()
        .map((name) => `${name}=${steps.cat(name)}`)
        .join(),
    mkdir: (path) => fs.mkdirSync(at(path)),
    rmdir: (path) => fs.rmdirSync(at(path)),
    unlink: (path) => fs.unlinkSync(at(path)),
    rename: (from, to) => fs.renameSync(at(from), at(to)),
    link: (from, to) => fs.linkSync(at(from), at(to)),
    symlink: (target, path) => fs.symlinkSync(target, at(path)),
    readlink: (path) => fs.readlinkSync(at(path)),
    close(name) {
      held[name].isClosed = true;
      held[name].close();
    },

    listen: (name, like) => listen(name, HOST, held[like]?.port ?? 0),
    dial: (name, to) => connect(name, HOST, held[to].port),
    peer: (name) => connect(name, process.env.PEER_HOST, Number(process.env.PEER_PORT)),
    async accept(name, listener) {
      await until(() => held[listener].queue.length > 0);
      held[name] = held[listener].queue.shift();
    },
    async pair(one, other) {
      await steps.listen('listener');
      await steps.dial(one, 'listener');
      await steps.accept(other, 'listener');
    },
    ports: (one, other) => (held[one].socket.localPort === held[other].socket.remotePort ? 'same' : 'different'),
    send: (name, text) => finished((done) => held[name].socket.write(text, done)),
    async recv(name, length) {
      const end = held[name];
      await until(() => end.data.length >= length || end.outcome !== null);
      const text = end.data.slice(0, length);
      end.data = end.data.slice(length);
      return text || end.outcome;
    },
    drain: (name) => until(() => held[name].outcome !== null).then(() => held[name].data.length),
    shutdown: (name) => finished((done) => held[name].socket.end(done)),
    reset: (name) => void held[name].socket.resetAndDestroy(),
    async flood(name) {
      try {
        for (;;) await steps.send(name, 'x').then(() => sleep(5));
      } catch (error) {
        return ['EPIPE', 'ECONNRESET', 'ERR_STREAM_DESTROYED'].includes(error.code) ? 'broken' : error.code;
      }
    },

    async udp(name, like) {
      const [socket, queue] = [dgram.createSocket('udp4'), []];
      socket.on('message', (bytes, { port }) => queue.push([String(bytes), port]));
      held[name] = { socket, queue, close: () => socket.close() };
      await once(socket.bind(held[like]?.port ?? 0, HOST), 'listening');
      held[name].port = socket.address().port;
    },
    sendto: (name, to, text) => finished((done) => held[name].socket.send(text, held[to].port, HOST, done)),
    async recvfrom(name, from) {
      await until(() => held[name].queue.length > 0);
      const [text, port] = held[name].queue.shift();
      return port === held[from].port ? text : 'another sender';
    },

    sleep: () => sleep(20),
    async signal(name) {
      await sleep(20);
      await node.mark(name);
      await sleep(20);
    },
  };
  return steps;
}

const expanded = (word) => (word === '-' ? '' : word.replace(/^x\*(\d+)$/, (_, count) => 'x'.repeat(count)));

export default async function (node) {
  for (const [index, line] of process.env.CASES.split('\n').entries()) {
    const [name, script] = line.split(' | ');
    const held = {};
    fs.mkdirSync(`case${index}`, { recursive: true });
    const steps = stepsIn(`case${index}`, held, node);
    for (const step of script.split('; ')) {
      const [call, expected = 'ok'] = step.split(' = ');
      const [verb, ...words] = call.split(' ');
      let result;
      try {
        result = (await steps[verb](...words.map(expanded))) ?? 'ok';
      } catch (error) {
        result = error.code ?? error.message;
      }
      const shown = String(result).replaceAll('\0', '_') || '-';
      if (shown !== expected) throw new Error(`${name}: ${call} gave ${shown} instead of ${expected}`);
    }
    for (const each of Object.values(held)) if (!each.isClosed) each.close();
    console.log(`passed ${name}`);
  }
}
