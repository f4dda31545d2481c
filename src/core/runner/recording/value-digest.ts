import { RollingHash } from '../../sim/hash.ts';
import type { Listener } from '../../sim/listening/listener.ts';
import type { Observations } from '../../sim/listening/observation.ts';
import type { NodeId } from '../../sim/message.ts';
import { presentable } from '../../sim/plain-data.ts';
import type { HistoryEvent } from '../../workloads/history.ts';

/**
 * Hashes the values that the trace hash leaves out: the client history, and which unsynced writes each crash kept.
 * Artifacts store the digest, so it covers a fixed list of fields.
 */
export class ValueDigest implements Listener {
  private readonly crashes = new RollingHash();

  onCrash(node: NodeId, { lostWrites, undone = [] }: Observations['crash']): void {
    this.crashes.foldValue([node, lostWrites, undone.map(({ op, path, at, length }) => [op, path, at, length])]);
  }

  of(history: readonly HistoryEvent[]): string {
    const hash = this.crashes.copy();
    for (const { process, type, f, key, value } of history) hash.foldValue([process, type, f, key, presentable(value)]);
    return hash.toString();
  }
}
