import type { NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';

/**
 * Replaces node IDs with names in plain data. Mutable data is copied, because its owner may change it later. Frozen
 * data is converted once, and is returned unchanged if it contains no node ID.
 */
export class NodeNames {
  private readonly world: World;
  private readonly nodeFields: ReadonlySet<string>;
  private readonly known = new Map<object, unknown>();

  /** @param nodeFields the names of the fields that hold a node ID or a list of node IDs */
  constructor(world: World, nodeFields: readonly string[]) {
    this.world = world;
    this.nodeFields = new Set(nodeFields);
  }

  /** Clears the cache. */
  forget(): void {
    this.known.clear();
  }

  /** Converts the value of a field with this name. */
  of(field: string, value: unknown): unknown {
    return this.nodeFields.has(field) ? this.nameOf(value) : this.within(value);
  }

  /** Converts nested fields, such as those of a ballot. */
  within(value: unknown): unknown {
    if (typeof value !== 'object' || value === null) return value;
    if (!Object.isFrozen(value)) return this.copyOf(value);
    return this.known.getOrInsertComputed(value, () => this.copyOf(value));
  }

  private nameOf(value: unknown): unknown {
    if (Array.isArray(value)) return value.map((item) => this.nameOf(item));
    return typeof value === 'number' ? this.world.nameOf(value as NodeId) : this.within(value);
  }

  /** Returns the value itself if it is frozen and contains no node ID. */
  private copyOf(value: object): unknown {
    const isFrozen = Object.isFrozen(value);
    if (Array.isArray(value)) {
      const items = value.map((item) => this.within(item));
      return isFrozen && items.every((item, index) => item === value[index]) ? value : items;
    }
    if (Object.getPrototypeOf(value) !== Object.prototype) return value;
    const copy: Record<string, unknown> = { ...value };
    let isSame = isFrozen;
    for (const field in copy) {
      const before = copy[field];
      // Only numbers and objects can be or contain node IDs.
      if (typeof before !== 'number' && typeof before !== 'object') continue;
      const after = this.of(field, before);
      if (after === before) continue;
      isSame = false;
      copy[field] = after;
    }
    return isSame ? value : copy;
  }
}
