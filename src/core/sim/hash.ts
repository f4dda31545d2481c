/** The multipliers of the two lanes, which are odd and have well-distributed bits. */
const HIGH = 0x9e3779b1;
const LOW = 0x85ebca77;

/**
 * A non-cryptographic rolling 64-bit hash made of two 32-bit lanes. Each lane multiplies by an odd constant and shifts.
 * One lane combines inputs with XOR and the other with addition, so they do not collide on the same inputs.
 */
export class RollingHash {
  private high = 0x6a09e667;
  private low = 0x3c6ef372;

  /** Adds the low 32 bits of an integer to the hash. */
  fold(value: number): void {
    const high = Math.imul(this.high ^ value, HIGH);
    this.high = high ^ (high >>> 15);
    const low = Math.imul((this.low + value) | 0, LOW);
    this.low = low ^ (low >>> 13);
  }

  /**
   * Adds an event's time and two identifying numbers to the hash. This method is equivalent to three `fold` calls, but
   * is unrolled to keep both halves of the hash in registers.
   */
  foldEvent(time: number, what: number, subject: number): void {
    const early = time ^ Math.imul((time / 4294967296) | 0, 0x27d4eb2f);
    let high = Math.imul(this.high ^ early, HIGH);
    high = Math.imul(high ^ (high >>> 15) ^ what, HIGH);
    high = Math.imul(high ^ (high >>> 15) ^ subject, HIGH);
    this.high = high ^ (high >>> 15);
    let low = Math.imul((this.low + early) | 0, LOW);
    low = Math.imul(((low ^ (low >>> 13)) + what) | 0, LOW);
    low = Math.imul(((low ^ (low >>> 13)) + subject) | 0, LOW);
    this.low = low ^ (low >>> 13);
  }

  /** Adds an integer of up to 53 bits to the hash. */
  foldInteger(value: number): void {
    this.fold(value | 0);
    this.fold((value / 4294967296) | 0);
  }

  foldText(text: string): void {
    this.foldCharacters(text);
    this.fold(text.length);
  }

  /** Adds part of a string. The caller must add the total length after the last part. */
  foldCharacters(text: string): void {
    // Equivalent to `fold` for each character, but keeps both lanes in registers.
    let { high, low } = this;
    for (let index = 0; index < text.length; index += 1) {
      const code = text.charCodeAt(index);
      high = Math.imul(high ^ code, HIGH);
      high ^= high >>> 15;
      low = Math.imul((low + code) | 0, LOW);
      low ^= low >>> 13;
    }
    this.high = high;
    this.low = low;
  }

  /** Returns an independent copy of the current state. */
  copy(): RollingHash {
    const copy = new RollingHash();
    copy.high = this.high;
    copy.low = this.low;
    return copy;
  }

  /** Writes the character codes of `toString()` into `codes`, starting at `from`. */
  writeDigits(codes: Uint8Array, from: number): void {
    for (let place = 0; place < 8; place += 1) {
      codes[from + place] = digit(this.high >>> (28 - 4 * place));
      codes[from + place + 8] = digit(this.low >>> (28 - 4 * place));
    }
  }

  /**
   * Adds plain data: numbers, strings, booleans, null, undefined, arrays and plain objects. Key order is significant.
   */
  foldValue(value: unknown): void {
    switch (typeof value) {
      case 'number':
        this.foldNumber(value);
        return;
      case 'string':
        this.fold(2);
        this.foldText(value);
        return;
      case 'boolean':
        this.fold(value ? 4 : 3);
        return;
      case 'object':
        this.foldObject(value);
        return;
      default:
        this.fold(5);
    }
  }

  private foldNumber(value: number): void {
    this.fold(1);
    const whole = Math.floor(value);
    this.foldInteger(whole);
    if (whole !== value) this.fold((value - whole) * 4294967296);
  }

  private foldObject(value: object | null): void {
    if (value === null) {
      this.fold(6);
    } else if (Array.isArray(value)) {
      this.fold(7);
      for (const item of value) this.foldValue(item);
      this.fold(value.length);
    } else if (value instanceof Map || value instanceof Set) {
      this.foldValue([...value]);
    } else {
      this.fold(8);
      const keys = Object.keys(value);
      for (const key of keys) {
        this.foldText(key);
        this.foldValue((value as Record<string, unknown>)[key]);
      }
      // The key count marks the end of the object, so `{ a: { b }, c }` differs from `{ a: { b, c } }`.
      this.fold(keys.length);
    }
  }

  /** Returns 53 bits of the hash as a number. */
  toNumber(): number {
    return (this.high >>> 0) * 2097152 + (this.low >>> 11);
  }

  /** Returns the hash as 16 hexadecimal digits. */
  toString(): string {
    return hexadecimal(this.high) + hexadecimal(this.low);
  }

  equals(other: RollingHash): boolean {
    return this.high === other.high && this.low === other.low;
  }
}

function hexadecimal(lane: number): string {
  return String.fromCharCode(
    digit(lane >>> 28),
    digit(lane >>> 24),
    digit(lane >>> 20),
    digit(lane >>> 16),
    digit(lane >>> 12),
    digit(lane >>> 8),
    digit(lane >>> 4),
    digit(lane),
  );
}

/**
 * Returns the character code of the hexadecimal digit for the low four bits. This function is on a hot path, because
 * each run seeds hundreds of random streams.
 */
function digit(bits: number): number {
  const value = bits & 15;
  return value + (value < 10 ? 48 : 87);
}

/** Returns a 64-bit hash of a string as 16 hexadecimal digits. */
export function hashText(text: string): string {
  const hash = new RollingHash();
  hash.foldText(text);
  return hash.toString();
}

/** Hashes a string to an integer in [0, 2⁵³). The result is the same on every platform. */
export function hashOf(text: string): number {
  const hash = new RollingHash();
  hash.foldText(text);
  return hash.toNumber();
}

/**
 * Returns a 32-bit hash of a name, so that the trace hash does not depend on the order in which names are first seen.
 */
export function hashName(name: string): number {
  return hashOf(name) | 0;
}
