/** Async programs in a scenario with servers: as a role of their own, or as the driver beside a server. */

import { NodeDisk } from '../../core/sim/disk/node-disk.ts';
import type { Message, NodeId } from '../../core/sim/message.ts';
import type { Host } from '../../core/sim/node.ts';
import type { Status } from '../../core/sim/world.ts';
import { EPOCH_US, type GuestMachine } from '../os/machine.ts';
import { PROCESS_OPTION, type ProcessOptions } from '../shared/process-options.ts';
import type { ServerOptions } from './options.ts';

/** The events that a server's node passes on to its driver. Network segments reach the driver through the machine. */
export interface Driver {
  onStart(): void;
  onAnyMessage(from: NodeId, message: Message): void;
  onTimerTimeout(id?: unknown): void;
  onStop(): void;
  status(): Status;
}

/** @param beside the machine of the server, if the program is its driver */
export type AsyncClass = new (host: Host, beside?: GuestMachine) => Driver;

/** Makes an async program read `protocol.options` and `protocol.env`, instead of all fields of `protocol`. */
export function withOwnOptions(base: AsyncClass): AsyncClass {
  return class extends base {
    constructor(host: Host, beside?: GuestMachine) {
      super(host, beside);
      const { options, env, fileSystem } = host.options as ServerOptions;
      const process: ProcessOptions = { env, fileSystem, epochUs: EPOCH_US.compiled };
      Object.assign(this, { options: { ...options, [PROCESS_OPTION]: process } });
    }
  };
}

/**
 * Creates a driver. It shares the network stack and the date of its server, but has a disk of its own, so that it cannot
 * affect what a crash does to the server's files. That disk is discarded when the process ends.
 */
export function createDriver(Program: AsyncClass, host: Host, machine: GuestMachine): Driver {
  let system: unknown = null;
  const disk = new NodeDisk(true);
  const own: Record<PropertyKey, unknown> = {
    disk,
    // The end of a driver's main function says nothing about its server.
    finishesMain: () => {},
    fileStore: (create: Parameters<NodeDisk['mount']>[0]) =>
      disk.mount(create, { now: () => host.now(), isEnding: () => false }),
    operatingSystem: (create: () => unknown) => (system ??= create()),
  };
  const driverHost = new Proxy(host, {
    get(target, key) {
      if (!(key in own)) {
        const value: unknown = Reflect.get(target, key);
        own[key] = typeof value === 'function' ? value.bind(target) : value;
      }
      return own[key];
    },
  });
  return new Program(driverHost, machine);
}
