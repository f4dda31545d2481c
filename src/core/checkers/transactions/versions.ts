import { Column } from '../../models/column.ts';

/** The sentinel for a missing transaction, read or position. */
export const NONE = -1;

/**
 * All versions in a history, where a version is a value of a key. Values are unique per key, so a version identifies
 * its writer.
 */
export class Versions {
  length = 0;
  private readonly keys = new Column(Int32Array);
  private readonly codes = new Column(Int32Array);
  private readonly writers = new Column(Int32Array);
  private readonly intermediate = new Column(Uint8Array);
  private readonly witnesses = new Column(Int32Array);
  private readonly places = new Column(Int32Array);
  /** An open-addressing table whose slots hold a version + 1, or 0 if empty. */
  private slots = new Int32Array(1024);

  /** Returns the version with this key and value, creating it if necessary. */
  of(key: number, code: number): number {
    if (this.length * 2 >= this.slots.length) this.widen();
    let slot = this.slotOf(key, code);
    for (; ; slot = (slot + 1) & (this.slots.length - 1)) {
      const version = this.slots[slot]! - 1;
      if (version < 0) break;
      if (this.codes.at(version) === code && this.keys.at(version) === key) return version;
    }
    this.slots[slot] = this.length + 1;
    this.keys.push(key);
    this.codes.push(code);
    this.writers.push(NONE);
    this.intermediate.push(0);
    this.witnesses.push(NONE);
    this.places.push(NONE);
    return this.length++;
  }

  keyOf(version: number): number {
    return this.keys.at(version);
  }

  codeOf(version: number): number {
    return this.codes.at(version);
  }

  /** Returns the transaction that wrote the version, or `NONE`. */
  writerOf(version: number): number {
    return this.writers.at(version);
  }

  write(version: number, transaction: number): void {
    this.writers.set(version, transaction);
  }

  /** Returns true if the transaction that wrote this version later wrote the same key again. */
  isIntermediate(version: number): boolean {
    return this.intermediate.at(version) === 1;
  }

  replace(version: number): void {
    this.intermediate.set(version, 1);
  }

  /**
   * Returns the read that established the version's position in its key's order. If there is no such read, returns the
   * first read that saw the version, or `NONE` if no read saw it.
   */
  witnessOf(version: number): number {
    return this.witnesses.at(version);
  }

  observe(version: number, read: number): void {
    if (this.witnesses.at(version) < 0) this.witnesses.set(version, read);
  }

  /** Returns the version's zero-based position in its key's order, or `NONE` if it is unknown. */
  placeOf(version: number): number {
    return this.places.at(version);
  }

  place(version: number, place: number, read: number): void {
    this.places.set(version, place);
    this.witnesses.set(version, read);
  }

  private slotOf(key: number, code: number): number {
    const mixed = Math.imul(key, 0x9e3779b1) ^ Math.imul(code, 0x85ebca6b);
    return (mixed ^ (mixed >>> 15)) & (this.slots.length - 1);
  }

  private widen(): void {
    this.slots = new Int32Array(this.slots.length * 2);
    for (let version = 0; version < this.length; version++) {
      let slot = this.slotOf(this.keys.at(version), this.codes.at(version));
      while (this.slots[slot] !== 0) slot = (slot + 1) & (this.slots.length - 1);
      this.slots[slot] = version + 1;
    }
  }
}
