import type { Field, Fields, ValuesOf } from '../../options/fields.ts';
import { type Preset, settingAt } from '../../protocol/presets/preset.ts';
import type { Problems } from '../text/problem.ts';
import { readSection } from '../text/section.ts';
import { isNothing, type MapTree, type Tree } from '../text/tree.ts';

/**
 * Reads the configuration keys that the preset models, and adjusts their values as the real product does.
 *
 * @param base the values of the settings that are not given, instead of their defaults
 */
export function settingsOf(
  preset: Preset,
  given: MapTree,
  problems: Problems,
  base?: ValuesOf<Fields>,
): ValuesOf<Fields> {
  const byName = new Map(given.entries.map((entry) => [settingAt(preset, entry.key), entry]));
  const entries = [...byName].flatMap(([key, entry]) =>
    key === null || isNothing(entry.value)
      ? []
      : { ...entry, key, value: asProductReads(entry.value, preset.settings[key]!, preset.units?.[key]) },
  );
  const withDefaults = readSection({ ...given, entries }, preset.settings, `preset ${preset.name}`, problems);
  const own = Object.fromEntries(entries.map(({ key }) => [key, withDefaults[key]]));
  const read = { ...withDefaults, ...base, ...own } as ValuesOf<Fields>;
  const changes = Object.entries(preset.adjusted?.(read) ?? {}).filter(([name, value]) => value !== read[name]);
  if (changes.length > 0) {
    const used = changes.map(([name, value]) => `${name} ${value} instead of ${read[name]}`).join(' and ');
    problems.warning(given.span, `the preset adjusts these settings as ${preset.name} does, and uses ${used}`);
  }
  return { ...read, ...Object.fromEntries(changes) } as ValuesOf<Fields>;
}

/**
 * Accepts the products' own spellings: flags as in YAML 1.1 (Patroni) and Go (etcd), choices in any case, numbers with
 * PostgreSQL's units, and quoted numbers, which templates often produce.
 */
function asProductReads(tree: Tree, { kind }: Field, units: Readonly<Record<string, number>> = {}): Tree {
  if (tree.kind !== 'scalar') return tree;
  if (kind === 'count') {
    if (/^\+?\d{1,15}$/.test(tree.text)) return { ...tree, value: Number(tree.text) };
    const [, amount, unit = ''] = /^(\d{1,15}(?:\.\d+)?) *([a-z]+)$/.exec(tree.text) ?? [];
    if (!Object.hasOwn(units, unit)) return tree;
    const value = Math.round(Number(amount) * units[unit]!);
    return { ...tree, value, text: String(value) };
  }
  const text = tree.text.toLowerCase();
  if (!/^(yes|no|on|off|t(rue)?|f(alse)?|1|0)$/.test(text)) return { ...tree, value: text, text };
  const value = /^(yes|on|t|1)/.test(text);
  return { ...tree, value, text: String(value) };
}
