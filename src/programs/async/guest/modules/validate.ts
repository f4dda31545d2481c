// Node's checks of arguments. A mistake that Node refuses must not work in a simulation.
import { codedError, invalidType } from './errors.ts';

/** The longest delay of a timer, in milliseconds, and the largest file descriptor. */
export const INT32_MAX = 2 ** 31 - 1;
export const UINT32_MAX = 2 ** 32 - 1;

interface Types {
  boolean: boolean;
  function: (...args: never[]) => unknown;
  number: number;
  string: string;
}

export function outOfRange(name: string, range: string, value: unknown): Error {
  const message = `The value of "${name}" is out of range. It must be ${range}. Received ${String(value)}`;
  return codedError('ERR_OUT_OF_RANGE', message, RangeError);
}

export function invalidValue(name: string, reason: string): Error {
  return codedError('ERR_INVALID_ARG_VALUE', `The argument '${name}' ${reason}`, TypeError);
}

export function ofType<Type extends keyof Types>(type: Type, value: unknown, name: string): Types[Type] {
  if (typeof value !== type) throw invalidType(name, `of type ${type}. Received ${typeof value}`);
  return value as Types[Type];
}

export function integer(value: unknown, name: string, min = 0, max = Number.MAX_SAFE_INTEGER): number {
  const number = ofType('number', value, name);
  if (!Number.isInteger(number)) throw outOfRange(name, 'an integer', number);
  if (number < min || number > max) throw outOfRange(name, `>= ${min} && <= ${max}`, number);
  return number;
}

export function checkObject(value: unknown, name: string): void {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) throw invalidType(name, 'of type object');
}

/** Checks the options that are set. */
export function checkOptions(options: object, types: Readonly<Record<string, keyof Types>>): void {
  for (const [name, type] of Object.entries(types)) {
    const value = Reflect.get(options, name);
    if (value !== undefined) ofType(type, value, `options.${name}`);
  }
}

export function checkSignal(signal: unknown): void {
  if (signal !== undefined && !('aborted' in Object(signal)))
    throw invalidType('options.signal', 'an instance of AbortSignal');
}

/** Returns the timeout of a socket or a request. Unlike the delay of a timer, one that is too long is shortened. */
export function timeoutOf(value: unknown, name: string): number {
  const ms = ofType('number', value, name);
  if (ms < 0 || !Number.isFinite(ms)) throw outOfRange(name, 'a non-negative finite number', ms);
  if (ms <= INT32_MAX) return ms;
  process.emitWarning(overflowWarning(ms, `Timer duration was truncated to ${INT32_MAX}.`), 'TimeoutOverflowWarning');
  return INT32_MAX;
}

export function overflowWarning(ms: number, consequence: string): string {
  return `${ms} does not fit into a 32-bit signed integer.\n${consequence}`;
}
