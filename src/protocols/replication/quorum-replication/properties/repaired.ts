import type { LivenessMonitor, Window, WindowOutcome } from '../../../../core/checkers/liveness/monitor.ts';
import type { LivenessProperty } from '../../../../core/checkers/liveness/property.ts';
import type { Message, Microseconds, NodeId } from '../../../../core/sim/message.ts';
import type { World } from '../../../../core/sim/world.ts';
import { AcknowledgedWrites } from '../acknowledged-writes.ts';
import type { Query } from '../messages.ts';
import { compareVersions, type Entry, formatVersion, type Version } from '../versions.ts';

/**
 * The versions that were acknowledged before a liveness window began, and the replicas that lacked those versions when
 * they were queried during a read.
 */
interface Repairs {
  readonly written: ReadonlyMap<string, Version>;
  readonly behind: Map<string, { readonly replica: NodeId; readonly key: string; readonly version: Version }>;
  /**
   * The queries that were sent since the liveness window began. A query that was sent earlier may arrive after its read
   * operation has finished.
   */
  readonly asking: Set<Message>;
  /**
   * Replicas that are queried after this time are not checked, because their read repair may still be in flight when
   * the liveness window ends.
   */
  readonly closesUs: Microseconds;
  doneUs: Microseconds | null;
}

class Repaired extends AcknowledgedWrites implements LivenessMonitor {
  private readonly disks: World;
  private readonly open = new Map<number, Repairs>();

  constructor(world: World) {
    super(world);
    this.disks = world;
  }

  begin({ id, fromUs, toUs }: Window): void {
    const written = new Map([...this.versions].map(([key, { newest }]) => [key, newest!]));
    this.open.set(id, { written, behind: new Map(), asking: new Set(), closesUs: (fromUs + toUs) / 2, doneUs: null });
  }

  onSend(_from: NodeId, _to: NodeId, message: Message, type = message.type): void {
    if (type === 'Query') for (const { asking } of this.open.values()) asking.add(message);
  }

  onDeliver(_from: NodeId, replica: NodeId, message: Message, type = message.type): void {
    if (type !== 'Query' || (message as Query).write !== null) return;
    const { key } = message as Query;
    for (const { written, behind, asking, closesUs } of this.open.values()) {
      if (!asking.has(message)) continue;
      const version = written.get(key);
      if (version === undefined || this.disks.now() > closesUs || this.holds(replica, key, version)) continue;
      behind.set(`${replica} ${key}`, { replica, key, version });
    }
  }

  private holds(replica: NodeId, key: string, version: Version): boolean {
    return compareVersions(this.disks.diskOf(replica).map<Entry>('registers').get(key), version) >= 0;
  }

  onMap(node: NodeId, name: string, key: string | number): void {
    if (name !== 'registers') return;
    for (const repairs of this.open.values()) {
      const gap = repairs.behind.get(`${node} ${key}`);
      if (gap === undefined || !this.holds(node, gap.key, gap.version)) continue;
      repairs.behind.delete(`${node} ${key}`);
      repairs.doneUs = this.disks.now();
    }
  }

  end({ id, fromUs }: Window): WindowOutcome {
    const { behind, doneUs } = this.open.get(id)!;
    this.open.delete(id);
    const [first] = behind.values();
    if (first === undefined) return doneUs === null ? { kind: 'idle' } : { kind: 'met', tookUs: doneUs - fromUs };
    const { replica, key, version } = first;
    return {
      kind: 'late',
      nodes: [replica],
      message: `A read found a stale copy of ${key} on ${this.disks.nameOf(replica)}, but that replica was not repaired and still lacks ${formatVersion(version)}.`,
    };
  }
}

export const repaired: LivenessProperty = {
  name: 'repaired',
  about:
    'every stale replica found by a read has received the writes that were acknowledged before the liveness window began',
  source: 'DeCandia et al., "Dynamo: Amazon\'s Highly Available Key-value Store", 2007: read repair',
  whyIdle: 'no read found a stale replica',
  awaitsNoMessage: true,
  create: ({ world }) => new Repaired(world),
};
