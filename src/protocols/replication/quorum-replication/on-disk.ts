import type { NodeId } from '../../../core/sim/message.ts';
import type { World } from '../../../core/sim/world.ts';
import type { Hint } from './replica.ts';
import { compareVersions, type Entry } from './versions.ts';

/** Returns the entries that a node has written for a key, including hints and entries that are not yet durable. */
export function writtenBy(world: World, node: NodeId, key: string): readonly Entry[] {
  const own = world.diskOf(node).map<Entry>('registers').get(key);
  const hints = world.diskOf(node).map<Hint>('hints');
  const kept = hints.size === 0 ? [] : [...hints.keys()].map((name) => hints.get(name)!);
  const entries = kept.filter((hint) => hint.key === key).map(({ entry }) => entry);
  return own === undefined ? entries : [own, ...entries];
}

export function newestWritten(world: World, node: NodeId, key: string): Entry | null {
  return newest(writtenBy(world, node, key));
}

/** Returns the newest entry that would survive a crash. */
export function newestOnDisk(world: World, node: NodeId, key: string): Entry | null {
  const hints = world.diskOf(node).map<Hint>('hints');
  const kept = world.servers.map((replica) => hints.durable(hintName(key, replica))?.entry);
  return newest([world.diskOf(node).map<Entry>('registers').durable(key), ...kept]);
}

function newest(entries: readonly (Entry | undefined)[]): Entry | null {
  return entries.reduce<Entry | null>((best, entry) => (compareVersions(entry, best) > 0 ? entry! : best), null);
}

/** Returns the name under which a fallback node stores a hint. */
export function hintName(key: string, replica: NodeId): string {
  return `${key} for ${replica}`;
}
