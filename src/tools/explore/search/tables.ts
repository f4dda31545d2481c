/** A hash table from pairs of integers to integers, with open addressing. */
export class PairTable {
  private size = 1 << 12;
  private cells = new Int32Array(3 * this.size).fill(-1);
  private used = 0;

  /** Returns -1 if the pair is absent. */
  get(first: number, second: number): number {
    const { cells } = this;
    const last = this.size - 1;
    for (let place = placeOf(first, second) & last; ; place = (place + 1) & last) {
      const at = 3 * place;
      const found = cells[at]!;
      if (found === -1) return -1;
      if (found === first && cells[at + 1] === second) return cells[at + 2]!;
    }
  }

  /** Inserts a pair, which must not already be in the table. */
  set(first: number, second: number, value: number): void {
    if (2 * this.used >= this.size) this.grow();
    this.used += 1;
    const { cells } = this;
    const last = this.size - 1;
    let place = placeOf(first, second) & last;
    while (cells[3 * place] !== -1) place = (place + 1) & last;
    cells[3 * place] = first;
    cells[3 * place + 1] = second;
    cells[3 * place + 2] = value;
  }

  private grow(): void {
    const { cells } = this;
    this.size *= 2;
    this.cells = new Int32Array(3 * this.size).fill(-1);
    this.used = 0;
    for (let at = 0; at < cells.length; at += 3) {
      if (cells[at] !== -1) this.set(cells[at]!, cells[at + 1]!, cells[at + 2]!);
    }
  }
}

function placeOf(first: number, second: number): number {
  return (Math.imul(first, 0x9e3779b1) ^ Math.imul(second, 0x85ebca77)) >>> 7;
}

/** A set of 64-bit keys, each stored as two integers. */
export class KeySet {
  size = 0;
  private places = 1 << 16;
  private cells = new Int32Array(2 * this.places);

  /** Returns false if the key was already present. */
  add(high: number, low: number): boolean {
    // Zero marks an empty slot.
    const first = high === 0 && low === 0 ? 1 : high;
    const { cells } = this;
    const last = this.places - 1;
    for (let place = low & last; ; place = (place + 1) & last) {
      const at = 2 * place;
      const a = cells[at]!;
      const b = cells[at + 1]!;
      if (a === first && b === low) return false;
      if (a !== 0 || b !== 0) continue;
      cells[at] = first;
      cells[at + 1] = low;
      this.size += 1;
      if (3 * this.size > 2 * this.places) this.grow();
      return true;
    }
  }

  private grow(): void {
    const { cells } = this;
    this.places *= 2;
    this.cells = new Int32Array(2 * this.places);
    const last = this.places - 1;
    for (let at = 0; at < cells.length; at += 2) {
      const high = cells[at]!;
      const low = cells[at + 1]!;
      if (high === 0 && low === 0) continue;
      let place = low & last;
      while (this.cells[2 * place] !== 0 || this.cells[2 * place + 1] !== 0) place = (place + 1) & last;
      this.cells[2 * place] = high;
      this.cells[2 * place + 1] = low;
    }
  }
}

/** A growable list of 32-bit integers. */
export class Integers {
  length = 0;
  cells = new Int32Array(1 << 12);

  push(value: number): void {
    if (this.length === this.cells.length) this.reserve(this.length + 1);
    this.cells[this.length] = value;
    this.length += 1;
  }

  /** Grows the list's capacity to at least `length`. */
  reserve(length: number): void {
    if (length <= this.cells.length) return;
    const wider = new Int32Array(Math.max(length, 2 * this.cells.length));
    wider.set(this.cells);
    this.cells = wider;
  }
}
