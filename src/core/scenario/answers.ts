import { describe } from '../protocol/check-rules.ts';

/**
 * The error raised when a function in a protocol definition throws or returns an invalid value. The error message names
 * the function.
 */
export class DefinitionError extends Error {
  override readonly name = 'DefinitionError';
}

/**
 * Calls a function of a protocol definition, which may be user code, and wraps any exception in a `DefinitionError`.
 */
export function answerOf<Answer>(field: string, ask: () => Answer): Answer {
  try {
    return ask();
  } catch (error) {
    throw new DefinitionError(`${field}() failed: ${String(error)}`);
  }
}

/**
 * Calls a protocol definition function that returns a list of names. Returns undefined if the function is absent or
 * returns nothing. A single string is treated as a one-element list, because protocol files may not be type-checked.
 */
export function namesFrom(field: string, ask: () => unknown): readonly string[] | undefined {
  const answer = answerOf(field, ask);
  if (answer === undefined || answer === null) return undefined;
  if (typeof answer === 'string') return [answer];
  if (Symbol.iterator in Object(answer)) return [...(answer as Iterable<string>)];
  throw new DefinitionError(`${field}() returned ${describe(answer)}; expected a list of names, such as ['a-name']`);
}
