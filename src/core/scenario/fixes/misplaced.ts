import { synonymsOf } from '../../options/synonyms.ts';
import type { Shapes } from '../fields/shape.ts';
import { RUN_FIELDS, SCENARIO_FIELDS } from '../fields/table.ts';
import { entryOf, type MapEntry } from '../text/tree.ts';
import { type Fix, offering, removing, renamedTo, rewriting } from './fix.ts';

/** Names that other tools give to the map of a protocol's options. */
const OPTION_MAPS =
  /^(params|parameters|config|configuration|settings|opts|args|arguments|tuning|(protocol|raft)[-_]?\w*)$/i;

/** A larger map holds data rather than options, and trying to move it would parse the file once for each entry. */
const MOST_OPTIONS = 50;

/** Fields that mean the same in any section: a few words, and compounds such as `electionTimeout`. */
const SPECIFIC = /^(seeds?|settle|workload|always|eventually)$|[a-z][A-Z]/;

/** Synonyms that need their section: at the top level, `processes` may be clients or nodes. */
const VAGUE = /^(num|number|threads|workers|processes|frequency|interval|lag|down(time)?|(heal|restart)[-_]?after)$/i;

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
    shape.kind === 'section' && name !== section && name !== 'explore' ? [{ name, fields: shape.fields }] : [],
  );
  const exact = homes.filter(({ fields }) => Object.hasOwn(fields, key));
  // At the top level, the exact name of a nested field is likelier than a typo, such as `seeds` for `steps`.
  const rank = section === '' && synonymsOf(key, Object.keys(SCENARIO_FIELDS)).length === 0 ? -0.5 : 1;
  const isGuess = dependsOnPlace(key, section);
  const fixes = exact.map(({ name }) =>
    moved([name, key], { rank, isGuess, isPartial: true, words: `It belongs under '${name}'.` }),
  );
  const own = Object.hasOwn(SCENARIO_FIELDS, section) ? (SCENARIO_FIELDS as Shapes)[section] : undefined;
  for (const [name, shape] of Object.entries(own?.kind === 'section' ? own.fields : {})) {
    if (shape.kind === 'section' && Object.hasOwn(shape.fields, key))
      fixes.push(moved([section, name, key], { rank: 0.9 }));
  }
  if (section !== '' && Object.hasOwn(SCENARIO_FIELDS, key))
    fixes.push(moved([key], { isGuess: section === 'clients' && key === 'nodes' }));
  if (section === 'protocol' && synonymsOf(key, ['nodes']).length > 0) fixes.push(moved(['nodes'], { isGuess: true }));
  // At the top level, an option competes with the field that has its name, or else with a synonym: `replicas` or `nodes`.
  const optionRank = section === '' && exact.length === 0 ? 0 : rank;
  if (section !== 'protocol')
    fixes.push(moved(['protocol', key], { isGuess: isGuess || exact.length > 0, rank: optionRank }));
  if (section === '' && value.kind === 'map' && value.entries.length <= MOST_OPTIONS) {
    const isCertain = OPTION_MAPS.test(key);
    fixes.push({
      edits: [{ kind: 'move', at, path: ['protocol'], isSpread: true }],
      words: "The protocol's options belong under 'protocol', as in 'protocol: { use: NAME, OPTION: VALUE }'.",
      shows: 'protocol',
      isGuess: !isCertain && key !== /\b(?:protocol|use): +([\w-]+)/.exec(keySpan.source.text)?.[1],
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
  if (exact.length > 0) return [...fixes, ...intoFaultAbove(entry, rank)];
  if (value.kind === 'scalar' && synonymsOf(key, ['nodes']).length > 0) {
    // If `replica` is one of several roles, `replicas: 3` is not the total.
    const field = `nodes: { ${key.replace(/s$/, '')}: ${value.text} }`;
    fixes.push({ edits: [rewriting(entry, [field])], words: `'${field}'`, isGuess: true, rank: -1 });
  }
  // A word such as `chaos` may mean `nemesis` too, but only scheduled faults have a time.
  const isSchedule = value.kind === 'list' && value.items.some((item) => item.kind === 'map' && entryOf(item, 'at'));
  if (isSchedule && synonymsOf(key, ['faults']).length > 0)
    fixes.push({ ...renamedTo(keySpan, key, 'faults'), rank: -1 });
  const synonyms = homes.flatMap(({ name, fields }) =>
    synonymsOf(key, Object.keys(fields)).map((field) => {
      return moved([name, field], { rank: 1.5, isGuess: renamedTo(keySpan, key, field).isGuess || VAGUE.test(key) });
    }),
  );
  return [...fixes, ...synonyms];
}

/** The `loss` of a disk is not that of the network, and a `timeout` at the top level may be that of the run. */
function dependsOnPlace(key: string, section: string): boolean {
  const isAboutWholeRun = section === '' || section === 'run';
  return isAboutWholeRun ? VAGUE.test(key) || synonymsOf(key, Object.keys(RUN_FIELDS)).length > 0 : !SPECIFIC.test(key);
}

/** A top-level `for` right below a fault in block style may be a line of that fault that has lost its indentation. */
function intoFaultAbove({ keySpan: { source, start } }: MapEntry, rank: number): readonly Fix[] {
  const above = source.text.slice(0, start).trimEnd().split('\n');
  const heading = above.findLast((line) => /^\w/.test(line)) ?? '';
  const indent = /^[ -]+(?=\w)/.exec(above.at(-1)!)?.[0];
  if (indent === undefined || !/^(faults|nemesis):/.test(heading)) return [];
  const edit = { kind: 'replace', start, was: '', text: ' '.repeat(indent.length) } as const;
  return [{ ...offering('Indent it if it belongs to the fault above.', edit), rank }];
}
