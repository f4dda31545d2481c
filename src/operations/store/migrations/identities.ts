import type { LoadInput } from '../../../core/scenario/load.js';
import { type Document, documentOf } from '../../../core/scenario/text/document.js';
import { dataOf } from '../../../core/scenario/text/tree.js';
import { isBefore } from './stored.js';

/** Returns a scenario as that release hashed it for its reports. Before 2.0.0, a variable such as `1.10` became a number. */
export function documentAsHashedBy(version: string, input: LoadInput): Document | null {
  return isBefore(version, '2.0.0') ? documentOf(input, dataOf) : documentOf(input);
}
