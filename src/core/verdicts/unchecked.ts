// A result lists the checks that got no verdict. Every report words them with these functions.
import { plural } from '../base/text/quantities.ts';

export const CHECK_KINDS = ['safety', 'liveness', 'mark', 'bound', 'violation'] as const;

export const CAUSES = [
  'options',
  'violated',
  'list',
  'replaced',
  'no-settle',
  'no-load',
  'lost-role',
  'idle',
  'later-fault',
  'no-time',
] as const;

/** A check that the scenario would usually have, and that got no verdict. */
export interface UncheckedProperty {
  readonly name: string;
  readonly kind: (typeof CHECK_KINDS)[number];
  /** Set if only this part of the check is missing, such as `after settle`. */
  readonly part?: string;
  readonly cause: (typeof CAUSES)[number];
  /** Completes the sentence "It was not checked, because …". */
  readonly reason: string;
  /** Set if another diagnostic describes this entry, so that a report does not print it twice. */
  readonly hasOwnNote?: true;
}

/** The checks that are missing for one reason. */
export type UncheckedGroup = readonly UncheckedProperty[];

const NAMED_IN_BRIEF = 2;

/** Groups the entries that a report prints. */
export function groupedByReason(unchecked: readonly UncheckedProperty[]): readonly UncheckedGroup[] {
  const printed = unchecked.filter(({ hasOwnNote }) => !hasOwnNote);
  // A brief line counts the properties of one kind.
  const keyOf = ({ kind, cause, reason }: UncheckedProperty) => (cause === 'violated' ? kind + reason : reason);
  return [...Map.groupBy(printed, keyOf).values()];
}

/** Formats a line, as in `progress, because no coordinator is left`. */
export function lineText(line: UncheckedGroup): string {
  return `${line.map(titleOf).join(', ')}, because ${line[0]!.reason}`;
}

/** Like `lineText`, but shortens a line that the author chose with a list in `expect`. */
export function briefLineText(line: UncheckedGroup): string {
  const { kind, cause, reason } = line[0]!;
  if (cause !== 'list' && cause !== 'violated') return lineText(line);
  const named = line.slice(0, NAMED_IN_BRIEF).map(titleOf).join(' and ');
  const all = plural(line.length, `${kind} property`, `${kind} properties`);
  return `${line.length > NAMED_IN_BRIEF ? `${all}, such as ${named}` : named}, because ${reason}`;
}

function titleOf({ name, part }: UncheckedProperty): string {
  return part === undefined ? name : `${name} ${part}`;
}
