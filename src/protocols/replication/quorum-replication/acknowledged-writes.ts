import type { Losses } from '../../../core/metrics/measured-protocol.ts';
import { Column } from '../../../core/models/column.ts';
import { equalJson } from '../../../core/models/json.ts';
import type { Json } from '../../../core/models/model.ts';
import type { LateResponse, Listener } from '../../../core/sim/listening/listener.ts';
import type { Observations } from '../../../core/sim/listening/observation.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { World } from '../../../core/sim/world.ts';
import type { Claim } from './messages.ts';
import { newestWritten, writtenBy } from './on-disk.ts';
import { compareVersions, type Version } from './versions.ts';

/** The acknowledged versions of one key, stored in typed columns to save memory in long runs. */
class Versions {
  newest: Version | null = null;
  private readonly numbers = new Column(Float64Array);
  private readonly sessions = new Column(Float64Array);

  add(version: Version): void {
    this.numbers.push(version.number);
    this.sessions.push(version.session);
    if (compareVersions(version, this.newest) > 0) this.newest = version;
  }

  countAfter(version: Version | null): number {
    let count = 0;
    for (let index = 0; index < this.numbers.length; index += 1) {
      const each = { number: this.numbers.at(index), session: this.sessions.at(index) };
      if (compareVersions(each, version) > 0) count += 1;
    }
    return count;
  }
}

/** Tracks acknowledged writes, using the versions recorded on the nodes' disks. */
export class AcknowledgedWrites implements Listener {
  /** The acknowledged versions of each register. */
  readonly versions = new Map<string, Versions>();
  protected readonly world: World;
  /** The key that each session is writing, or null if it is reading. */
  private readonly writing = new Map<number, string | null>();

  constructor(world: World) {
    this.world = world;
  }

  onInvoke(_client: NodeId, { process, f, key }: Observations['invoke']): void {
    this.writing.set(process, f === 'read' ? null : key);
  }

  onLate(client: NodeId, response: LateResponse): void {
    if (response.outcome === 'ok') this.onOk(client, response);
  }

  onOk(_client: NodeId, { process, sequence }: Observations['ok']): void {
    const key = this.writing.get(process) ?? null;
    const version = key === null ? null : versionOf(this.world, process, sequence);
    if (key === null || version === null) return;
    const known = this.versions.getOrInsertComputed(key, () => new Versions());
    known.add(version);
  }
}

/** Counts the acknowledged writes for which no live node holds that write or a newer one. */
export class LostWrites extends AcknowledgedWrites implements Losses {
  /** Metrics ignore late responses. */
  override onLate(): void {}

  countLost(): number {
    const live = this.world.members.filter((node) => !this.world.isDown(node));
    let lost = 0;
    for (const [key, versions] of this.versions) {
      const newest = live
        .map((node) => newestWritten(this.world, node, key))
        .reduce<Version | null>((best, entry) => (compareVersions(entry, best) > 0 ? entry : best), null);
      lost += versions.countAfter(newest);
    }
    return lost;
  }
}

/**
 * Returns the version of a write, or null if no replica has recorded it. Sloppy quorums need not overlap, so two
 * coordinators may assign different versions to the same write. In that case the oldest version is returned, because
 * any newer version also satisfies the checks.
 */
export function versionOf(world: World, session: number, sequence: number): Version | null {
  let oldest = Number.POSITIVE_INFINITY;
  for (const node of world.servers) {
    const claims = world.diskOf(node).map<Claim, number>('claims');
    for (const claim of [claims.durable(session), claims.get(session)]) {
      if (claim?.sequence === sequence && claim.number !== null) oldest = Math.min(oldest, claim.number);
    }
  }
  return oldest === Number.POSITIVE_INFINITY ? null : { number: oldest, session };
}

/**
 * Returns the oldest version with this value in any node's registers or hints, or null if the value has been
 * overwritten on every node.
 */
export function versionWith(world: World, key: string, value: Json): Version | null {
  const entries = world.servers.flatMap((node) => writtenBy(world, node, key));
  const same = entries.filter((entry) => equalJson(entry.value as Json, value));
  return same.reduce<Version | null>((oldest, entry) => {
    return oldest === null || compareVersions(entry, oldest) < 0 ? entry : oldest;
  }, null);
}
