// Recognises the text that splitbrain itself writes. Masking it would break the file that contains it.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { AnchorIndex } from '../../../core/base/text/anchors.ts';
import { packageRoot } from '../../../io/package-root.ts';

/** What a key, a status or the name of a metric looks like, such as `failures` in JUnit's XML. */
const NAME = /^[A-Za-z_. -]*[A-Za-z]\d{0,3}$/;
const ANY_REPORT_MAY_HAVE = /^([-+]?[\d., [\]]+|.{1,4})$/s;
/** Up to this number of values, one search for each is faster than one pass for all. */
const FEW_VALUES = 20;

const answers = new Map<string, boolean>();

/**
 * Returns the values that occur in the player, which every HTML report contains, or as a name in splitbrain's code.
 * Any number or very short text may also be a time, a count or the name of a node.
 */
export function ownTextsAmong(values: readonly string[]): ReadonlySet<string> {
  const unknown = [...new Set(values)].filter((value) => !answers.has(value));
  const names = unknown.filter((value) => NAME.test(value));
  const found = new Set([...foundIn('dist/web', 'player.html', unknown), ...foundIn('dist/chunks', '.js', names)]);
  for (const value of unknown) answers.set(value, found.has(value) || ANY_REPORT_MAY_HAVE.test(value));
  return new Set(values.filter((value) => answers.get(value)));
}

function foundIn(folder: string, ending: string, values: readonly string[]): readonly string[] {
  const directory = join(packageRoot(), folder);
  if (values.length === 0 || !existsSync(directory)) return [];
  const files = readdirSync(directory)
    .filter((name) => name.endsWith(ending))
    .map((name) => readFileSync(join(directory, name)));
  if (values.length <= FEW_VALUES) return values.filter((value) => files.some((file) => file.includes(value)));
  const index = new AnchorIndex(values.map((anchor) => ({ anchor })));
  return files.flatMap((file) => index.foundIn(file.toString())).map(({ anchor }) => anchor);
}
