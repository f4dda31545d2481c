import type { LoadInput } from '../../../core/scenario/load.ts';
import { type Document, documentOf } from '../../../core/scenario/text/document.ts';
import { dataOf } from '../../../core/scenario/text/tree.ts';
import { isBefore } from './stored.ts';

/** Returns a scenario as that release hashed it for its reports. Before 2.0.0, a variable such as `1.10` became a number. */
export function documentAsHashedBy(version: string, input: LoadInput): Document | null {
  return isBefore(version, '2.0.0') ? documentOf(input, dataOf) : documentOf(input);
}
