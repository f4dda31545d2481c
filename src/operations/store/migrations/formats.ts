import { UsageError } from '../../../core/options/usage-error.ts';
import type { Stored } from './stored.ts';

/** Upgrades a document from one version of its format to the next. */
export type Step = (document: Stored) => Stored;

/**
 * Migrates a document to the latest version of its format. A document declares its version in `schemaVersion`.
 *
 * @param steps the first upgrades version 1 to version 2, and so on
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
