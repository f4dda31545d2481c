import { synonymsOf } from '../../options/synonyms.js';
import type { Shapes } from '../fields/shape.js';
import { SCENARIO_FIELDS } from '../fields/table.js';
import { entryOf, type MapEntry } from '../text/tree.js';
import { type Fix, removing, renamedTo } from './fix.js';

/** Names that other tools give to the map of a protocol's options. */
const OPTION_MAPS =
  /^(params|parameters|config|configuration|settings|opts|args|arguments|tuning|(protocol|raft)[-_]?\w*)$/i;

/**
 * Lists the other places where an unknown field could belong. Most candidates are wrong, and are dropped when the
 * edited file is validated.
 * @param section the path of the map that has the field: empty for the top level
 */
export function otherPlaces(entry: MapEntry, section: string): readonly Fix[] {
  const { key, keySpan, value } = entry;
  const at = keySpan.start;
  const moved = (path: readonly string[], more: Partial<Fix> = {}): Fix => ({
    edits: [{ kind: 'move', at, path }],
    words: path.length === 1 ? 'Move it to the top level.' : `It belongs at '${path.join('.')}'.`,
    // A field that keeps its name at the top level would be shown exactly as the user wrote it.
    ...(path.join('.') !== key && { shows: path[0]! }),
    rank: 1,
    ...more,
  });
  const homes = Object.entries(SCENARIO_FIELDS).flatMap(([name, shape]) =>
    shape.kind === 'section' && name !== section && name !== 'explore'
      ? [{ name, fields: Object.keys(shape.fields) }]
      : [],
  );
  const exact = homes.filter(({ fields }) => fields.includes(key));
  // At the top level, the exact name of a nested field is likelier than a typo, such as `seeds` for `steps`.
  const rank = section === '' && synonymsOf(key, Object.keys(SCENARIO_FIELDS)).length === 0 ? -0.5 : 1;
  const fixes = exact.map(({ name }) =>
    moved([name, key], { rank, isPartial: true, words: `It belongs under '${name}'.` }),
  );
  const own = Object.hasOwn(SCENARIO_FIELDS, section) ? (SCENARIO_FIELDS as Shapes)[section] : undefined;
  for (const [name, shape] of Object.entries(own?.kind === 'section' ? own.fields : {})) {
    if (shape.kind === 'section' && Object.hasOwn(shape.fields, key))
      fixes.push(moved([section, name, key], { rank: 0.9 }));
  }
  if (section !== '' && Object.hasOwn(SCENARIO_FIELDS, key)) fixes.push(moved([key]));
  if (section === 'protocol' && synonymsOf(key, ['nodes']).length > 0) fixes.push(moved(['nodes'], { isGuess: true }));
  if (section !== 'protocol') fixes.push(moved(['protocol', key]));
  if (section === '' && value.kind === 'map') {
    const isCertain = OPTION_MAPS.test(key);
    fixes.push({
      edits: [{ kind: 'move', at, path: ['protocol'], isSpread: true }],
      words: "The protocol's options belong under 'protocol', as in 'protocol: { use: NAME, OPTION: VALUE }'.",
      shows: 'protocol',
      // `params` is also a synonym of `matrix`, which fits only if the values are lists.
      ...(isCertain && value.entries.every((each) => each.value.kind !== 'list')
        ? { isPartial: true, rank: -1 }
        : { rank: 1 }),
    });
  }
  if (section === 'expect') {
    fixes.push(moved(['expect', 'metrics', key]));
    if (value.kind === 'scalar' && value.value === true) {
      const edits = [removing(entry), { kind: 'set', path: ['expect', 'always', '-'], text: key } as const];
      fixes.push({ edits, words: "List it under 'always'.", shows: 'expect', rank: 1 });
    }
  }
  if (section !== '') return fixes;
  // A word such as `chaos` may mean `nemesis` too, but only scheduled faults have a time.
  const isSchedule = value.kind === 'list' && value.items.some((item) => item.kind === 'map' && entryOf(item, 'at'));
  if (isSchedule && synonymsOf(key, ['faults']).length > 0)
    fixes.push({ ...renamedTo(keySpan, key, 'faults'), rank: -1 });
  const synonyms = homes.flatMap(({ name, fields }) =>
    synonymsOf(key, fields).map((field) => {
      return moved([name, field], { rank: 1.5, ...(renamedTo(keySpan, key, field).isGuess && { isGuess: true }) });
    }),
  );
  return [...fixes, ...synonyms];
}
