// HTTPS is HTTP over the plain-text sockets of `node:tls`.
import 'node:http';
import type { Options, Socket } from '../net/socket.ts';
import { connect, secured } from '../net/tls.ts';
import { callable, popCallback, system } from '../support.ts';
import { Agent as HttpAgent } from './agent.ts';
import { ClientRequest } from './client.ts';
import { Server as HttpServer } from './server.ts';

class Agent extends HttpAgent {
  override defaultPort = this.options.defaultPort || 443;
  override protocol = this.options.protocol || 'https:';

  override createConnection(options: Options): Socket {
    return connect(options);
  }
}

class Server extends HttpServer {
  constructor(...args: unknown[]) {
    super(...args);
    system.refuseOptions('tls.createServer', args[0]);
    this.prependListener('connection', (socket) => this.emit('secureConnection', secured(socket)));
  }
}

function request(...args: unknown[]): ClientRequest {
  const listener = popCallback(args);
  return new ClientRequest(...args, { _defaultAgent: https.globalAgent }, listener);
}

const https = {
  Agent: callable(Agent, 'https.Agent'),
  Server: callable(Server, 'https.Server'),
  globalAgent: new Agent({ keepAlive: true, timeout: 5000 }),
  createServer: (...args: unknown[]) => new Server(...args),
  request,
  get: (...args: unknown[]) => request(...args).end(),
};

export default https;
