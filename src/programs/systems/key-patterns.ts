/** In a system.yaml, `*` in a key stands for any text. */

/** Returns the source of a regular expression for the keys, with `wildcard` in place of each `*`. */
export function keySource(pattern: string, wildcard: string): string {
  return pattern.replace(/[^\w\s*]/g, '\\$&').replaceAll('*', wildcard);
}

export function matchesKey(pattern: string, key: string): boolean {
  return new RegExp(`^${keySource(pattern, '.*')}$`).test(key);
}
