import { version } from '../../../core/base/version.ts';
import { type Document, writeDocument } from '../../../core/scenario/text/document.ts';
import type { Subject } from '../../jobs/subject.ts';
import { storedRegression } from '../secrets/stored-sources.ts';

/** Formats a saved failure. It records this release, so that a later one can migrate it. */
export function writeRegression(
  { scenario, ...fields }: Document,
  comment: readonly string[],
  subject: Subject,
  output: string | undefined,
): string {
  return storedRegression(writeDocument({ scenario, savedBy: version, ...fields }, comment), subject, output);
}

/**
 * Returns where the original scenario of a regression is kept, or the same path for an original. The name does not end
 * in `.yaml`, so that a sweep of the directory does not select the file.
 */
export function originalPathOf(file: string): string {
  return file.replace(/(\.ya?ml|\.original)?$/i, '.original');
}
