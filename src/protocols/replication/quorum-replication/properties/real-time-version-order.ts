import type { PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import { canonicalText } from '../../../../core/models/json.ts';
import type { Json } from '../../../../core/models/model.ts';
import type { LateResponse, Listener } from '../../../../core/sim/listening/listener.ts';
import type { Observations } from '../../../../core/sim/listening/observation.ts';
import type { Message, NodeId } from '../../../../core/sim/message.ts';
import { AcknowledgedWrites, versionOf } from '../acknowledged-writes.ts';
import type { Store } from '../messages.ts';
import { compareVersions, type Entry, formatVersion, type Version } from '../versions.ts';

/** A client operation, and the newest version that had been acknowledged when it was invoked. */
interface Invocation {
  readonly sequence: number;
  readonly f: string;
  readonly key: string;
  readonly known: Version | null;
}

/** The maximum number of values whose versions are remembered. The oldest values are evicted first. */
const REMEMBERED = 1000;

/** Compares the version of each write and read with the writes that completed before the operation was invoked. */
class RealTimeVersionOrder implements Listener {
  private readonly context: PropertyContext;
  private readonly acknowledged: AcknowledgedWrites;
  /** The pending operation of each session. */
  private readonly open = new Map<number, Invocation>();
  /** The latest version with which each value was written to each key. */
  private readonly written = new Map<string, Version>();

  constructor(context: PropertyContext) {
    this.context = context;
    this.acknowledged = context.shared('acknowledged writes', (world) => new AcknowledgedWrites(world));
  }

  onInvoke(_client: NodeId, { process, sequence, f, key }: Observations['invoke']): void {
    this.open.set(process, { sequence, f, key, known: this.acknowledged.versions.get(key)?.newest ?? null });
  }

  onSend(from: NodeId, _to: NodeId, message: Message, type = message.type): void {
    if (type !== 'Store') return;
    const { key, entry } = message as Store;
    const asked = this.open.get(entry.session);
    if (asked?.sequence !== entry.sequence || asked.f === 'read') return;
    this.checkVersion(from, asked, entry);
    this.remember(key, entry);
  }

  private remember(key: string, entry: Entry): void {
    const name = nameOf(key, entry.value);
    if (compareVersions(entry, this.written.get(name)) <= 0) return;
    if (this.written.size === REMEMBERED) this.written.delete(this.written.keys().next().value!);
    this.written.set(name, entry);
  }

  onLate(client: NodeId, response: LateResponse): void {
    if (response.outcome === 'ok') this.onOk(client, response);
  }

  onOk(client: NodeId, { process, sequence, value }: Observations['ok']): void {
    const asked = this.open.get(process)!;
    const { f, key, known } = asked;
    if (known === null) return;
    const version =
      f === 'read' ? this.written.get(nameOf(key, value)) : versionOf(this.context.world, process, sequence);
    // Skip the check if the version is unknown, which happens if a very old value has been evicted from `written`.
    if (version || value === null) this.checkVersion(client, asked, version ?? null);
  }

  private checkVersion(node: NodeId, { f, key, known }: Invocation, version: Version | null): void {
    const isRead = f === 'read';
    if (known === null || compareVersions(version, known) >= (isRead ? 0 : 1)) return;
    const { world } = this.context;
    const now = { node, atUs: world.now() };
    this.context.violate(
      [node],
      `${world.nameOf(node)} ${isRead ? 'read' : 'wrote'} ${formatVersion(version)} of ${key}, although ${formatVersion(known)} was acknowledged before the operation began.`,
      now.atUs,
      () => [now],
    );
  }
}

function nameOf(key: string, value: unknown): string {
  return `${key} ${canonicalText(value as Json)}`;
}

export const realTimeVersionOrder: PropertyDefinition = {
  name: 'real-time-version-order',
  about:
    'A write gets a newer version than all writes that completed before it began. A read returns a version at least as new as all writes that completed before the read began.',
  source: 'Lynch & Shvartsman 1997: tags respect the real-time order of operations',
  create: (context) => new RealTimeVersionOrder(context),
};
