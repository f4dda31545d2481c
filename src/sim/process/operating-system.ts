import type { Message, Microseconds, NodeId } from '../message.js';
import type { Simulation } from '../simulation.js';
import type { Machine } from './machine.js';

/** How a process ended. Only a crash also ends the node's operating system. */
export type ProcessEnd = 'crash' | 'killed' | 'stopped' | 'exited';

/** The state of a node that outlives its processes, such as TCP connections and the page cache. A crash discards it. */
export interface OperatingSystem {
  /** If true, unsynced disk writes stay pending when a process ends, so that only a crash loses them. */
  readonly keepsWrites: boolean;
  /**
   * Called after a process has been killed, has been stopped or has exited.
   *
   * @param keptWrites false if the disk has discarded the unsynced writes
   */
  onProcessEnd?(keptWrites: boolean): void;
  /**
   * Whether `onMessage` handles this message while no process is running. Any other message is dropped, and its sender
   * receives a connection reset.
   */
  accepts?(message: Message): boolean;
  onMessage?(from: NodeId, message: Message): void;
  /** Called if a timer of the operating system expires while no process is running. */
  onTimeout?(name: string, id: number): void;
}

/**
 * The kernel's services for an operating system. Unlike a process's host, it works between processes. It has no effect
 * after a crash.
 */
export class SystemHost {
  isRunning = true;
  private readonly machine: Machine;
  private readonly simulation: Simulation;

  constructor(machine: Machine, simulation: Simulation) {
    this.machine = machine;
    this.simulation = simulation;
  }

  /** The node's monotonic time. */
  now(): Microseconds {
    return this.machine.clock.localAt(this.simulation.now());
  }

  /** Draws from the same stream as the node's processes. */
  random(): number {
    return this.machine.random();
  }

  /** Sends a message without waiting for the disk. */
  send(to: NodeId, message: Message): void {
    const { machine } = this;
    if (!this.isRunning || machine.doomed) return;
    // A misconfigured process has its own addresses for its peers.
    if (machine.host?.isOpen) machine.host.sendUnforced(to, message);
    else this.simulation.transport.leave(machine.id, to, message);
  }

  /** Sets a timer that outlives the process. If a process is running when it expires, that process handles it. */
  setTimer(name: string, delayUs: Microseconds, id: number): void {
    if (this.isRunning) this.simulation.timers.set(this.machine, name, delayUs, id).outlivesProcess = true;
  }

  cancelTimer(name: string, id: number): void {
    if (this.isRunning) this.simulation.timers.cancel(this.machine, name, id);
  }
}
