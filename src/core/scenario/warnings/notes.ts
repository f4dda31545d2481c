// Only a user's own file gets these notes. A hunt discards a generated scenario that has a new warning or note, so a
// note in `assemble` would keep it from trying valid scenarios.

import type { Scenario } from '../scenario.ts';
import { Problems } from '../text/problem.ts';
import { type Expanded, type Note, unusedKeys } from './ignored-settings.ts';
import { shortTimeouts } from './short-timeouts.ts';

/** Adds the notes to the scenarios of one file. Variants share a note, so that a report can print it once. */
export function withNotes(chosen: readonly Expanded[], isStored: boolean, problems: Problems): readonly Scenario[] {
  const byMessage = new Map<string, Note>();
  return chosen.map((each): Scenario => {
    const own = new Problems();
    const ofFile = unusedKeys(each, chosen).map((note) => byMessage.getOrInsert(note.message, note));
    for (const { at, message, suggestion } of ofFile)
      own.warning(at, message, { suggestion, isNote: true, code: 'ignored-setting' });
    // A saved failure may need its short timeouts, and a stored sweep must keep its verdict.
    const isRecorded = isStored || each.scenario.savedBy !== undefined;
    const isNegativeControl = each.scenario.expect.violated.length > 0;
    for (const { at, message, suggestion } of isRecorded ? [] : shortTimeouts(each))
      own.warning(at, message, { suggestion, ...(isNegativeControl && { isNote: true }) });
    problems.include(own);
    const warnings = [...(each.scenario.warnings ?? []), ...own.warnings];
    return warnings.length === 0 ? each.scenario : { ...each.scenario, warnings };
  });
}
