/** The number of buckets, which must be a power of two. Buckets are indexed by name length. */
const BUCKETS = 32;
/** The maximum number of names per bucket. */
const BUCKET_SIZE = 4;

/**
 * A lookup table for the few names used on every event. Comparing names of equal length is faster than a hash table
 * lookup.
 */
export class NameTable<Item extends { readonly name: string }> {
  private readonly byName = new Map<string, Item>();
  /** The buckets of the table. Each bucket caches the first few names that were looked up and have a given length. */
  private readonly common: (Item | null)[] = new Array(BUCKET_SIZE * BUCKETS).fill(null);
  private readonly create: (name: string, count: number) => Item;

  /** @param create creates the item for a new name, given the number of existing items */
  constructor(create: (name: string, count: number) => Item) {
    this.create = create;
  }

  /** The items that were looked up so far. */
  items(): Iterable<Item> {
    return this.byName.values();
  }

  of(name: string): Item {
    // JavaScript callers may omit the name.
    const first = BUCKET_SIZE * ((name?.length ?? 0) & (BUCKETS - 1));
    for (let place = first; place < first + BUCKET_SIZE; place += 1) {
      const item = this.common[place]!;
      if (item === null) return this.keep(place, name);
      if (item.name === name) return item;
    }
    return this.find(name);
  }

  private keep(place: number, name: string): Item {
    const item = this.find(name);
    this.common[place] = item;
    return item;
  }

  private find(name: string): Item {
    const known = this.byName.get(name);
    if (known !== undefined) return known;
    const item = this.create(name, this.byName.size);
    this.byName.set(name, item);
    return item;
  }
}
