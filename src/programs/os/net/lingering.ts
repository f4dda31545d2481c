import type { Microseconds } from '../../../core/sim/message.ts';
import { type Address, overlap } from './names.ts';

/** TCP_TIMEWAIT_LEN, and also the default of tcp_fin_timeout, which ends FIN_WAIT2 for a closed socket. */
export const LINGER_US = 60_000_000;

/** SO_REUSEADDR and SO_REUSEPORT. */
export interface Reuse {
  readonly reusesAddress: boolean;
  readonly reusesPort: boolean;
}

/** The local address that a connection occupies until a time, even if its socket and its listener have been closed. */
export interface Occupation extends Address, Reuse {
  readonly untilUs: Microseconds;
}

/** Whether a connection makes `bind` fail. Both sockets need the same option to share an address; see socket(7). */
export function prevents(old: Occupation, wanted: Address & Reuse, nowUs: Microseconds): boolean {
  const isShared = (old.reusesAddress && wanted.reusesAddress) || (old.reusesPort && wanted.reusesPort);
  return old.port === wanted.port && overlap(old.ip, wanted.ip) && nowUs < old.untilUs && !isShared;
}

/**
 * The addresses of a machine's connections in FIN_WAIT and TIME_WAIT. They outlive their process, and need no timers.
 * All connections with the same address and options share one entry.
 */
export class LingeringConnections {
  readonly #entries = new Map<string, Occupation>();

  add(added: Occupation, nowUs: Microseconds): void {
    const key = `${added.ip} ${added.port} ${added.reusesAddress} ${added.reusesPort}`;
    if (added.untilUs <= (this.#entries.get(key)?.untilUs ?? nowUs)) return;
    this.#entries.delete(key);
    this.#entries.set(key, added);
    // The entries are in the order of their latest use, so each is dropped about a minute after that.
    for (const [oldest, { untilUs }] of this.#entries) {
      if (untilUs > nowUs) break;
      this.#entries.delete(oldest);
    }
  }

  prevent(wanted: Address & Reuse, nowUs: Microseconds): boolean {
    for (const old of this.#entries.values()) if (prevents(old, wanted, nowUs)) return true;
    return false;
  }
}
