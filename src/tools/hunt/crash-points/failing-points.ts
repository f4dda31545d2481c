import type { Fact } from '../../../core/runner/facts/facts.ts';
import type { RunResult } from '../../../core/runner/scenario-result.ts';
import { findingName } from '../../../core/verdicts/verdicts.ts';
import type { Attempt } from './plan.ts';

const PLACES_NAMED = 12;

/** Lists the points of each finding that is known in every window, because several mistakes can have one symptom, such as a lost write. */
export class FailingPoints {
  /** The types of fault, by finding and then by operation. */
  private readonly faults = new Map<string, Map<string, Set<string>>>();

  add({ name, point }: Attempt, { violations }: RunResult): void {
    const place = `${point.isStore ? 'store' : point.call} ${point.file}`;
    for (const violation of violations.filter(({ known, window }) => known && window === undefined)) {
      const places = this.faults.getOrInsertComputed(findingName(violation), () => new Map());
      places.getOrInsertComputed(place, () => new Set()).add(name);
    }
  }

  get facts(): readonly Fact[] {
    return [...this.faults].map(([finding, places]) => {
      const named = [...places].slice(0, PLACES_NAMED).map(([place, names]) => `${place} (${[...names].join(', ')})`);
      const more = places.size > PLACES_NAMED ? `, and ${places.size - PLACES_NAMED} more` : '';
      const remedy =
        "To accept only some of them, remove it from 'expect.known', and copy entries from the next report";
      return { kind: 'known-points', message: `faults at ${named.join(', ')}${more} led to ${finding}`, remedy };
    });
  }
}
