import type { Cell, Log } from '../../../core/sim/disk/disk-types.ts';
import type { Host } from '../../../core/sim/node.ts';
import type { Entry, Ping } from './messages.ts';
import type { PrimaryBackupOptions } from './options.ts';
import { reportedPriority } from './priority.ts';

/**
 * Implements `heartbeatsWaitForDisk: false`, as in Patroni, which renews the leader lock from a process that does not
 * wait for PostgreSQL's syncs. While a slow disk holds back a replica's pings, the replica also sends keep-alives, which
 * do not wait. A primary with a hung disk therefore stays the primary.
 *
 * A keep-alive is safe, because it is the ping of a replica that has stored nothing yet. No view has the number 0, so
 * the view service takes it for neither an acknowledgement nor a candidate's position, and grants no lease for it.
 */
export class KeepAlives {
  private readonly host: Host;
  private readonly viewNumber: Cell<number>;
  private readonly log: Log<Entry>;
  /** What the replica had written when it sent its previous regular ping. */
  private written = { view: 0, length: 0 };

  constructor(host: Host, viewNumber: Cell<number>, log: Log<Entry>) {
    this.host = host;
    this.viewNumber = viewNumber;
    this.log = log;
  }

  /** Called with each regular ping. Sends a keep-alive if the previous ping is still waiting for the disk. */
  sendIfHeldBack(): void {
    const { host, viewNumber, log, written } = this;
    this.written = { view: viewNumber.value, length: log.length };
    if (viewNumber.durable >= written.view && log.durableLength >= Math.min(written.length, log.length)) return;
    const ping: Ping = {
      type: 'Ping',
      view: 0,
      position: { view: 0, length: 0 },
      acknowledges: false,
      synced: [],
      sentUs: host.now(),
      ...reportedPriority(host.options as PrimaryBackupOptions),
    };
    for (const service of host.nodesOf('view-service')) host.sendUnforced(service, ping);
  }
}
