import { blank, type Finding, lineAt, type Source } from './source.ts';

/** A family of definitions. Each has its own file, and other files import it or query its traits. */
export interface Vocabulary {
  /** The name of the family, such as `liveness property`. */
  readonly kind: string;
  readonly names: readonly string[];
  /** The directory that holds the definitions. */
  readonly home: string;
  /** The places where a quoted name is allowed, with the reasons. */
  readonly exceptions: readonly Exception[];
}

interface Exception {
  readonly name: string | null;
  readonly path: RegExp;
  /** The pattern that must precede the name. By default, anything may. */
  readonly after?: RegExp;
  readonly because: string;
}

/** Reports quoted names outside their directory, because such files must change whenever the definition does. */
export function checkNames({ kind, names, home, exceptions }: Vocabulary): (source: Source) => readonly Finding[] {
  return ({ path, text }) => {
    // The guest implements Node's API, whose strings have nothing to do with our definitions.
    if (path.startsWith(home) || path.startsWith('src/programs/async/guest/')) return [];
    // Match only whole string literals, so that names inside sentences are ignored.
    return [...blank(text, { strings: 'blank' }).matchAll(/(['"`]) +\1/g)].flatMap(({ 0: found, index }) => {
      const name = text.slice(index + 1, index + found.length - 1);
      const isAllowed = exceptions.some(
        (exception) =>
          (exception.name ?? name) === name &&
          exception.path.test(path) &&
          (exception.after?.test(text.slice(0, index)) ?? true),
      );
      if (!names.includes(name) || isAllowed) return [];
      const advice = `instead of naming the ${kind} '${name}', import its definition, or give all of them a trait and ask for that`;
      return [{ path, line: lineAt(text, index), advice }];
    });
  };
}
