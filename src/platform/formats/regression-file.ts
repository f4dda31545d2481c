import { type Document, writeDocument } from '../../scenario/text/document.js';
import { version } from '../../version.js';

/** Formats a saved failure. It records this release, so that a later one can migrate it. */
export function writeRegression({ scenario, ...fields }: Document, comment: readonly string[]): string {
  return writeDocument({ scenario, savedBy: version, ...fields }, comment);
}

/**
 * Returns where the original scenario of a regression is kept, or the same path for an original. The name does not end
 * in `.yaml`, so that a sweep of the directory does not select the file.
 */
export function originalPathOf(file: string): string {
  return file.replace(/(\.ya?ml|\.original)?$/i, '.original');
}
