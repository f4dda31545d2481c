import { asSeconds } from '../base/text/written-durations.ts';
import type { FaultEntry, NemesisEntry } from '../faults/fault.ts';
import { faultOf } from '../faults/traits.ts';
import type { Microseconds } from '../sim/message.ts';
import type { Scenario } from './scenario.ts';
import { latest } from './sections/faults/schedule.ts';
import type { Problems } from './text/problem.ts';
import { isNone, type MapTree, type Span, treeAt, valueAt } from './text/tree.ts';

type Entry = FaultEntry | NemesisEntry;

/** Reports each fault whose `for` the settle phase would cut short in every seed. */
export function refuseFaultsCutShort(scenario: Scenario, tree: MapTree, problems: Problems): void {
  const { faults, nemesis, run } = scenario;
  // A shrunk run ends at its violation. A search sets its values with flags, and judges those that do not fit.
  const find = valueAt(tree, 'find');
  if (scenario.savedBy !== undefined || (find !== null && !isNone(find))) return;
  // The user has not chosen the durations of a named mix.
  const entries: readonly Entry[] = [...faults, ...(nemesis?.mix === undefined ? (nemesis?.entries ?? []) : [])];
  // With a `heal`, `for` is only an upper limit.
  if (entries.some((entry) => faultOf(entry).endsOthers)) return;
  for (const entry of entries) {
    const { lasts } = entry;
    if (lasts === null || lasts === 'forever') continue;
    const { earliestUs, latestUs } = lastStartOf(entry, run.forUs);
    if (earliestUs + lasts.min <= run.forUs) continue;
    const left = asSeconds(Math.max(0, run.forUs - earliestUs));
    const longer =
      latestUs === null
        ? `above ${asSeconds(earliestUs + latest(lasts))}`
        : `to ${asSeconds(latestUs + latest(lasts))} or more`;
    const message = `the settle phase would end this fault after at most ${left} of its ${asSeconds(lasts.min)}`;
    problems.error(placeOfLength(entry, tree), message, {
      suggestion: `Raise 'run.for' ${longer}, or shorten the fault. To end it with the fault phase, write 'for: settle'.`,
    });
  }
}

interface Start {
  readonly earliestUs: Microseconds;
  /** Null if a trigger or the nemesis decides. */
  readonly latestUs: Microseconds | null;
}

/** Returns when a fault starts, or when its last repetition does if it has a number of them. */
function lastStartOf(entry: Entry, forUs: Microseconds): Start {
  if (!('timing' in entry)) {
    const delayUs = entry.often.kind === 'when' ? entry.often.trigger.delayUs : 0;
    return { earliestUs: Math.max(entry.between.firstUs, delayUs), latestUs: null };
  }
  const { timing } = entry;
  if (timing.kind !== 'at') return { earliestUs: timing.kind === 'when' ? timing.trigger.delayUs : 0, latestUs: null };
  const { at, times = 1, repeatUs = 0 } = timing;
  const repeatingUs = (times - 1) * repeatUs;
  // Repetitions that never start have their own warning.
  const lastUs = at.min + repeatingUs < forUs ? repeatingUs : 0;
  return { earliestUs: at.min + lastUs, latestUs: latest(at) + repeatingUs };
}

/** Finds the `for` of an entry such as `faults[2]`. The entries of a nemesis may be under `nemesis.faults`. */
function placeOfLength({ path }: Entry, tree: MapTree): Span {
  const [name = '', index] = path.split(/[[\]]/);
  const section = treeAt(tree, `${name}.faults`) ?? treeAt(tree, name) ?? tree;
  const item = (section.kind === 'list' ? section.items[Number(index)] : undefined) ?? section;
  return ((item.kind === 'map' ? valueAt(item, 'for') : null) ?? item).span;
}
