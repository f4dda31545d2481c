import { nearest } from '../text/nearest.js';

/** Returns each unknown option that has a value, with advice. */
export function unknownOptions(options: object, known: readonly string[]): (readonly [name: string, advice: string])[] {
  const unknown = Object.entries(options).filter(([name, value]) => value !== undefined && !known.includes(name));
  return unknown.map(([name]) => {
    const meant = nearest(name, known);
    return [name, meant === null ? `Options: ${known.join(', ')}.` : `Did you mean '${meant}'?`];
  });
}

/** Makes a function warn of unknown options in the argument at `position`. A refusal would break existing programs. */
export function withOptions<Call extends (...args: never[]) => unknown>(
  name: string,
  call: Call,
  known: readonly string[],
  position = 1,
): Call {
  // A program may call the function in a loop.
  const printed = new Set<string>();
  const printOnce = (text: string) => {
    if (!printed.has(text)) console.warn(text);
    printed.add(text);
  };
  const checking = (...args: never[]) => {
    const { onWarning, ...options } = (args[position] ?? {}) as { onWarning?: typeof printOnce };
    for (const [key, advice] of unknownOptions(options, known))
      (onWarning ?? printOnce)(`warning: ${name} ignores the unknown option '${key}'. ${advice}`);
    return call(...args);
  };
  return Object.defineProperty(checking, 'name', { value: name }) as Call;
}
