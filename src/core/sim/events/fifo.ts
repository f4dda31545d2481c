/** An item that can be stored in a `Fifo`. An item can be in only one queue at a time. */
export interface Linked<Item> {
  next: Item | null;
}

/** A first-in, first-out queue implemented as an intrusive linked list, so both push and shift take constant time. */
export class Fifo<Item extends Linked<Item>> {
  /** The oldest item, or null if the queue is empty. */
  first: Item | null = null;
  last: Item | null = null;

  push(item: Item): void {
    if (this.last === null) this.first = item;
    else this.last.next = item;
    this.last = item;
  }

  /** Removes and returns the oldest item. The queue must not be empty. */
  shift(): Item {
    const item = this.first!;
    this.first = item.next;
    if (item.next === null) this.last = null;
    item.next = null;
    return item;
  }

  /** Removes and returns all items in order. */
  drain(): Item[] {
    const items: Item[] = [];
    while (this.first !== null) items.push(this.shift());
    return items;
  }
}
