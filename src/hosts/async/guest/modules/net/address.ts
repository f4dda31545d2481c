import { addressOf, isLoopback, LOOPBACK_ADDRESS } from '../../../../../os/net/names.js';
import { system } from '../support.js';

export const ANY_ADDRESS = '0.0.0.0';

/** Returns the address that a host name stands for when a socket is bound to it, or null. */
export function boundAddress(host: string | undefined): string | null {
  if (!host || host === ANY_ADDRESS || host === '::') return ANY_ADDRESS;
  const node = system.net.resolve(host);
  return isLoopback(host) ? LOOPBACK_ADDRESS : node === null ? null : addressOf(node);
}
