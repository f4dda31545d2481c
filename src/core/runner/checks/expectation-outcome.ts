import type { Statistics } from '../../metrics/statistics/statistics.ts';
import { NOT_SIMULATED } from '../../plugin/check-names.ts';
import type { Position, Scenario } from '../../scenario/scenario.ts';
import type { Scope } from '../../verdicts/table.ts';
import type { PercentileInterval } from '../expectation-result.ts';
import { type Fact, IN_REASON } from '../facts/facts.ts';
import { STEPS } from '../steps/example-error.ts';
import type { Evidence } from '../sweep/evidence.ts';
import { seedCount } from '../sweep/wording.ts';

export interface Case {
  readonly scenario: Scenario;
  readonly evidence: Evidence;
  readonly metrics: Readonly<Record<string, Statistics>>;
  readonly scope: Scope;
}

/** What the runs show about one expectation: that it holds, or the fact that keeps it from passing. */
export type ExpectationOutcome = (Fact | { readonly kind: 'holds'; readonly message: string }) & {
  readonly seed?: number | null;
  readonly isAboutOneSeed?: boolean;
  readonly isCensored?: boolean;
  readonly figure?: string;
  readonly interval?: PercentileInterval;
};

export const KNOWN: ExpectationOutcome = { kind: 'known-finding', message: 'known to fail' };

/** A run that ended at a limit of the simulator or at a step cannot show that an event never occurs. */
export const ENDED_EARLY: ExpectationOutcome = {
  kind: 'undecided',
  message: 'not decided: a run ended early',
  remedy: IN_REASON,
};

export function hasEndedEarly({ evidence }: Case): boolean {
  return evidence.undecided.has(NOT_SIMULATED) || evidence.undecided.has(STEPS);
}

export function firstOf({ seeds, first }: { readonly seeds: number; readonly first: number | null }) {
  return { seed: first, isAboutOneSeed: seeds === 1 };
}

export function undecidedIn(evidence: Evidence, name: string): ExpectationOutcome {
  const { seeds, why, first } = evidence.undecided.get(name)!;
  return {
    kind: 'undecided',
    message: `not decided in ${seedCount(seeds)}: ${why}`,
    remedy: IN_REASON,
    ...firstOf({ seeds, first }),
  };
}

/** The remedy for a check that the scenario lists, and that examined nothing. */
export const EXERCISE_IT = "Make the scenario exercise it, or remove it from 'expect'";

export function nothingToCheck(
  message: string,
  position: Position | null,
  remedy: string = EXERCISE_IT,
): ExpectationOutcome {
  return { kind: position === null ? 'not-covered' : 'idle-check', message, remedy };
}
