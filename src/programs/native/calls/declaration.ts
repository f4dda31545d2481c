/**
 * Each system call declares its arguments, under their names in the manual page. A flag or a command is implemented,
 * ignored for a stated reason, or refused and recorded as a gap. A handler never sees a refused value.
 */

import { CONSTANTS, type Constant } from '../abi/by-name.ts';
import { E, reject } from '../errno.ts';
import type { Call, Thread } from '../kernel/tasks.ts';

export interface Support {
  readonly implemented?: readonly Constant[];
  /** The values that are accepted without effect, with the reason why a correct program can do without the effect. */
  readonly ignored?: Readonly<Partial<Record<Constant, string>>>;
  /** The values that Linux has and the simulator lacks. Each is a gap under its name. */
  readonly missing?: readonly Constant[];
  /** What Linux does with every value that is not listed. Without this field, such a value is a gap. */
  readonly others?: 'invalid' | 'ignored';
  /** Whether programs usually try the missing values, and can do without them; see `Gaps.refuseProbe`. */
  readonly isProbed?: boolean;
  /** The result of a refusal. Default: EINVAL. */
  readonly error?: number;
  /** For `oneOf`, the flags that may be combined with any of the values. */
  readonly modifiers?: readonly Constant[];
}

export interface Argument {
  /** The upper half of the register is undefined for `int` and `uint`. */
  readonly type: 'int' | 'uint' | 'long';
  readonly support?: Support & { readonly isSet: boolean };
  readonly whyUnused?: string;
}

export const int: Argument = { type: 'int' };
export const uint: Argument = { type: 'uint' };
export const long: Argument = { type: 'long' };
export const pointer: Argument = { type: 'long' };

/** A set of flags. */
export function anyOf(support: Support): Argument {
  return { type: 'int', support: { ...support, isSet: true } };
}

/** A command, or another enumeration. */
export function oneOf(support: Support): Argument {
  return { type: 'int', support: { ...support, isSet: false } };
}

/** A set of flags that is implemented completely. */
export function allFlags(...implemented: readonly Constant[]): Argument {
  return anyOf({ implemented, others: 'invalid' });
}

/** An enumeration that is implemented completely. */
export function allValues(...implemented: readonly Constant[]): Argument {
  return oneOf({ implemented, others: 'invalid' });
}

export function unused(whyUnused: string): Argument {
  return { type: 'long', whyUnused };
}

export interface Declaration {
  readonly args: Readonly<Record<string, Argument>>;
  readonly handler: Call;
  /** Sentences for `explain system-calls` about any other difference from Linux. */
  readonly note: string | undefined;
}

export type Declarations = Readonly<Record<string, Declaration>>;

/** The handler gets 0 for any further argument, so an older call can share the handler of a newer one. */
export function syscall(args: Declaration['args'], handler: Call, note?: string): Declaration {
  return { args, handler, note };
}

export function withoutEffect(reason: string): Declaration {
  return syscall({}, () => 0, `Succeeds without effect, because ${reason}.`);
}

type Converter = (register: number, thread: Thread) => number;

export function unionOf(names: readonly Constant[]): number {
  return names.reduce((union, name) => union | CONSTANTS[name], 0);
}

function converterOf(call: string, name: string, support: NonNullable<Argument['support']>): Converter {
  const { isSet, implemented = [], ignored = {}, missing = [], modifiers = [], others, error = E.EINVAL } = support;
  const accepted = [...implemented, ...(Object.keys(ignored) as Constant[])];
  const flags = unionOf(isSet ? accepted : modifiers);
  const values = new Set<number>(isSet ? [0] : accepted.map((each) => CONSTANTS[each]));
  return (register, { kernel, process }) => {
    const rest = register & ~flags;
    if (values.has(rest)) return register | 0;
    const known = missing.find((each) => (isSet ? rest & CONSTANTS[each] : rest === CONSTANTS[each]));
    if (known === undefined && others === 'ignored') return register & flags;
    if (known === undefined && others === 'invalid') reject(error);
    const what = `${call} with ${known ?? `the ${name} ${isSet ? `0x${(rest >>> 0).toString(16)}` : rest}`}`;
    return reject(kernel.gaps[support.isProbed ? 'refuseProbe' : 'refuse'](process, what, error));
  };
}

type Conversion = Argument['type'] | Converter | undefined;

/** Plain types are not functions, because V8 can inline this comparison, but not a call to one of many closures. */
function convert(how: Conversion, register: number, thread: Thread): number {
  if (how === undefined) return 0;
  if (typeof how === 'function') return how(register, thread);
  if (how === 'long') return register;
  return how === 'int' ? register | 0 : register >>> 0;
}

/** Returns a function that converts and checks the six registers, and calls the handler. It allocates nothing. */
export function compileCall(call: string, { args, handler }: Declaration): Call {
  const [toA, toB, toC, toD, toE, toF] = Object.entries(args).map(([name, { type, support }]) =>
    support === undefined ? type : converterOf(call, name, support),
  );
  return (thread, a, b, c, d, e, f) =>
    handler(
      thread,
      convert(toA, a, thread),
      convert(toB, b, thread),
      convert(toC, c, thread),
      convert(toD, d, thread),
      convert(toE, e, thread),
      convert(toF, f, thread),
    );
}
