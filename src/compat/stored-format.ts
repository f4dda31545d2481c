import { UsageError } from '../options/usage-error.js';

/** A parsed document from a stored file. */
export type Stored = Readonly<Record<string, unknown>>;

/**
 * The migration steps for each stored file format. A document declares its version in `schemaVersion`. A history is
 * version 1 unless its first line is a header such as `{"schemaVersion":2,"kind":"history"}`.
 *
 * Add a step when a field is removed or changes meaning. The first step upgrades version 1 to version 2, and so on.
 * No format has needed one, because releases have only added fields, which older readers ignore. A reader therefore
 * also gets documents that lack newer fields. Its schema gives those a default, and `reports.ts` and `artifacts.ts`
 * derive the ones for which a default is not enough.
 */
export const storedFormats = {
  report: [],
  failure: [],
  history: [],
  hunts: [],
} as const satisfies Readonly<Record<string, readonly Step[]>>;

export type Step = (document: Stored) => Stored;

/**
 * Migrates a document to the latest version of its format.
 * @param steps the migration steps of the format
 * @param file the file name for error messages
 * @throws UsageError if the version is missing or newer than this release supports
 */
export function migrate(document: Stored, steps: readonly Step[], file: string): Stored {
  const { schemaVersion: version } = document;
  const newest = steps.length + 1;
  if (typeof version !== 'number' || !Number.isSafeInteger(version) || version < 1) {
    throw new UsageError(`${file} has no schema version.`, "Expected 'schemaVersion' to be a positive integer.");
  }
  if (version > newest) {
    const message = `${file} has schema version ${version}, but this splitbrain supports versions up to ${newest}.`;
    throw new UsageError(message, 'It was written by a newer release. Upgrade splitbrain to read it.');
  }
  const changed = steps.slice(version - 1).reduce((older, step) => step(older), document);
  return version === newest ? document : { ...changed, schemaVersion: newest };
}
