// TLS is plain text. There is no handshake, and certificates are neither read nor verified.
import { popCallback, system } from '../support.ts';
import { Server as TcpServer } from './server.ts';
import { connect as connectTcp, parseAddress, Socket } from './socket.ts';

/** Gives a socket the members of a TLS socket that has verified its peer. */
export function secured(socket: Socket): Socket {
  Object.assign(socket, { encrypted: true, authorized: true, alpnProtocol: false, getProtocol: () => 'TLSv1.3' });
  const names = 'getPeerCertificate getPeerX509Certificate getCertificate getCipher getSession exportKeyingMaterial';
  return system.complete(socket, 'tls.TLSSocket', { names }, 'node:tls');
}

export function connect(...args: unknown[]): Socket {
  const [options, callback] = parseAddress(args);
  // An existing socket cannot be upgraded to TLS here. In Node, the TLS socket is a separate object from the underlying
  // socket, with its own listeners and buffer.
  system.refuseOptions('tls.connect', options);
  const socket = secured(connectTcp(options));
  if (callback) socket.once('secureConnect', callback);
  return socket.once('connect', () => process.nextTick(() => socket.emit('secureConnect')));
}

class Server extends TcpServer {
  constructor(...args: unknown[]) {
    const listener = popCallback(args);
    super(...args);
    system.refuseOptions('tls.createServer', args[0]);
    this.on('connection', (socket) => this.emit('secureConnection', secured(socket)));
    if (listener) this.on('secureConnection', listener);
  }
}

class TLSSocket {
  constructor() {
    // biome-ignore lint/correctness/noConstructorReturn: got creates a socket only to read a member while it loads
    return system.missing('new tls.TLSSocket', 'node:tls') as TLSSocket;
  }

  static [Symbol.hasInstance](value: unknown): boolean {
    return value instanceof Socket && 'encrypted' in value;
  }
}

export default {
  connect,
  Server,
  TLSSocket,
  createServer: (...args: unknown[]) => new Server(...args),
  createSecureContext: () => ({ context: {} }),
};
