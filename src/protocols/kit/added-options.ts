// A release may add an option whose name a protocol derived from ours already uses for something else. The derived
// protocol then keeps the name, and the built-in code sees the default of its own option.
import type { Fields } from '../../options/fields.js';

/** The key under which a scenario's options hold the defaults of the built-in options that they hide. */
export const HIDDEN_OPTIONS = '$hidden';

/** Built-in code must read every option that has `since` through this function. */
export function addedOption<Options extends object, Name extends keyof Options>(
  options: Options,
  name: Name,
): Options[Name] {
  const hidden = (options as { readonly [HIDDEN_OPTIONS]?: Options })[HIDDEN_OPTIONS];
  return hidden !== undefined && name in hidden ? hidden[name] : options[name];
}

export function addedNamesOf(options: Fields): readonly string[] {
  return Object.keys(options).filter((name) => options[name]!.since !== undefined);
}

/**
 * Returns the added options that a derived protocol has declared itself. A copy of the built-in declaration, such as
 * one with another default, keeps `since`, and so remains the built-in option.
 */
export function hiddenBy(derived: Fields, builtIn: Fields): Fields {
  const isHidden = (name: string) => Object.hasOwn(derived, name) && derived[name]!.since === undefined;
  return Object.fromEntries(
    Object.entries(builtIn).filter(([name, { since }]) => since !== undefined && isHidden(name)),
  );
}
