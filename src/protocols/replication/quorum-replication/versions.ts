/**
 * A replica's value for a key. Its version is the pair (`number`, `session`): a writer picks a higher number than any
 * that it finds, and the session breaks ties (Lynch & Shvartsman 1997). A session issues one write at a time, so
 * versions are unique.
 */
export interface Entry {
  readonly number: number;
  readonly session: number;
  /** The sequence number of the write within its session. */
  readonly sequence: number;
  readonly value: unknown;
}

export type Version = Pick<Entry, 'number' | 'session'>;

/**
 * Returns a positive number if `a` is newer, and 0 if the versions are equal. A missing version is older than any
 * existing version.
 */
export function compareVersions(a: Version | null | undefined, b: Version | null | undefined): number {
  if (!a || !b) return Number(Boolean(a)) - Number(Boolean(b));
  return a.number - b.number || a.session - b.session;
}

export function formatVersion(version: Version | null | undefined): string {
  return version ? `version ${version.number} (session ${version.session})` : 'no version';
}
