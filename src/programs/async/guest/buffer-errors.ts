// The polyfill of `Buffer` throws errors without Node's codes, and rounds an offset that Node refuses.
import { codedError } from './modules/errors.ts';
import { ofType, outOfRange } from './modules/validate.ts';

type Method = (this: Uint8Array, ...args: unknown[]) => unknown;

/** The methods for numbers. Those for a BigInt already behave as in Node. */
const NUMBER_METHOD = /^(read|write)(?:U?[Ii]nt(\d*)|(Float|Double))(?:[BL]E)?$/;
const FLOAT_BITS: Readonly<Record<string, number>> = { Float: 32, Double: 64 };
const BITS_PER_BYTE = 8;
const MOST_INTEGER_BYTES = 6;

const CODES_BY_MESSAGE: readonly (readonly [RegExp, string])[] = [
  [/^Unknown encoding/, 'ERR_UNKNOWN_ENCODING'],
  [/must be a multiple of/, 'ERR_INVALID_BUFFER_SIZE'],
  [/is outside of buffer bounds/, 'ERR_BUFFER_OUT_OF_BOUNDS'],
  [/is invalid for argument/, 'ERR_INVALID_ARG_VALUE'],
];

export function addNodeErrors(Buffer: BufferConstructor): void {
  for (const owner of [Buffer, Buffer.prototype]) {
    for (const [name, method] of Object.entries(owner))
      if (typeof method === 'function') Reflect.set(owner, name, withCodes(method as Method, name));
  }
}

function withCodes(method: Method, name: string): Method {
  const checkPlace = placeCheckOf(name);
  return function (...args) {
    checkPlace?.(this, args);
    try {
      return method.apply(this, args);
    } catch (error) {
      throw coded(error);
    }
  };
}

function coded(error: unknown): unknown {
  if (!(error instanceof RangeError || error instanceof TypeError) || 'code' in error) return error;
  const usual = error instanceof RangeError ? 'ERR_OUT_OF_RANGE' : 'ERR_INVALID_ARG_TYPE';
  const code = CODES_BY_MESSAGE.find(([pattern]) => pattern.test(error.message))?.[1] ?? usual;
  return Object.assign(error, { code });
}

/** Returns the check of a method's offset and length, if the method reads or writes a number. */
function placeCheckOf(name: string): ((buffer: Uint8Array, args: readonly unknown[]) => void) | null {
  const [, verb, bits, float] = NUMBER_METHOD.exec(name) ?? [];
  if (verb === undefined) return null;
  const first = verb === 'read' ? 0 : 1;
  if (bits === '') return (buffer, args) => checkOffset(buffer, args[first], checkedWidth(args[first + 1]));
  const width = (FLOAT_BITS[float!] ?? Number(bits)) / BITS_PER_BYTE;
  return (buffer, args) => checkOffset(buffer, args[first] === undefined ? 0 : args[first], width);
}

function checkedWidth(given: unknown): number {
  const width = ofType('number', given, 'byteLength');
  if (Number.isInteger(width) && width >= 1 && width <= MOST_INTEGER_BYTES) return width;
  throw outOfRange('byteLength', `>= 1 and <= ${MOST_INTEGER_BYTES}`, width);
}

function checkOffset({ length }: Uint8Array, given: unknown, width: number): void {
  const offset = ofType('number', given, 'offset');
  if (!Number.isInteger(offset)) throw outOfRange('offset', 'an integer', offset);
  if (length < width)
    throw codedError('ERR_BUFFER_OUT_OF_BOUNDS', 'Attempt to access memory outside buffer bounds', RangeError);
  if (offset < 0 || offset > length - width) throw outOfRange('offset', `>= 0 and <= ${length - width}`, offset);
}
