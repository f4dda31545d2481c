// HTTP/1.1 on simulated sockets. Node's own implementation needs its C++ parser, and would tie runs to its version.
import { HttpLabeller } from '../../../../os/net/http-labels.ts';
import { labelling } from '../net/socket.ts';
import { callable } from '../support.ts';
import { Agent } from './agent.ts';
import { ClientRequest } from './client.ts';
import { IncomingMessage } from './incoming.ts';
import { OutgoingMessage, validateHeaderName, validateHeaderValue } from './outgoing.ts';
import { Server, ServerResponse } from './server.ts';

labelling.create = () => new HttpLabeller();

export default {
  Agent: callable(Agent, 'http.Agent'),
  ClientRequest: callable(ClientRequest, 'http.ClientRequest'),
  IncomingMessage: callable(IncomingMessage, 'http.IncomingMessage'),
  OutgoingMessage: callable(OutgoingMessage, 'http.OutgoingMessage'),
  Server: callable(Server, 'http.Server'),
  ServerResponse: callable(ServerResponse, 'http.ServerResponse'),
  globalAgent: new Agent({ keepAlive: true, timeout: 5000 }),
  createServer: (...args: unknown[]) => new Server(...args),
  request: (...args: unknown[]) => new ClientRequest(...args),
  get: (...args: unknown[]) => new ClientRequest(...args).end(),
  validateHeaderName,
  validateHeaderValue,
};
