import type { Model } from './model.ts';
import { builtIn } from './origin.ts';

/** An ID generator. The generator has no sequential specification, because any unused ID is a correct result. */
export const uniqueIdsModel: Model = builtIn({
  name: 'unique-ids',
  about: 'Generates unique IDs.',
  initial: null,
  operations: { generate: { about: 'returns an ID that was not returned before', readOnly: false } },
  perKey: false,
  apply: (state) => ({ state, ok: true, value: null }),
});
