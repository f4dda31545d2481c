import { disrupts, faultOf } from '../../faults/traits.js';
import type { ScenarioResult } from '../../runner/result.js';
import { episodeInWords } from '../faults-in-words.js';

/** If a scenario has more kinds of fault than this, the default report combines those of its nemesis. */
const GROUPS_AT_MOST = 3;

/** The faults that share a table. */
export interface FaultGroup {
  readonly title: string;
  readonly episodes: number;
  /** The scenario's fault entries that belong to this group. */
  readonly entries: ReadonlySet<string>;
}

/** Groups the fault entries that have the same description. Different entries of `faults` are never combined. */
export function faultGroupsOf(result: ScenarioResult, verbose: boolean): readonly FaultGroup[] {
  const byTitle = new Map<string, { episodes: number; entries: Set<string> }>();
  for (const fired of result.evidence.fired.values()) {
    const title = episodeInWords(result, fired);
    const group = byTitle.get(title) ?? { episodes: 0, entries: new Set() };
    group.episodes += fired.episodes;
    group.entries.add(fired.entry);
    byTitle.set(title, group);
  }
  const groups = [...byTitle].map(([title, group]) => ({ title, ...group }));
  const scripted = groups.filter(({ entries }) => result.scenario.faults.some(({ path }) => entries.has(path)));
  const random = groups.filter((group) => !scripted.includes(group));
  const areFew = verbose || groups.length <= GROUPS_AT_MOST || random.length <= 1;
  return areFew ? groups : [...scripted, together(random)];
}

function together(groups: readonly FaultGroup[]): FaultGroup {
  return {
    title: `random faults of ${groups.length} kinds`,
    episodes: groups.reduce((sum, { episodes }) => sum + episodes, 0),
    entries: new Set(groups.flatMap(({ entries }) => [...entries])),
  };
}

/** Whether all faults of a group slow the service or lose messages, and none stops a node or cuts a link. */
export function onlyDegrades({ entries }: FaultGroup, { faults, nemesis }: ScenarioResult['scenario']): boolean {
  const own = [...faults, ...(nemesis?.entries ?? [])].filter(({ path }) => entries.has(path));
  return own.length > 0 && own.every((entry) => faultOf(entry).degrades && !disrupts(entry));
}
