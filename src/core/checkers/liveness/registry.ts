import { areMet, builtIn } from '../property.ts';
import { allDecided } from './all-decided.ts';
import { converged } from './converged.ts';
import { eventualStrongAccuracy } from './eventual-strong-accuracy.ts';
import { membersChanged } from './members-changed.ts';
import { oneLeader } from './one-leader.ts';
import { progress } from './progress.ts';
import type { LivenessProperty } from './property.ts';
import { readsConverge } from './reads-converge.ts';
import { someDecided } from './some-decided.ts';
import { strongCompleteness } from './strong-completeness.ts';
import { transactionsDecided } from './transactions-decided.ts';

/** The protocol-independent liveness properties, in display order. None may keep a message, which its receiver may modify. */
export const livenessProperties: readonly LivenessProperty[] = builtIn([
  progress,
  oneLeader,
  allDecided,
  converged,
  readsConverge,
  strongCompleteness,
  eventualStrongAccuracy,
  someDecided,
  transactionsDecided,
  membersChanged,
]);

/** The part of a protocol definition that holds its custom liveness properties. */
interface Owner {
  readonly monitors?: Readonly<Record<string, LivenessProperty>>;
}

/**
 * Returns the liveness properties available for a protocol. A custom property overrides a built-in one with the same
 * name.
 */
export function livenessOf({ monitors = {} }: Owner): readonly LivenessProperty[] {
  return [...livenessProperties.filter(({ name }) => !Object.hasOwn(monitors, name)), ...Object.values(monitors)];
}

export function findLiveness(name: string, protocol: Owner): LivenessProperty | null {
  return livenessOf(protocol).find((property) => property.name === name) ?? null;
}

/** @internal Returns the liveness properties that apply to programs that report these kinds of observation. */
export function reportedLivenessOf({ monitors = {} }: Owner, kinds: readonly string[] | undefined): readonly string[] {
  return Object.values(monitors).flatMap(({ name, needs }) =>
    needs !== undefined && areMet(needs, kinds) ? name : [],
  );
}
