import { once } from 'node:events';
import http from 'node:http';
import net from 'node:net';

export const host = '127.0.0.1';

/** Returns the result of an action, or the name and code of its error. */
export async function outcome(action) {
  try {
    return await action();
  } catch ({ name, code, syscall }) {
    return { name, code, syscall };
  }
}

/** Returns the named events in the order in which they occur, once the emitter has closed. */
export function eventsOf(emitter, names) {
  const seen = [];
  for (const name of names.split(' ')) emitter.on(name, (value) => seen.push(value?.code ?? name));
  return new Promise((resolve) => emitter.on('close', () => resolve(seen)));
}

/** Runs an action with the port of a listening server. */
export async function withServer(server, action) {
  await once(server.listen(0, host), 'listening');
  try {
    return await action(server.address().port, server);
  } finally {
    server.close().closeAllConnections?.();
  }
}

export const withTcp = (handler, action, options = {}) => withServer(net.createServer(options, handler), action);
export const withHttp = (handler, action) => withServer(http.createServer(handler), action);
export const closedPort = () => withTcp(undefined, (port) => port);

export function deferred() {
  const parts = {};
  const promise = new Promise((resolve) => Object.assign(parts, { resolve }));
  return { promise, ...parts };
}

/** Makes each case of a table return its `outcome`. */
export const outcomes = (table) =>
  Object.fromEntries(Object.entries(table).map(([name, action]) => [name, () => outcome(action)]));
