import type { Cell } from '../sim/disk/disk-types.ts';

/** An in-memory cell for planted bugs. The node treats it as durable, but a crash loses its value. */
export class ForgetfulCell<T> implements Cell<T> {
  value: T;

  constructor(initial: T) {
    this.value = initial;
  }

  get durable(): T {
    return this.value;
  }

  writeUnforced(value: T): void {
    this.value = value;
  }
}
