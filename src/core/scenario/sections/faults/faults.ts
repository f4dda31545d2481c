import type { FaultEntry } from '../../../faults/fault.ts';
import { asList } from '../../text/section.ts';
import { isNone, type Tree } from '../../text/tree.ts';
import { type EntryContext, readFaultEntry, type VerbPart } from './fault-entry.ts';

export interface ReadFaults {
  readonly entries: readonly FaultEntry[];
  /** The fault types and their source positions, for use in checks that apply to the whole file. */
  readonly verbs: readonly VerbPart[];
}

export function readFaults(tree: Tree | null, context: EntryContext): ReadFaults {
  const items = tree !== null && isNone(tree) ? [] : asList(tree, 'faults', context.problems);
  // An entry set to `none` keeps its index, so that the names and random streams of the other entries do not change.
  const read = items.map((item, index) => (isNone(item) ? null : readFaultEntry(item, index, context)));
  const known = read.filter((result): result is { entry: FaultEntry; verb: VerbPart } => result !== null);
  return { entries: known.map(({ entry }) => entry), verbs: known.map(({ verb }) => verb) };
}
