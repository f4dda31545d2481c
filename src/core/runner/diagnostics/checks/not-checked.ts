import { groupedByReason, lineText, type UncheckedGroup } from '../../../verdicts/unchecked.ts';
import type { Finding, Rule } from '../rule.ts';

interface Found extends Finding<'not-checked'> {
  readonly group: UncheckedGroup;
}

/** Repeats a result's `unchecked` for the reports that list only its diagnostics. */
export const notChecked: Rule<Found> = {
  start: () => ({
    finish: ({ unchecked }) => groupedByReason(unchecked).map((group) => ({ kind: 'not-checked', group })),
  }),
  word: ({ group }) => ({ message: `not checked: ${lineText(group)}` }),
};
