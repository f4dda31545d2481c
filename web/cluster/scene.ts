import type { ClusterPicture } from '../../src/core/protocol/picture.ts';
import type { Animation, Chapter } from '../animation.ts';
import type { Theme } from '../player/pictures/theme.ts';
import type { Layout } from './layout.ts';

/** The cluster at one moment, as the parts of its picture need it. */
export interface Scene {
  readonly shown: Animation;
  readonly row: number;
  readonly timeUs: number;
  readonly width: number;
  readonly height: number;
  readonly layout: Layout;
  readonly cluster: ClusterPicture;
  readonly colours: Theme;
  /** The nodes that the caption is about. */
  readonly mentioned: readonly number[];
  /** The decision that a node makes at this very moment, if the picture stands still at one. */
  readonly decision: Chapter | null;
  /** The node whose state the details show. */
  readonly chosen: number | null;
  /** How long each client has been waiting, if that is unusually long. */
  readonly waits: ReadonlyMap<number, number>;
}

/** A wait counts as long after this many message latencies. */
const LONG_WAIT = 8;

export function waitsOf({ actors, operations, latencyUs }: Animation, timeUs: number): ReadonlyMap<number, number> {
  const clients = actors.filter(({ isServer }) => !isServer).length;
  const seen = new Set<number>();
  const waits = new Map<number, number>();
  const last = operations.findLastIndex(({ startUs }) => startUs <= timeUs);
  for (let at = last; at >= 0 && seen.size < clients; at -= 1) {
    const { client, startUs, endUs } = operations[at]!;
    const isWaiting = (endUs === null || endUs > timeUs) && timeUs - startUs >= LONG_WAIT * latencyUs;
    if (isWaiting && !seen.has(client)) waits.set(client, timeUs - startUs);
    seen.add(client);
  }
  return waits;
}
