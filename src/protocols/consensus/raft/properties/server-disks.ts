import type { Cell, Log } from '../../../../core/sim/disk/disk-types.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import type { World } from '../../../../core/sim/world.ts';
import type { Entry } from '../messages.ts';

/** The persistent state of a server. */
export interface ServerDisk {
  readonly currentTerm: Cell<number>;
  readonly votedFor: Cell<NodeId | null>;
  readonly log: Log<Entry>;
}

/**
 * Caches handles to each server's persistent state. Properties read that state after every message, so lookups by name
 * would be slow.
 */
export class ServerDisks {
  private readonly world: World;
  private readonly disks: ServerDisk[] = [];

  constructor(world: World) {
    this.world = world;
  }

  of(server: NodeId): ServerDisk {
    return this.disks[server] ?? this.open(server);
  }

  private open(server: NodeId): ServerDisk {
    const disk = this.world.diskOf(server);
    const opened = {
      currentTerm: disk.cell('currentTerm', 0),
      votedFor: disk.cell<NodeId | null>('votedFor', null),
      log: disk.log<Entry>('log'),
    };
    this.disks[server] = opened;
    return opened;
  }
}
