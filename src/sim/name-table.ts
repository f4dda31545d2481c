/** Places by the lengths of names; a power of two. */
const PLACES = 32;
/** How many names of one length are compared. */
const ALIKE = 4;

/** Items by name, for the few names that come up at every event: those of one length are compared, which takes less than a hash table. */
export class NameTable<Item extends { readonly name: string }> {
  private readonly byName = new Map<string, Item>();
  /** By the length of their names: the first that were asked for, a few at most. */
  private readonly common: (Item | null)[] = new Array(ALIKE * PLACES).fill(null);
  private readonly create: (name: string, count: number) => Item;

  /** @param create makes the item of a name that is new, and is told how many there were before */
  constructor(create: (name: string, count: number) => Item) {
    this.create = create;
  }

  of(name: string): Item {
    // Authors without a compiler may forget the name.
    const first = ALIKE * ((name?.length ?? 0) & (PLACES - 1));
    for (let place = first; place < first + ALIKE; place += 1) {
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
