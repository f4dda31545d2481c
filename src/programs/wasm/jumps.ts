/**
 * Turns Go's forward jumps into direct branches.
 *
 * Go compiles a function into a loop around a branch table, with one block for each segment of the function. Every
 * jump stores its target in a local and returns to the table. The block of a later segment is still open, however, so a
 * forward jump can branch straight to it. Only backward jumps and resumed goroutines still need the table.
 */
import { encodeNumber, NO_RESULT, OP, Reader, SP } from './binary.ts';

/** The local that holds the target of a jump. */
const TARGET = 0;
/** The number of backward targets that are tested one by one before the table. */
const SHORTCUTS = 4;
/** The number of operands of the instructions that follow `OP.prefix`. Those not listed have none. */
const PREFIXED_OPERANDS: Readonly<Record<number, number>> = { 10: 2, 11: 1 };

/** The number of LEB128 operands of each instruction, or -1 if Go does not emit it or it needs special treatment. */
const OPERANDS = new Int8Array(256).fill(-1);
// unreachable, nop, else, return, drop and select
for (const op of [0x00, 0x01, 0x05, 0x0f, 0x1a, 0x1b]) OPERANDS[op] = 0;
// call, memory.size, memory.grow and i64.const
for (const op of [0x10, 0x3f, 0x40, 0x42]) OPERANDS[op] = 1;
// Variables, loads and stores, arithmetic, and call_indirect
OPERANDS.fill(1, 0x20, 0x25).fill(2, 0x28, 0x3f).fill(0, 0x45, 0xc5)[0x11] = 2;

/** A range of a function's body that one branch replaces. */
interface Branch {
  readonly start: number;
  readonly end: number;
  readonly op: typeof OP.br | typeof OP.brIf;
  readonly label: number;
}

interface Jumps {
  readonly forward: readonly Branch[];
  readonly backwardTargets: ReadonlySet<number>;
}

/**
 * Rewrites a function's forward jumps as direct branches. Part of `body` is overwritten, unless the result is null.
 *
 * @param check the code that consumes fuel, which only functions with backward jumps need
 * @returns the pieces of the new body, or null if the function has no branch table or has an unknown form
 */
export function withDirectJumps(body: Uint8Array, check: readonly number[]): ArrayLike<number>[] | null {
  const reader = new Reader(body);
  reader.list(() => [reader.number(), reader.byte()]);
  if (reader.skip(OP.globalGet, SP, OP.localSet)) reader.number();
  // A function with calls but no jumps has no loop. Its first block is then counted with the others.
  const hasLoop = reader.skip(OP.loop, NO_RESULT) || reader.skip(OP.block, NO_RESULT, OP.loop, NO_RESULT);
  const blocksAt = reader.at;
  while (body[reader.at] === OP.block && body[reader.at + 1] === NO_RESULT) reader.at += 2;
  const tableAt = reader.at;
  if (!reader.skip(OP.localGet, TARGET, OP.brTable)) return null;
  const segments = reader.list(() => reader.number());
  segments.push(reader.number());
  if (segments[0] !== 0) return null;
  const entry = [OP.localGet, TARGET, OP.eqz, OP.brIf, 0];
  if (!hasLoop) return [body.subarray(0, tableAt), entry, body.subarray(tableAt)];

  const jumps = findJumps(body, reader, segments, (tableAt - blocksAt) / 2);
  if (jumps === null) return null;
  const { forward, backwardTargets } = jumps;
  const end = replace(body, forward);
  if (backwardTargets.size === 0) body[blocksAt - 2] = OP.block;
  for (const target of backwardTargets.size <= SHORTCUTS ? backwardTargets : []) {
    entry.push(OP.localGet, TARGET, OP.const, ...signed(target), OP.eq, OP.brIf, ...encodeNumber(segments[target]!));
  }
  const fuel = backwardTargets.size === 0 ? [] : check;
  return [body.subarray(0, blocksAt), fuel, body.subarray(blocksAt, tableAt), entry, body.subarray(tableAt, end)];
}

/** Reads the instructions that follow the branch table. Returns null if one of them is unknown. */
function findJumps(body: Uint8Array, reader: Reader, segments: readonly number[], blocks: number): Jumps | null {
  const forward: Branch[] = [];
  const backwardTargets = new Set<number>();
  /** The blocks of later segments, and the blocks within this segment. */
  let [open, depth] = [blocks, 0];
  let lastIf = -1;
  while (open >= 0) {
    const start = reader.at;
    const op = reader.byte();
    const operands = OPERANDS[op]!;
    if (operands >= 0) {
      for (let left = operands; left > 0; left -= 1) while (body[reader.at++]! >= 128);
    } else if (op === OP.const) {
      const target = reader.number();
      const { at } = reader;
      if (body[at] !== OP.localSet || body[at + 1] !== TARGET || body[at + 2] !== OP.br) continue;
      reader.at += 3;
      if (reader.number() !== depth + open) return null;
      const ahead = segments[Math.min(target, segments.length - 1)]! - (blocks - open);
      const isConditional = lastIf === start - 2 && body[reader.at] === OP.end;
      if (ahead < 0) backwardTargets.add(target);
      else if (isConditional) forward.push({ start: lastIf, end: ++reader.at, op: OP.brIf, label: --depth + ahead });
      else forward.push({ start, end: reader.at, op: OP.br, label: depth + ahead });
    } else if (op === OP.end) {
      if (depth > 0) depth -= 1;
      else open -= 1;
    } else if (op === OP.block || op === OP.loop || op === OP.if) {
      if (reader.byte() === NO_RESULT && op === OP.if) lastIf = start;
      depth += 1;
    } else if (op === OP.br || op === OP.brIf) {
      if (reader.number() === depth + open) return null;
    } else if (op === OP.floatConst || op === OP.doubleConst) {
      reader.at += op === OP.floatConst ? 4 : 8;
    } else if (op === OP.prefix) {
      const count = PREFIXED_OPERANDS[reader.number()] ?? 0;
      reader.at += count;
    } else return null;
  }
  return { forward, backwardTargets };
}

/** Returns the new length of the body. A branch is shorter than its jump, so the code moves only towards the start. */
function replace(body: Uint8Array, branches: readonly Branch[]): number {
  let length = branches[0]?.start ?? body.length;
  for (let index = 0; index < branches.length; index += 1) {
    const { end, op, label } = branches[index]!;
    body[length++] = op;
    if (label < 128) body[length++] = label;
    else for (const byte of encodeNumber(label)) body[length++] = byte;
    const next = branches[index + 1]?.start ?? body.length;
    body.copyWithin(length, end, next);
    length += next - end;
  }
  return length;
}

/** Encodes a non-negative number as a signed LEB128 integer. */
function signed(value: number): number[] {
  return value < 64 ? [value] : [(value & 127) | 128, ...signed(value >>> 7)];
}
