import type { Losses } from '../../../core/metrics/measured-protocol.ts';
import type { LateResponse } from '../../../core/sim/listening/listener.ts';
import type { Observations } from '../../../core/sim/listening/observation.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { World } from '../../../core/sim/world.ts';
import { entryOf } from './entries.ts';
import { type Layout, NO_LAYOUT } from './messages.ts';
import { rangeOf } from './placement.ts';
import type { Held } from './replica.ts';

/** Identifies a client command by its session and sequence number. */
interface Command {
  readonly session: number;
  readonly sequence: number;
}

/** A key and one client session's last write to that key. */
export type Write = readonly [key: string, command: Command];

/** Returns a node's current view of the cluster layout. */
export function layoutOf(world: World, node: NodeId): Layout {
  return world.diskOf(node).cell('layout', NO_LAYOUT).value;
}

/** Tracks the writes that were acknowledged to clients. */
export class AcknowledgedWrites {
  protected readonly world: World;
  /** The latest operation of each session and the key that it writes (null for a read). */
  private readonly open = new Map<number, { readonly sequence: number; readonly key: string | null }>();
  /** The sequence numbers of acknowledged writes in order, keyed by key and session. */
  protected readonly done = new Map<string, Map<number, number[]>>();

  constructor(world: World) {
    this.world = world;
  }

  static sharedBy({ shared }: { shared<T extends object>(name: string, create: (world: World) => T): T }) {
    return shared('acknowledged-writes', (world) => new AcknowledgedWrites(world));
  }

  onInvoke(_client: NodeId, { process, sequence, f, key }: Observations['invoke']): void {
    this.open.set(process, { sequence, key: f === 'read' || f === 'get' ? null : key });
  }

  onLate(client: NodeId, response: LateResponse): void {
    if (response.outcome === 'ok') this.onOk(client, response);
  }

  onOk(_client: NodeId, { process, sequence }: Observations['ok']): void {
    const key = this.keyOf({ session: process, sequence });
    if (key === null) return;
    const ofKey = this.done.get(key) ?? new Map<number, number[]>();
    this.done.set(key, ofKey);
    const known = ofKey.get(process);
    if (known === undefined) ofKey.set(process, [sequence]);
    else known.push(sequence);
  }

  /**
   * Returns the key that a command writes, or null if the command is a read or its session has since issued a newer
   * command.
   */
  keyOf({ session, sequence }: Command): string | null {
    const latest = this.open.get(session);
    return latest?.sequence === sequence ? latest.key : null;
  }

  protected get coordinator(): NodeId {
    return this.world.servers.find((node) => this.world.plays(node, 'coordinator'))!;
  }

  protected rangeOf(key: string): number {
    return rangeOf(key, layoutOf(this.world, this.coordinator).ranges.length);
  }

  /** Returns true if a node stores this write or a newer one. With `durable`, the write must also survive a crash. */
  isHeldBy(node: NodeId, key: string, { session, sequence }: Command, durable = false): boolean {
    const map = this.world.diskOf(node).map<Held, number>('held');
    const range = this.rangeOf(key);
    const held = durable ? map.durable(range) : map.get(range);
    const entry = held && entryOf(held.entries, key);
    return entry?.sessions.some(([own, latest]) => own === session && latest.sequence >= sequence) ?? false;
  }

  /** Yields each session's last write to each key in `ranges`, or in all ranges if `ranges` is null. */
  *latestIn(ranges: readonly number[] | null): Iterable<Write> {
    for (const [key, sessions] of this.done) {
      if (ranges !== null && !ranges.includes(this.rangeOf(key))) continue;
      for (const [session, sequences] of sessions) yield [key, { session, sequence: sequences.at(-1)! }];
    }
  }
}

/** Counts the acknowledged writes for which no live node holds that write or a newer one. */
export class LostWrites extends AcknowledgedWrites implements Losses {
  /** Metrics ignore late responses. */
  override onLate(): void {}

  countLost(): number {
    const live = this.world.servers.filter((node) => !this.world.isDown(node));
    let lost = 0;
    for (const [key, sessions] of this.done) {
      for (const [session, sequences] of sessions) {
        lost += sequences.filter((sequence) => {
          return !live.some((node) => this.isHeldBy(node, key, { session, sequence }));
        }).length;
      }
    }
    return lost;
  }
}
