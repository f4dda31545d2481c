// Recognises the errors that a program gets only because the simulator lacks a part of Node.
import nodeGlobals from '../node-api/globals.json' with { type: 'json' };
import { current } from './state.js';

/**
 * Returns the full name of the member or global that Node 20 lacks, if its absence has caused the error. Having read
 * such a member is not enough, because packages test for them.
 *
 * @param failingLine returns the line of the bundle at which the program got the error
 */
export function newerMemberIn(error: unknown, failingLine: () => string): string | undefined {
  const absent = nodeGlobals.newer.split(' ').filter((name) => current.global[name] === undefined);
  if (error instanceof ReferenceError) return absent.find((name) => error.message === `${name} is not defined`);
  if (!(error instanceof TypeError)) return undefined;
  const words = error.message.split(/\W+/);
  const named = [...current.newerMembers].find(([name]) => words.includes(name));
  const mayBeOfUndefined = words.includes('undefined') || Reflect.get(error, 'code') === 'ERR_INVALID_ARG_TYPE';
  if (named !== undefined || !mayBeOfUndefined) return named?.[1];
  // The message does not say what was undefined, so the line must show a use of the member that fits the message.
  const property = /\(reading '(\w+)'\)/.exec(error.message)?.[1];
  const line = failingLine();
  const isUsed = (name: string) => usePattern(name, property).test(line);
  const used = [...current.newerMembers].find(([name]) => isUsed(name));
  return used?.[1] ?? absent.find((name) => isUsed(`global\\w*\\.${name}`));
}

/** Matches a read of that property of the member, or else the member as a base class or as the only argument. */
function usePattern(name: string, property: string | undefined): RegExp {
  // The bundler adds a number to a name that several modules declare.
  const member = `\\b${name}\\d*`;
  return new RegExp(
    property === undefined ? `(extends |\\()[\\w$.]*${member}( \\{|\\))` : `${member}\\.${property}\\b`,
  );
}

/** Returns the feature that an error of the engine names, if the bundle lacks that feature. */
export function gapNamedBy(error: unknown): string | undefined {
  const isResolve = error instanceof TypeError && /import_?meta\w*\.resolve is not a function/i.test(error.message);
  return isResolve ? 'import.meta.resolve' : undefined;
}
