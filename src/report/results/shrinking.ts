import type { FaultEpisode, Intercepted, RunResult, RunViolation } from '../../core/runner/scenario-result.ts';
import type { Document } from '../../core/scenario/index.ts';
import type { FactKind } from '../../core/verdicts/table.ts';

/** The single fault that a failure depends on. The run passes if this fault is removed. */
export interface Decisive extends FaultEpisode {
  /** The network links that the fault cut, as pairs of node names. */
  readonly cut: readonly (readonly string[])[];
  /** The name of the processes to which the fault is limited. */
  readonly process?: string | undefined;
  /** For a message fault, the affected message. */
  readonly intercepted?: Intercepted;
}

/** @internal */
export interface NeededFault extends Decisive {
  /** The fault's modifiers as the scenario writes them, such as `drift: -50%`. */
  readonly size: readonly string[];
  /** The fraction by which the fault makes a clock run fast. */
  readonly drift?: number;
}

/** @internal The faults without which a violation does not occur in its seed. */
export interface Needs {
  readonly faults: readonly NeededFault[];
  /** The settings of `network`, such as `duplicate: 20%`. They are examined only if no scheduled fault is needed. */
  readonly network: readonly string[];
  /** True if the run is known to fail with only these faults. */
  readonly isComplete: boolean;
  /** Set if one of them is needed only once the run's other faults have been removed. */
  readonly hasAlternative?: true;
}

export interface WeakestCrash {
  /** A kill, a power failure on ext4, or a power failure that keeps only what POSIX promises. */
  readonly kind: 'process' | 'ext4' | 'posix';
  /** The fault model without the faults of this kind. */
  readonly survives: readonly string[];
  /** The safety property that the rerun with this crash violates, if it does not repeat the original violation. */
  readonly otherProperty?: string;
}

/** A scenario that reproduces the violation. */
export interface Failing {
  readonly document: Document;
  readonly seed: number;
  readonly result: RunResult;
  readonly violation: RunViolation;
}

/** Identifies a stop that does not fail its seed: its row in the table of verdicts, and the property that stops. */
export interface StopName {
  readonly kind: FactKind;
  readonly property: string;
}

export interface Shrunk {
  /** Set if the run has no violation. Each `violation` then describes this stop. */
  readonly stop?: StopName | undefined;
  readonly before: Failing;
  readonly after: Failing;
  /** @internal The original scenario with only the violated property, if it still fails in that form. */
  readonly narrowed?: Document | undefined;
  /** @internal The further safety properties that `after` checks and violates. */
  readonly alsoViolates?: readonly string[];
  /** @internal Set if only the other checks and seeds were removed. */
  readonly keepsScenario?: true;
  /** The number of runs that shrinking used. */
  readonly runs: number;
  /** Why the search ended. */
  readonly end: 'minimal' | 'run-limit' | 'time-up' | 'interrupted';
  /** The single fault that the failure of the original run depends on, if there is one. */
  readonly decisive: Decisive | null;
  /** @internal All faults that the failure of the original run needs. */
  readonly needs?: Needs | null | undefined;
}
