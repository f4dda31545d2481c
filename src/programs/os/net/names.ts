// Every node has one host name and one IPv4 address. The node with ID 0 is 10.0.0.1.

export const LOOPBACK_ADDRESS = '127.0.0.1';

/** The wildcard address and 127.0.0.1, as 32-bit numbers. */
export const [ANY_IP, LOOPBACK_IP] = [0, 0x7f_00_00_01];

export interface Address<Port = number> {
  readonly ip: number;
  readonly port: Port;
}

const FIRST_ADDRESS = 0x0a_00_00_01;
const LOOPBACK = /^(localhost|127(\.\d+){3}|0\.0\.0\.0|::1?|\[::1?\]|::ffff:127\.0\.0\.1)$/;

/** Returns a node's IPv4 address as a 32-bit number. */
export function ipOf(node: number): number {
  return FIRST_ADDRESS + node;
}

/** Returns a node's IPv4 address in dotted notation. */
export function addressOf(node: number): string {
  return dotted(ipOf(node));
}

export function dotted(ip: number): string {
  return [24, 16, 8, 0].map((shift) => (ip >>> shift) & 0xff).join('.');
}

export function isLoopbackIp(ip: number): boolean {
  return ip >>> 24 === 127;
}

/** Whether a name or an address always refers to the node that uses it. */
export function isLoopback(host: string): boolean {
  return LOOPBACK.test(host);
}

/**
 * Returns the ID of the node that has this name or address, or null. The name of a role stands for its first node. As in
 * DNS, names ignore case and a final dot.
 */
export function resolveHost(host: string, self: number, names: readonly string[]): number | null {
  const exact = names.indexOf(host);
  if (exact >= 0) return exact;
  const wanted = host.toLowerCase().replace(/\.$/, '');
  if (isLoopback(wanted)) return self;
  const address = wanted.replace(/^::ffff:/, '');
  const id = names.findIndex((name, node) => name.toLowerCase() === wanted || addressOf(node) === address);
  const first = names.findIndex((name) => name === `${wanted}1` || name === `${wanted}-1`);
  return id >= 0 ? id : first >= 0 ? first : null;
}

/** Like `resolveHost`, but returns the address, which tells a node's loopback addresses from its own. */
export function resolveIp(host: string, self: number, names: readonly string[]): number | null {
  const node = resolveHost(host, self, names);
  if (node === null) return null;
  if (names[node] === host || !isLoopback(host.toLowerCase().replace(/\.$/, ''))) return ipOf(node);
  return host.startsWith('127.')
    ? host.split('.').reduce((ip, part) => 256 * ip + (Number(part) & 0xff), 0)
    : LOOPBACK_IP;
}

/** Returns the contents of /etc/hosts. */
export function hostsFile(names: readonly string[]): string {
  return [`${LOOPBACK_ADDRESS} localhost`, ...names.map((name, node) => `${addressOf(node)} ${name}`), ''].join('\n');
}

/** Whether two local addresses are equal, or one of them is the wildcard. */
export function overlap(ip: number, other: number): boolean {
  return ip === other || ip === ANY_IP || other === ANY_IP;
}
