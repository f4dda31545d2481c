import type { FaultDefinition } from './definition.ts';
import type { FaultEntry } from './fault.ts';
import { faults } from './registry.ts';

type Written = Pick<FaultEntry, 'verb' | 'modifiers'>;

/** A fault entry, or the row of a trace in which the fault starts. */
type EntryOrRow = Partial<Written> | Readonly<Record<string, unknown>>;

const byVerb: ReadonlyMap<string, FaultDefinition> = new Map(faults.map((fault) => [fault.verb, fault]));

/** The fault with this verb, or undefined if there is none. */
export function faultNamed(verb: string): FaultDefinition | undefined {
  return byVerb.get(verb);
}

/**
 * Returns the definition of the fault that a scenario entry uses. The validator has already checked that the definition
 * exists.
 */
export function faultOf({ verb }: Pick<FaultEntry, 'verb'>): FaultDefinition {
  const fault = faultNamed(verb);
  if (fault === undefined) throw new Error(`unknown fault ${verb}`);
  return fault;
}

/**
 * The `network` and `clocks` sections of a scenario act like faults that last for the whole run. Returns the verb of the
 * corresponding fault.
 */
export function verbOfSection(name: NonNullable<FaultDefinition['section']>): string {
  return faults.find(({ section }) => section === name)!.verb;
}

/** Whether a fault with these modifiers is instantaneous. */
export function isMomentary(
  { momentary, momentaryWith = [] }: Pick<FaultDefinition, 'momentary' | 'momentaryWith'>,
  modifiers: Readonly<Record<string, unknown>>,
): boolean {
  return momentary || momentaryWith.some((name) => modifiers[name] !== undefined);
}

/** Whether the faults that this scenario entry injects have a duration. */
export function hasDuration(entry: Written): boolean {
  return !isMomentary(faultOf(entry), entry.modifiers);
}

/** Returns the name of the processes to which the fault is limited, or undefined if it affects whole nodes. */
export function processOf({ modifiers }: EntryOrRow): string | undefined {
  return (modifiers as { readonly process?: string } | undefined)?.process;
}

/** Whether the fault crashes or pauses whole nodes. */
export function stopsNodes(fault: EntryOrRow): boolean {
  return faultNamed(String(fault.verb))?.disables === true && processOf(fault) === undefined;
}

/** Returns true if the fault stops its targets from making progress, either immediately or at their next write. */
export function takesOut(entry: Written): boolean {
  const fault = faultOf(entry);
  return fault.disables === true || fault.disablesLater?.(entry.modifiers) === true;
}

/** Whether the fault crashes or pauses nodes, or cuts links. Recovery is always measured for these faults. */
export function disrupts(entry: Written): boolean {
  return takesOut(entry) || faultOf(entry).cutsLinks === true;
}

/** Whether the fault keeps its targets' processes down until it ends. A paused process is not down. */
export function keepsDown(entry: Written): boolean {
  return stopsNodes(entry) && faultOf(entry).explored !== 'pauses';
}

/** The faults that can make a running node look as if it had stopped: pauses and cut links. */
export const SILENCING_VERBS: readonly string[] = faults
  .filter(({ cutsLinks, explored }) => cutsLinks || explored === 'pauses')
  .map(({ verb }) => verb);

/** Whether a fault asks the leader to pass its role to another node. */
export function isTransfer({ subject }: Pick<FaultEntry, 'subject'>): boolean {
  return subject.kind === 'membership' && subject.change === 'transfer';
}
