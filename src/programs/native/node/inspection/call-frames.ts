/**
 * Interprets `.eh_frame`, which says for each instruction where the caller's registers are (DWARF 4, section 6.4, with
 * the pointer encodings of the Linux Standard Base).
 */

/** How to find the caller of a function that has reached some instruction. */
export interface FrameRules {
  /** The caller's stack pointer is this register plus `offset`. Null if an expression computes it. */
  register: number | null;
  offset: number;
  /** Where each register was saved, relative to the caller's stack pointer. Null if its value is lost. */
  saved: Map<number, number | null>;
  /** Whether this is the frame to which a signal handler returns. */
  readonly isSignal: boolean;
}

/** What the descriptions of several functions have in common. */
interface Common {
  readonly codeFactor: number;
  readonly dataFactor: number;
  readonly encoding: number;
  readonly augmentation: string;
  readonly instructions: Buffer;
}

const POINTER_BYTES: Readonly<Record<number, number>> = { 0: 8, 2: 2, 3: 4, 4: 8, 10: 2, 11: 4, 12: 8 };
const [SIGNED, RELATIVE] = [0x08, 0x10];

class Cursor {
  readonly bytes: Buffer;
  at: number;

  constructor(bytes: Buffer, at = 0) {
    this.bytes = bytes;
    this.at = at;
  }

  fixed(size: number, isSigned = false): number {
    this.at += size;
    // No address needs more than six bytes.
    return this.bytes[isSigned ? 'readIntLE' : 'readUIntLE'](this.at - size, Math.min(size, 6));
  }

  /** Reads a LEB128 integer. */
  number(isSigned = false): number {
    for (let value = 0, scale = 1; ; scale *= 128) {
      const byte = this.fixed(1);
      value += (byte & 127) * scale;
      if (byte < 128) return isSigned && byte & 64 ? value - 128 * scale : value;
    }
  }

  /** @param base the address of the first byte, or null to ignore that the pointer is relative */
  pointer(encoding: number, base: number | null): number {
    const origin = base !== null && (encoding & 0x70) === RELATIVE ? base + this.at : 0;
    const [size, isSigned] = [POINTER_BYTES[encoding & 0xf], (encoding & SIGNED) !== 0];
    return origin + (size === undefined ? this.number(isSigned) : this.fixed(size, isSigned));
  }

  skipBlock(): void {
    const length = this.number();
    this.at += length;
  }
}

export class CallFrames {
  private readonly functions: { start: number; end: number; common: Common; from: number; to: number }[] = [];
  private readonly bytes: Buffer;

  /** @throws RangeError if the section is damaged */
  constructor(bytes: Buffer, address: number) {
    this.bytes = bytes;
    const commons = new Map<number, Common>();
    for (let at = 0; at + 8 <= bytes.length && bytes.readUInt32LE(at) !== 0;) {
      const cursor = new Cursor(bytes, at);
      const to = at + 4 + cursor.fixed(4);
      const distance = cursor.fixed(4);
      const common = commons.get(at + 4 - distance);
      if (distance === 0) commons.set(at, readCommon(cursor, to));
      else if (common !== undefined) {
        const start = cursor.pointer(common.encoding, address);
        const end = start + cursor.pointer(common.encoding, null);
        if (common.augmentation.startsWith('z')) cursor.skipBlock();
        this.functions.push({ start, end, common, from: cursor.at, to });
      }
      at = to;
    }
  }

  /** Returns null if the section has no usable description of the address. */
  rulesAt(address: number): FrameRules | null {
    const found = this.functions.find(({ start, end }) => address >= start && address < end);
    if (found === undefined) return null;
    const { common, start, from, to } = found;
    const empty = { register: null, offset: 0, saved: new Map(), isSignal: common.augmentation.includes('S') };
    try {
      const initial = execute(new Cursor(common.instructions), common, empty, Number.POSITIVE_INFINITY);
      return execute(new Cursor(this.bytes.subarray(from, to)), common, initial, address - start);
    } catch (error) {
      if (error instanceof RangeError) return null;
      throw error;
    }
  }
}

function readCommon(cursor: Cursor, end: number): Common {
  const { bytes } = cursor;
  const augmentation = bytes.toString('latin1', cursor.at + 1, bytes.indexOf(0, cursor.at + 1));
  cursor.at += augmentation.length + 2;
  // The third number is the register of the return address, which is always 16.
  const [codeFactor, dataFactor] = [cursor.number(), cursor.number(true), cursor.number()];
  let encoding = 0;
  if (augmentation.startsWith('z')) {
    const data = new Cursor(bytes, cursor.at);
    cursor.skipBlock();
    data.number();
    for (const letter of augmentation) {
      if (letter === 'R') encoding = data.fixed(1);
      else if (letter === 'L') data.fixed(1);
      else if (letter === 'P') data.pointer(data.fixed(1), null);
    }
  }
  return { codeFactor, dataFactor, encoding, augmentation, instructions: bytes.subarray(cursor.at, end) };
}

/** Applies the instructions that describe the first `distance` bytes of a function. */
function execute(
  cursor: Cursor,
  { codeFactor, dataFactor }: Common,
  initial: FrameRules,
  distance: number,
): FrameRules {
  const copy = (from: FrameRules) => ({ ...from, saved: new Map(from.saved) });
  const remembered: FrameRules[] = [];
  let rules = copy(initial);
  const restore = (register: number) => {
    if (initial.saved.has(register)) rules.saved.set(register, initial.saved.get(register)!);
    else rules.saved.delete(register);
  };
  for (let reached = 0; reached <= distance && cursor.at < cursor.bytes.length;) {
    const code = cursor.fixed(1);
    const operand = code & 0x3f;
    switch (code < 0x40 ? code : code & 0xc0) {
      case 0x40: // advance_loc
        reached += operand * codeFactor;
        break;
      case 0x02: // advance_loc1
      case 0x03: // advance_loc2
      case 0x04: // advance_loc4
        reached += cursor.fixed(1 << (code - 2)) * codeFactor;
        break;
      case 0x80: // offset
        rules.saved.set(operand, cursor.number() * dataFactor);
        break;
      case 0x05: // offset_extended
      case 0x11: // offset_extended_sf
        rules.saved.set(cursor.number(), cursor.number(code === 0x11) * dataFactor);
        break;
      case 0xc0: // restore
      case 0x06: // restore_extended
        restore(code === 0x06 ? cursor.number() : operand);
        break;
      case 0x07: // undefined
        rules.saved.set(cursor.number(), null);
        break;
      case 0x08: // same_value
        rules.saved.delete(cursor.number());
        break;
      case 0x09: // register
        rules.saved.set(cursor.number(), null);
        cursor.number();
        break;
      case 0x0a: // remember_state
        remembered.push(copy(rules));
        break;
      case 0x0b: // restore_state
        rules = remembered.pop() ?? rules;
        break;
      case 0x0c: // def_cfa
        Object.assign(rules, { register: cursor.number(), offset: cursor.number() });
        break;
      case 0x0d: // def_cfa_register
        rules.register = cursor.number();
        break;
      case 0x0e: // def_cfa_offset
        rules.offset = cursor.number();
        break;
      case 0x0f: // def_cfa_expression
        rules.register = null;
        cursor.skipBlock();
        break;
      case 0x10: // expression
      case 0x16: // val_expression
        rules.saved.set(cursor.number(), null);
        cursor.skipBlock();
        break;
      case 0x2e: // GNU_args_size
        cursor.number();
        break;
      case 0x00: // nop
        break;
      default:
        throw new RangeError(`unknown call frame instruction ${code}`);
    }
  }
  return rules;
}
