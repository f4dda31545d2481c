import type { Message, Microseconds, NodeId } from '../../core/sim/message.ts';
import type { Host } from '../../core/sim/node.ts';
import type { OperatingSystem, SystemTimer } from '../../core/sim/process/operating-system.ts';
import { Storage, type StorageOptions } from './fs/storage.ts';
import { LingeringConnections } from './net/lingering.ts';
import { isSegment, NetStack } from './net/stack.ts';

/**
 * The dates on which runs start, in microseconds since 1970. A scenario that has a Go or native program starts on
 * 2026-01-01, and any other on 2025-01-01. Programs can read the date, so it is part of a run.
 */
export const EPOCH_US = { compiled: 1_767_225_600_000_000, scripts: 1_735_689_600_000_000 } as const;

/** The kernel timers of the network stack. */
const STACK_TIMERS: readonly string[] = ['Socket', 'Retransmit'];

/**
 * What all programs on a node share: the network stack, the storage and the date. A machine outlives its processes and
 * keeps running while they are paused. Only a crash ends it.
 */
export class GuestMachine implements OperatingSystem {
  readonly epochUs: number;
  readonly #lingering = new LingeringConnections();
  #storage: Storage | null = null;
  #host!: Host;
  #net!: NetStack;

  private constructor(epochUs: number) {
    this.epochUs = epochUs;
  }

  /** Returns the machine on which a new process runs, and boots one if the node has just started or crashed. */
  static of(host: Host, epochUs: number): GuestMachine {
    const machine = host.operatingSystem!(() => new GuestMachine(epochUs));
    if (machine.#host !== host) machine.#admit(host);
    return machine;
  }

  /** The sockets of the previous process are closed. The kernel delivers what they had left to send. */
  #admit(host: Host): void {
    this.#host = host;
    this.#net = new NetStack({
      lingering: this.#lingering,
      now: () => host.now(),
      departureTime: (to) => (host.departureTime === undefined ? host.now() : host.departureTime(to as NodeId)),
      id: host.id,
      names: host.nodes.map((node) => host.nodeName!(node)),
      setTimer: (name, delayUs, id) => host.setTimer(name, delayUs, id),
      cancelTimer: (name, id) => host.cancelTimer(name, id),
    });
  }

  get net(): NetStack {
    return this.#net;
  }

  /** Returns the node's wall-clock time in microseconds since 1970. */
  dateUs(): Microseconds {
    return this.epochUs + this.#host.wallClock();
  }

  /**
   * Gives the running process the node's files. The options apply only to the first call of a run.
   *
   * @param random the random stream of the process
   */
  mount(options: Omit<StorageOptions, 'epochUs'>, random: () => number): Storage {
    this.#storage = this.#host.fileStore!((device) => new Storage(device, { ...options, epochUs: this.epochUs }));
    this.#storage.user = { random, dateUs: () => this.dateUs() };
    return this.#storage;
  }

  get storage(): Storage {
    if (this.#storage === null) throw new Error('the storage of this machine has not been mounted');
    return this.#storage;
  }

  get keepsWrites(): boolean {
    return this.#storage?.isUsed === true;
  }

  handlesWhilePaused(input: Message | string): boolean {
    return typeof input === 'string' ? STACK_TIMERS.includes(input) : isSegment(input);
  }

  isConnectedTo(peer: number): boolean {
    return this.#net.isConnectedTo(peer);
  }

  rescaleQueue(peer: number, factor: number): readonly SystemTimer[] {
    return this.#net.rescaleQueue(peer, factor);
  }

  get hasMissedInput(): boolean {
    return this.#net.hasMissedInput;
  }
}

/** Gives every process of a run its own ID, as on one machine. */
export function processIdOf({ id, incarnation = 1 }: Pick<Host, 'id' | 'incarnation'>): number {
  return 1000 * incarnation + id;
}
