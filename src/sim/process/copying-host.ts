import { type CopyWatcher, copyOf } from '../copy.js';
import type { Core } from '../core.js';
import { CopyingDisk } from '../disk/copying-disk.js';
import type { Observation } from '../listening/observation.js';
import type { Message, NodeId } from '../message.js';
import type { Simulation } from '../simulation.js';
import { LocalHost } from './local-host.js';
import type { Machine } from './machine.js';

/**
 * The host of a user's node. It copies every value that enters or leaves the node, so that the node shares no object
 * with other nodes or the kernel.
 */
export class CopyingHost extends LocalHost implements CopyWatcher {
  private readonly copies: boolean;

  constructor(machine: Machine, simulation: Simulation, core: Core, identity?: NodeId) {
    super(machine, simulation, core, identity);
    this.copies = machine.copies;
    if (!this.copies) return;
    Object.assign(this, {
      nodes: this.isolated(this.nodes),
      initialMembers: this.isolated(this.initialMembers),
      disk: new CopyingDisk(machine.disk, this),
      options: ownOptions(this.options as object),
    });
  }

  override isolated<T>(value: T): T {
    return this.copies ? copyOf(value, this) : value;
  }

  cannotCopy(what: string): void {
    this.warn(`${what} cannot be copied, so nodes and disks will refer to the same object. Send and store only data`);
  }

  override send(to: NodeId, message: Message): void {
    super.send(to, this.isolated(message));
  }

  override sendUnforced(to: NodeId, message: Message): void {
    super.sendUnforced(to, this.isolated(message));
  }

  override observe(observation: Observation): void {
    super.observe(this.isolated(observation));
  }

  override observeWhenDurable(observation: Observation): void {
    super.observeWhenDurable(this.isolated(observation));
  }
}

/**
 * Copies the options, including any arrays. Other object values are shared, because they are distributions and models,
 * which have no state.
 */
function ownOptions(options: object): object {
  return Object.fromEntries(
    Object.entries(options).map(([name, value]) => [name, Array.isArray(value) ? [...value] : value]),
  );
}
