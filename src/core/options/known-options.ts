import { nearest } from '../base/text/nearest.ts';
import { UsageError } from './usage-error.ts';

/** @throws UsageError if an unknown option has a value */
export function refuseUnknownOptions(name: string, options: object | undefined, known: readonly string[]): void {
  for (const [key, value] of Object.entries(options ?? {})) {
    // Callers pass `onWarning` to every function, including those that have no warnings.
    if (value === undefined || key === 'onWarning' || known.includes(key)) continue;
    const meant = nearest(key, known);
    const advice = meant === null ? `Options: ${known.join(', ')}.` : `Did you mean '${meant}'?`;
    throw new UsageError(`Unknown option '${key}' of ${name}. ${advice}`);
  }
}

/** Makes an async function reject unknown options in the argument at `position`. */
export function withOptions<Call extends (...args: never[]) => Promise<unknown>>(
  name: string,
  call: Call,
  known: readonly string[],
  position = 1,
): Call {
  const checking = async (...args: never[]) => {
    refuseUnknownOptions(name, args[position], known);
    return call(...args);
  };
  return Object.defineProperty(checking, 'name', { value: name }) as Call;
}
