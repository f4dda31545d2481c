import { fail } from '../errno.ts';
import type { Endpoint } from './endpoint.ts';
import { type Address, ANY_IP, overlap } from './names.ts';

const [FIRST_EPHEMERAL_PORT, LAST_PORT] = [49_152, 65_535];

/** An address that a socket occupies. */
export interface Binding<Receiver> extends Address {
  readonly owner: Endpoint;
  /** Sockets can share an address if all of them set this flag. */
  readonly isShared: boolean;
  /** TCP sockets that all have SO_REUSEADDR can share an address until one of them listens. */
  readonly reusesAddress: boolean;
  /** Null while a TCP socket is bound but does not listen. */
  receiver: Receiver | null;
  /** The argument of listen(2). If it is absent, any number of connections may wait to be accepted. */
  backlog?: number;
}

/** The bound addresses of one node, for either TCP or UDP. The rules are those of bind(2) and ip(7). */
export class Ports<Receiver> {
  readonly #byPort = new Map<number, Binding<Receiver>[]>();

  has(port: number): boolean {
    return this.#byPort.has(port);
  }

  /** Fails if another socket keeps this one from binding to its address, or from listening there. */
  requireFree(binding: Binding<Receiver>): void {
    for (const other of this.#byPort.get(binding.port) ?? []) {
      const isOnlyReserved = other.reusesAddress && binding.reusesAddress && other.receiver === null;
      if (other === binding || isOnlyReserved || (other.isShared && binding.isShared)) continue;
      if (overlap(other.ip, binding.ip)) fail('EADDRINUSE');
    }
  }

  add(binding: Binding<Receiver>): Binding<Receiver> {
    this.requireFree(binding);
    this.#byPort.set(binding.port, [...(this.#byPort.get(binding.port) ?? []), binding]);
    return binding;
  }

  remove(binding: Binding<Receiver>): void {
    const others = this.#byPort.get(binding.port)?.filter((other) => other !== binding) ?? [];
    if (others.length === 0) this.#byPort.delete(binding.port);
    else this.#byPort.set(binding.port, others);
  }

  /**
   * Returns the socket that receives what is sent to an address. An exact address takes precedence over the wildcard.
   *
   * @param sourcePort chooses among sockets that share the address
   */
  find({ ip, port }: Address, sourcePort = 0): Binding<Receiver> | undefined {
    const receiving = this.#byPort.get(port)?.filter(({ receiver }) => receiver !== null) ?? [];
    const exact = receiving.filter((binding) => binding.ip === ip);
    const found = exact.length > 0 ? exact : receiving.filter((binding) => binding.ip === ANY_IP);
    return found.length === 0 ? undefined : found[sourcePort % found.length];
  }
}

/** Hands out the ports of outgoing connections and of sockets that are bound to port 0. */
export class EphemeralPorts {
  #last = FIRST_EPHEMERAL_PORT - 1;

  next(bound: Pick<Ports<unknown>, 'has'>): number {
    for (let tries = FIRST_EPHEMERAL_PORT; tries <= LAST_PORT; tries += 1) {
      this.#last = this.#last === LAST_PORT ? FIRST_EPHEMERAL_PORT : this.#last + 1;
      if (!bound.has(this.#last)) return this.#last;
    }
    return fail('EADDRINUSE');
  }
}
