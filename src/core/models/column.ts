interface Numbers {
  readonly length: number;
  [index: number]: number;
  set(numbers: Numbers): void;
}

/** A block has 2¹⁴ cells. */
const BITS = 14;
const LAST = 2 ** 14 - 1;

/** The initial size of the first block, which is small because most lists stay short. */
const FEW = 8;

/**
 * The minimum size of the first block once it grows. The block grows in large steps because V8 allocates every typed
 * array over 64 bytes outside its heap, and such allocations are slow.
 */
const SOME = 1024;

/** A list of numbers stored in typed-array blocks, which avoids boxing and almost all copying. */
export class Column<Array extends Numbers> {
  length = 0;
  private readonly create: new (
    length: number,
  ) => Array;
  private readonly blocks: Array[] = [];
  private capacity = 0;

  constructor(create: new (length: number) => Array) {
    this.create = create;
  }

  push(value: number): void {
    const { length } = this;
    if (length === this.capacity) this.grow();
    this.blocks[length >>> BITS]![length & LAST] = value;
    this.length = length + 1;
  }

  private grow(): void {
    const { length, blocks } = this;
    if (length === 0) blocks.push(new this.create(FEW));
    else if (length <= LAST) this.widen();
    else blocks.push(new this.create(LAST + 1));
    this.capacity = blocks.length * blocks[0]!.length;
  }

  /** Doubles the size of the first block, up to the size of the other blocks. */
  private widen(): void {
    const [block] = this.blocks as [Array];
    const wider = new this.create(Math.max(SOME, 2 * block.length));
    wider.set(block);
    this.blocks[0] = wider;
  }

  at(index: number): number {
    return this.blocks[index >>> BITS]![index & LAST]!;
  }

  /** @param index the index of an existing element */
  set(index: number, value: number): void {
    this.blocks[index >>> BITS]![index & LAST] = value;
  }
}
