interface Numbers {
  readonly length: number;
  [index: number]: number;
  set(numbers: Numbers): void;
}

/** A block has 2¹⁴ cells. */
const BITS = 14;
const LAST = 2 ** 14 - 1;

/** Cells of the first block to begin with: most lists stay short. */
const FEW = 8;

/** The first block grows to at least so many: beyond 64 bytes the engine asks the system for each, whatever its size. */
const SOME = 1024;

/** A list of numbers that grows by blocks: without an object for each number, and hardly ever copied. */
export class Column<Array extends Numbers> {
  length = 0;
  private readonly create: new (
    length: number,
  ) => Array;
  private readonly blocks: Array[] = [];

  constructor(create: new (length: number) => Array) {
    this.create = create;
  }

  push(value: number): void {
    const { length } = this;
    const place = length & LAST;
    if (place === 0) this.blocks.push(new this.create(length === 0 ? FEW : LAST + 1));
    else if (length <= LAST && length === this.blocks[0]!.length) this.widen();
    this.blocks[length >>> BITS]![place] = value;
    this.length = length + 1;
  }

  /** The first block doubles until it is as large as the others. */
  private widen(): void {
    const [block] = this.blocks as [Array];
    const wider = new this.create(Math.max(SOME, 2 * block.length));
    wider.set(block);
    this.blocks[0] = wider;
  }

  at(index: number): number {
    return this.blocks[index >>> BITS]![index & LAST]!;
  }

  /** @param index of a cell that was pushed before */
  set(index: number, value: number): void {
    this.blocks[index >>> BITS]![index & LAST] = value;
  }
}
