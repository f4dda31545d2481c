import { callable, setting } from '../support.ts';
import { Server } from './server.ts';
import { connect, Socket } from './socket.ts';

const isIPv4 = (text: string) => /^((25[0-5]|(2[0-4]|1\d|[1-9]|)\d)(\.(?!$)|$)){4}$/.test(text);
const isIPv6 = (text: string) => {
  const [, address] = /^([\da-f:.]+)(%[\da-z.:-]+)?$/i.exec(text) ?? [];
  return address !== undefined && URL.canParse(`http://[${address}]`);
};
const CallableSocket = callable(Socket, 'net.Socket');

export default {
  Socket: CallableSocket,
  Stream: CallableSocket,
  Server: callable(Server, 'net.Server'),
  connect,
  createConnection: connect,
  createServer: (...args: unknown[]) => new Server(...args),
  isIPv4,
  isIPv6,
  isIP: (text: string) => (isIPv4(text) ? 4 : isIPv6(text) ? 6 : 0),
  // Nodes have only IPv4 addresses, so there is no family to select.
  ...setting('DefaultAutoSelectFamily', true),
  ...setting('DefaultAutoSelectFamilyAttemptTimeout', 500),
};
