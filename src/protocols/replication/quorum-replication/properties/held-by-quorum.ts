import type { PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import type { Reply } from '../../../../core/models/client.ts';
import type { Json } from '../../../../core/models/model.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Observations } from '../../../../core/sim/listening/observation.ts';
import type { Message, NodeId } from '../../../../core/sim/message.ts';
import { AcknowledgedWrites, versionOf, versionWith } from '../acknowledged-writes.ts';
import { hintName } from '../on-disk.ts';
import type { QuorumOptions } from '../options.ts';
import { preferenceList } from '../preference-list.ts';
import type { Hint } from '../replica.ts';
import { compareVersions, type Entry, type Version } from '../versions.ts';

/**
 * Whenever a reply is sent, checks it against the replicas' disks. At the end of the run, checks the newest write to
 * each key again.
 */
class HeldByQuorum implements Listener {
  private readonly context: PropertyContext;
  private readonly options: QuorumOptions;
  private readonly acknowledged: AcknowledgedWrites;
  /** The pending operation of each session. */
  private readonly open = new Map<number, Observations['invoke']>();

  constructor(context: PropertyContext) {
    this.context = context;
    this.options = context.options as QuorumOptions;
    this.acknowledged = context.shared('acknowledged writes', (world) => new AcknowledgedWrites(world));
  }

  onInvoke(_client: NodeId, operation: Observations['invoke']): void {
    this.open.set(operation.process, operation);
  }

  onSend(from: NodeId, _to: NodeId, message: Message, type = message.type): void {
    if (type !== 'Reply') return;
    const { session, sequence, result } = message as Reply;
    const operation = this.open.get(session);
    // The last operation of a session stays pending when its client gives up, so late replies are checked too.
    if (operation?.sequence !== sequence || result.outcome !== 'ok') return;
    const { f, key } = operation;
    const { world } = this.context;
    if (f !== 'read') {
      this.checkQuorum(from, key, versionOf(world, session, sequence), `a write to ${key}`);
    } else if (this.options.writeBack && !this.options.sloppy && result.value !== null) {
      // Reads are not checked with sloppy quorums, because a reader may count several fallback nodes for one replica.
      const version = versionWith(world, key, result.value as Json);
      if (version !== null) this.checkQuorum(from, key, version, `a read of ${key}`);
    }
  }

  private checkQuorum(from: NodeId, key: string, version: Version | null, what: string): void {
    const holders = version === null ? [] : this.holders(key, version);
    const { replicas, needed } = this.quorum(key);
    if (holders.length >= needed) return;
    const { world } = this.context;
    const now = world.now();
    this.context.violate(
      [from, ...replicas.filter((replica) => replica !== from && !holders.includes(replica))],
      `${world.nameOf(from)} completed ${what}, but the value is durable on ${this.formatHolders(holders)} (${needed} replicas required).`,
      now,
      () => [{ node: from, atUs: now }],
    );
  }

  private formatHolders(holders: readonly NodeId[]): string {
    const names = holders.map((node) => this.context.world.nameOf(node)).join(', ');
    return holders.length === 0 ? 'no replica' : `only ${names}`;
  }

  private quorum(key: string) {
    const replicas = preferenceList(key, this.context.world.servers).slice(0, this.options.replicas);
    return { replicas, needed: Math.min(this.options.write, replicas.length) };
  }

  /**
   * Returns the replicas that durably hold this version or a newer one, either directly or as a hint on a fallback
   * node.
   */
  private holders(key: string, version: Version): readonly NodeId[] {
    const { world } = this.context;
    const { replicas } = this.quorum(key);
    const isHeld = (entry: Entry | undefined) => compareVersions(entry, version) >= 0;
    const fallbacks = this.options.sloppy ? world.servers : [];
    return replicas.filter((replica) => {
      if (isHeld(world.diskOf(replica).map<Entry>('registers').durable(key))) return true;
      const name = hintName(key, replica);
      return fallbacks.some((node) => isHeld(world.diskOf(node).map<Hint>('hints').durable(name)?.entry));
    });
  }

  /** A fallback node may delete a hint only after the intended replica has persisted the write. */
  onMap(node: NodeId, name: string, hint: string | number, value: unknown): void {
    if (name !== 'hints' || value !== undefined) return;
    const { world } = this.context;
    const kept = world.diskOf(node).map<Hint>('hints').durable(String(hint));
    if (kept === undefined) return;
    const { key, replica, entry } = kept;
    if (compareVersions(world.diskOf(replica).map<Entry>('registers').durable(key), entry) >= 0) return;
    const now = world.now();
    this.context.violate(
      [node, replica],
      `${world.nameOf(node)} deleted its hint for version ${entry.number} of ${key} before ${world.nameOf(replica)} had persisted it.`,
      now,
      () => [{ node, atUs: now }],
    );
  }

  onEnd(): void {
    const { world } = this.context;
    for (const [key, { newest }] of this.acknowledged.versions) {
      const holders = this.holders(key, newest!);
      const { replicas, needed } = this.quorum(key);
      if (holders.length >= needed) continue;
      this.context.violate(
        replicas.filter((replica) => !holders.includes(replica)),
        `version ${newest!.number} of ${key} was acknowledged, but only ${holders.length} of the required ${needed} replicas hold it at the end of the run.`,
        world.now(),
      );
    }
  }
}

export const heldByQuorum: PropertyDefinition = {
  name: 'held-by-quorum',
  about:
    'Every value that is acknowledged or read is durable on a write quorum until a newer value replaces it. With sloppy quorums, this guarantee covers only acknowledged writes.',
  source: 'Gifford, "Weighted Voting for Replicated Data", 1979; Attiya, Bar-Noy & Dolev 1995',
  create: (context) => new HeldByQuorum(context),
};
