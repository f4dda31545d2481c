// Each case destroys the socket directly after some calls, and returns what the peer has received. That shows which
// calls send at once, and thus whether a crash in the program's next statement can follow a reply.
import { once } from 'node:events';
import http from 'node:http';
import net from 'node:net';
import { text } from 'node:stream/consumers';
import { deferred, host, withHttp, withTcp } from './support.mjs';

const ignore = () => {};
const requestOf = (method, fields = '') => `${method} / HTTP/1.1\r\nHost: a\r\n${fields}\r\n`;
const GET = requestOf('GET');

/** The calls that a case can name. */
const CALLS = {
  write: (message) => message.write('a'),
  'empty write': (message) => message.write(''),
  end: (message) => message.end('z'),
  'empty end': (message) => message.end(),
  flushHeaders: (message) => message.flushHeaders(),
  cork: (message) => message.cork(),
  uncork: (message) => message.uncork(),
  // Node's versions order the chunks of a message that ends while it is corked differently, so such cases avoid chunks.
  length: (message) => message.setHeader('Content-Length', 2),
  writeContinue: (res) => res.writeContinue(),
  'status 204': (res) => res.writeHead(204),
  'destroy in the next tick': ({ socket }) => process.nextTick(() => socket.destroy()),
  'socket.cork': (message) => message.socket.cork(),
  'socket.uncork': (message) => message.socket.uncork(),
  'socket.write': (message) => message.socket.write('raw'),
};

/** Makes the calls of a list such as `write, tick, end`, and then calls `done` without a delay. */
function perform(message, calls, done) {
  const names = calls.split(', ').filter(Boolean);
  for (const [at, name] of names.entries()) {
    if (name === 'tick') return process.nextTick(perform, message, names.slice(at + 1).join(', '), done);
    CALLS[name](message);
  }
  done();
}

/** Returns the bytes that a server sends in response to `input`. */
function responseTo(input, handler, onConnection = ignore) {
  return withHttp(handler, async (port, server) => {
    server.on('connection', onConnection);
    const socket = net.connect(port, host);
    socket.write(input);
    return (await text(socket)).replace(/Date: .*/g, 'Date');
  });
}

const ofResponse = (calls, input = GET) =>
  responseTo(input, (req, res) => perform(res, calls, () => req.socket.destroy()));

/** The second response makes its calls while it waits for the first, which then passes the socket on. */
function ofPipelinedResponse(calls) {
  const responses = [];
  return responseTo(GET + GET, (req, res) => {
    if (responses.push(res) === 1) return;
    perform(res, calls, () => responses[0].end('first', () => req.socket.destroy()));
  });
}

/** The server's own listener for `data` runs before the one that destroys the socket. */
const ofAutomaticResponse = (input) => responseTo(input, ignore, (socket) => socket.on('data', () => socket.destroy()));

/** Returns the bytes of the request that `act` makes. If `isReused`, an earlier request has opened the connection. */
function requestFrom(act, { isReused }) {
  const received = deferred();
  const serve = async (socket) => {
    if (isReused) {
      await once(socket, 'data');
      socket.write('HTTP/1.1 204 No Content\r\n\r\n');
    }
    received.resolve(text(socket));
  };
  return withTcp(serve, async (port) => {
    const agent = new http.Agent({ keepAlive: true });
    if (isReused) {
      http.get({ port, host, agent }, (res) => res.resume());
      await once(agent, 'free');
    }
    act((headers) => http.request({ port, host, agent, headers, method: 'POST' }).on('error', ignore));
    return (await received.promise).replace(port, 'PORT');
  });
}

function ofConnectedRequest(calls, { isReused }) {
  const act = async (create) => {
    const req = create();
    const [socket] = await once(req, 'socket');
    if (socket.connecting) await once(socket, 'connect');
    setImmediate(perform, req, calls, () => req.destroy());
  };
  return requestFrom(act, { isReused });
}

/** A request gets its socket in the tick after its creation, so these calls precede the socket. */
function ofEarlyRequest(calls, headers = {}) {
  const act = (create) => {
    const req = create(headers);
    perform(req, calls, () => req.destroy());
  };
  return requestFrom((create) => setImmediate(act, create), { isReused: true });
}

const casesOf = (subject, lists, run) => lists.map((calls) => [`${subject}: ${calls}`, () => run(calls)]);

const OF_ANY_MESSAGE = [
  'end',
  'empty end',
  'write',
  'write, tick',
  'write, end',
  'write, empty end',
  'write, tick, write',
  'write, write, tick',
  'write, destroy in the next tick, write, tick',
  'empty write',
  'empty write, tick',
  'flushHeaders',
  'flushHeaders, write',
  'write, flushHeaders',
  'write, flushHeaders, tick',
  'cork, write, tick',
  'cork, write, uncork',
  'cork, write, uncork, write',
  'length, cork, write, end',
  'cork, cork, write, uncork, tick',
  'cork, cork, write, uncork, uncork',
  'length, cork, cork, write, end',
  'cork, flushHeaders, tick',
  'cork, flushHeaders, uncork',
  'write, write, uncork',
  'write, uncork, write',
  'write, cork, uncork',
  'write, cork, tick',
  'socket.write',
  'socket.cork, write, socket.uncork',
];
const OF_RESPONSES = [
  'writeContinue',
  'writeContinue, write',
  'cork, writeContinue, tick',
  'status 204, empty end',
  'status 204, write, tick',
];
const WITHOUT_BODY = ['end', 'flushHeaders', 'write, tick', 'write, end'];
const BEFORE_THE_SOCKET = [
  'end',
  'write',
  'flushHeaders',
  'cork, write',
  'cork, write, uncork',
  'length, cork, write, end',
];

export default {
  ...Object.fromEntries([
    ...casesOf('a response', [...OF_ANY_MESSAGE, ...OF_RESPONSES], ofResponse),
    ...casesOf('a response to HEAD', WITHOUT_BODY, (calls) => ofResponse(calls, requestOf('HEAD'))),
    ...casesOf('a pipelined response', BEFORE_THE_SOCKET, ofPipelinedResponse),
    ...casesOf('a request on a new socket', OF_ANY_MESSAGE, (calls) => ofConnectedRequest(calls, { isReused: false })),
    ...casesOf('a request on a reused socket', OF_ANY_MESSAGE, (calls) =>
      ofConnectedRequest(calls, { isReused: true }),
    ),
    ...casesOf('a request in the tick that assigns its socket', BEFORE_THE_SOCKET, (calls) =>
      ofEarlyRequest(`${calls}, tick`),
    ),
  ]),
  'a request that expects 100 Continue': () => ofEarlyRequest('tick', { Expect: '100-continue' }),
  'the automatic 100 Continue': () => ofResponse('', requestOf('POST', 'Expect: 100-continue\r\n')),
  'the automatic response to another expectation': () => ofAutomaticResponse(requestOf('POST', 'Expect: more\r\n')),
  'the automatic response to a request without a host': () => ofAutomaticResponse('GET / HTTP/1.1\r\n\r\n'),
  'the automatic response to a malformed request': () => ofAutomaticResponse('?\r\n\r\n'),
};
