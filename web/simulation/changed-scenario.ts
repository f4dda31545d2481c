import type { LoadInput } from '../../src/core/scenario/load.ts';
import { type Document, documentOf, writeDocument } from '../../src/core/scenario/text/document.ts';
import type { Order } from '../../src/report/page/opening.ts';

/** Writes a whole scenario for one run, with its variant, planted bug, changes and seed. */
export function changedScenario(input: LoadInput, seed: Order['seed']): string | undefined {
  const document = documentOf(input);
  if (document === null) return undefined;
  const { seeds: _seeds, ...run } = (document.run ?? {}) as Document;
  return writeDocument({ ...document, run: { ...run, seed } }, [`Changed in the player, from ${input.file}.`]);
}
