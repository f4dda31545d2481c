import picomatch from 'picomatch';

/** The characters that make an argument a glob pattern. Shells do not expand patterns on Windows or inside quotes. */
const special = /[*?[{]/;

export function isPattern(argument: string): boolean {
  return special.test(argument);
}

/** Returns the leading directories of a pattern that contain no special characters. The search starts there. */
export function fixedPrefix(pattern: string): string {
  const parts = pattern.split('/');
  const firstSpecial = parts.findIndex((part) => special.test(part));
  return parts.slice(0, firstSpecial).join('/') || (pattern.startsWith('/') ? '/' : '.');
}

/**
 * Compiles a glob for paths with forward slashes. `*` and `?` match within one directory, `**` crosses directories,
 * `[ab]` matches one of the characters, and `{a,b}` matches one of the words. All other characters are literal.
 */
export function patternToRegExp(pattern: string): RegExp {
  const glob = pattern
    .replace(/\[[^\]]+\]|[\\()|"+]/g, (found) => (found.length === 1 ? `\\${found}` : found))
    // In picomatch, `**` crosses directories only as a whole path segment. Here `dir/**.yaml` does so too.
    .replace(/\*\*(?=[^/])|(?<=[^/])\*\*/g, '{*,*/**/*}');
  return picomatch.makeRe(glob, { dot: true, posix: true, nonegate: true, noextglob: true });
}
