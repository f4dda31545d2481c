const encoder = new TextEncoder();

/**
 * Whether an absolute path matches the pattern of a disk fault. `*` stands for any part of one name, and the name `**`
 * for any number of names. A pattern without a leading slash may begin in any directory, and a pattern that matches a
 * directory matches everything in it.
 *
 * @param path has one character per byte
 */
export function matchesPath(pattern: string, path: string): boolean {
  const namesIn = (text: string) => text.split('/').filter((name) => name !== '' && name !== '.');
  const bytes = Array.from(encoder.encode(pattern), (byte) => String.fromCharCode(byte)).join('');
  const wanted = [...(pattern.startsWith('/') ? [] : ['**']), ...namesIn(bytes), '**'];
  return matches(wanted, namesIn(path), '**', (part, name) => matches(part, name, '*', (a, b) => a === b));
}

/** After a mismatch, only the last wildcard needs to take more, so the time is at most quadratic. */
function matches(
  pattern: ArrayLike<string>,
  items: ArrayLike<string>,
  wildcard: string,
  fits: (wanted: string, item: string) => boolean,
): boolean {
  let [next, afterWildcard, taken] = [0, -1, 0];
  for (let at = 0; at < items.length;) {
    if (pattern[next] === wildcard) [afterWildcard, taken] = [++next, at];
    else if (next < pattern.length && fits(pattern[next]!, items[at]!)) [next, at] = [next + 1, at + 1];
    else if (afterWildcard < 0) return false;
    else [next, at] = [afterWildcard, ++taken];
  }
  while (pattern[next] === wildcard) next += 1;
  return next === pattern.length;
}
