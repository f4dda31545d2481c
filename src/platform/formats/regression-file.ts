import { type Document, writeDocument } from '../../scenario/text/document.js';
import { version } from '../../version.js';

/** Formats a saved failure. It records this release, so that a later one can migrate it. */
export function writeRegression({ scenario, ...fields }: Document, comment: readonly string[]): string {
  return writeDocument({ scenario, savedBy: version, ...fields }, comment);
}
