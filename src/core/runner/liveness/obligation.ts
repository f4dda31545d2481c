// The data of liveness: what must come to hold, and the evidence about it. `judge.ts` says what that evidence means.

import type { Scenario } from '../../scenario/scenario.ts';
import { allLiveness, hasDeadline } from '../../scenario/sections/eventually.ts';
import type { Microseconds } from '../../sim/message.ts';

/** Something that must come to hold: a property by one of its deadlines, or a part of the service in the long run. */
export interface Obligation {
  readonly property: string;
  /** Whether the scenario lists the property, the protocol guarantees it, or it only follows from what the nodes do. */
  readonly source: 'listed' | 'promised' | 'implied';
  /** Whether any entry of the property has a deadline. */
  readonly hasDeadline: boolean;
  /** The position in `allLiveness` of the entry in whose times and counts it is included. */
  readonly index?: number | undefined;
  /** The scenario lists the property under `violated` or `known`. */
  readonly isExpected?: boolean;
  /** The scenario did not set this deadline. It repeats an interrupted one, or tests an entry without `after`. */
  readonly isTrial?: boolean;
}

export interface ObligationRecord {
  readonly obligation: Obligation;
  /** In the order in which it was gathered. Nothing is ever changed or removed. */
  readonly evidence: readonly ObligationEvidence[];
}

export type ObligationEvidence = DeadlineEvidence | ExtraTimeEvidence | ControlEvidence;

type DeadlineEvidence =
  /** Another fault started before the deadline. */
  | { readonly kind: 'interrupted' }
  | { readonly kind: 'met'; readonly tookUs: Microseconds }
  /** The property did not hold at the deadline. After `met`, it did not last. */
  | { readonly kind: 'missed'; readonly isGuess?: boolean }
  /** Nothing shows whether the system was in time, for example because the clients gave up or the budget ran out. */
  | { readonly kind: 'unknown' }
  /** There was nothing to check, or another record says more. */
  | { readonly kind: 'idle' }
  /** The run ended first, and the property had not held yet. */
  | { readonly kind: 'unreached' }
  /** The monitor could not be asked about the interrupted deadline. */
  | { readonly kind: 'unchecked' };

type ExtraTimeEvidence =
  | Stop
  /** It held, but only after the end of the run or after its limit. */
  | { readonly kind: 'recovered'; readonly tookUs?: Microseconds | undefined; readonly isLate?: boolean }
  /** The extra time has found nothing that excuses the miss. */
  | { readonly kind: 'confirmed' }
  /** A real program needed something that is not simulated, which may be why it did not work. */
  | { readonly kind: 'not-simulated' };

/** What the same seed shows without faults. */
type ControlEvidence =
  /** It does no better, so nothing shows that the faults are to blame. */
  | { readonly kind: 'control-no-better' }
  /** The operation has never worked, neither in the run nor there. */
  | { readonly kind: 'control-never-works' }
  /** Some server that has never served clients ignores them there too. */
  | { readonly kind: 'control-ignores-clients' };

/** How the permanent faults of a run compare with what the protocol declares. A run without any is `tolerated`. */
export type Tolerance = 'tolerated' | 'exceeded' | 'unknown';

/** Something did not work again in the extra time. */
export interface Stop {
  readonly kind: 'stopped';
  /** `expect.mayStop` covers it. */
  readonly isDeclared: boolean;
  readonly tolerance: Tolerance;
  /** A whole service has stopped, such as all updates, and not only some keys or clients. */
  readonly isWhole?: boolean;
  readonly isRejected?: boolean;
  /** No operation of any type gets a result. */
  readonly isTotal?: boolean;
  /** The protocol's definition does not say that the system should behave otherwise. */
  readonly isGuessed?: boolean;
  /** Other servers hide the stop from the clients, or the clients have not tried often enough to confirm it. */
  readonly isUnconfirmed?: boolean;
}

export function evidenceOf<Kind extends ObligationEvidence['kind']>(
  { evidence }: ObligationRecord,
  kind: Kind,
): Extract<ObligationEvidence, { kind: Kind }> | undefined {
  return evidence.find((each): each is Extract<ObligationEvidence, { kind: Kind }> => each.kind === kind);
}

export function hasEvidence(record: ObligationRecord, kind: ObligationEvidence['kind']): boolean {
  return evidenceOf(record, kind) !== undefined;
}

/** Returns null if the scenario does not check this liveness property. */
export function obligationOf(property: string, { expect }: Scenario): Obligation | null {
  const entries = allLiveness(expect).filter((each) => each.property === property);
  if (entries.length === 0) return null;
  const declared = entries.some(({ position }) => position !== null) ? 'listed' : 'promised';
  const source = expect.implied?.includes(entries[0]!) ? 'implied' : declared;
  return { property, source, hasDeadline: entries.some(hasDeadline) };
}

/** The obligation of a check that is not a liveness property, such as that the tests finish. */
export function promisedObligation(property: string): Obligation {
  return { property, source: 'promised', hasDeadline: false };
}
