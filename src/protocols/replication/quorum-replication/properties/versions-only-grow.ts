import type { PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import { eachOf } from '../../../../core/sim/each-of.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import { compareVersions, type Entry, formatVersion } from '../versions.ts';

/** Compares each entry that a replica writes with the entry that it replaces. */
class VersionsOnlyGrow implements Listener {
  private readonly context: PropertyContext;
  /** The last entry written since the replica started, keyed by replica and key. */
  private readonly written: Map<string, Entry>[];

  constructor(context: PropertyContext) {
    this.context = context;
    this.written = eachOf(context.world.servers, () => new Map());
  }

  /** A crash loses the entries that were not durable, so older versions may be written again. */
  onCrash(node: NodeId): void {
    this.written[node]?.clear();
  }

  onMap(node: NodeId, name: string, key: string | number, value: unknown): void {
    if (name !== 'registers') return;
    const { world } = this.context;
    const written = this.written[node]!;
    const held = written.get(String(key)) ?? world.diskOf(node).map<Entry>('registers').durable(String(key));
    const entry = value as Entry | undefined;
    if (entry !== undefined) written.set(String(key), entry);
    if (compareVersions(entry, held) >= 0) return;
    const now = world.now();
    this.context.violate(
      [node],
      `${world.nameOf(node)} replaced ${formatVersion(held)} of ${key} with the older ${formatVersion(entry)}.`,
      now,
      () => [{ node, atUs: now }],
    );
  }
}

export const versionsOnlyGrow: PropertyDefinition = {
  name: 'versions-only-grow',
  about: 'A replica never replaces a version with an older one, even across restarts.',
  source: 'Attiya, Bar-Noy & Dolev, "Sharing Memory Robustly in Message-Passing Systems", 1995',
  create: (context) => new VersionsOnlyGrow(context),
};
