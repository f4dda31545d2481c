import type { Fields } from '../../options/fields.ts';
import { isNull, type MapEntry } from '../text/tree.ts';

/**
 * Whether an entry is a `null` that had no value of a protocol's option to remove. The merge leaves such an entry,
 * because it does not know the options. If the default is null, then null is a value of the option.
 */
export function asksForDefault({ key, value }: MapEntry, options: Fields): boolean {
  return isNull(value) && Object.hasOwn(options, key) && options[key]!.default !== null;
}
