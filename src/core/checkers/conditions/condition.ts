import type { Model } from '../../models/model.ts';
import type { History } from '../../workloads/history.ts';

/** The result of checking a condition on a history. */
export interface ConditionResult {
  readonly verdict: 'pass' | 'fail' | 'inconclusive';
  /** One sentence that describes the violation, why the check was inconclusive, or what was checked. */
  readonly detail: string;
  /** The indexes of the conflicting events, in order. The list is empty unless the verdict is `fail`. */
  readonly events: readonly number[];
}

export interface ConditionOptions {
  /** True if each key is an independent object. The default comes from the model. */
  readonly perKey?: boolean;
  /**
   * The meaning of `fail` (see LinearizabilityOptions). The default is `dropped`. Only conditions that search for an
   * operation order support `observed`.
   */
  readonly refusals?: 'dropped' | 'observed';
  /** The maximum number of search steps. The default is 20 million. */
  readonly budget?: number;
  /** The total balance of a bank. By default, it is inferred from the reads. */
  readonly total?: number;
  /** If true, negative balances are allowed. */
  readonly allowOverdraft?: boolean;
  /** The invocation indexes of the final reads, which were issued after the system had time to converge. */
  readonly finalReads?: ReadonlySet<number>;
}

/**
 * A consistency condition on client histories, other than linearizability. A condition passes only if the history
 * contains something to check.
 */
export interface Condition {
  readonly name: string;
  /** A one-sentence statement of the condition. */
  readonly about: string;
  /** A citation of the source that defines the condition. */
  readonly source: string;
  /**
   * The model that exists only for this condition, if any. Such a model has no sequential specification, so no other
   * condition can check its histories.
   */
  readonly model?: Model;
  /** Returns a short reason why the condition does not apply to a model, or null if it applies. */
  refusal(model: Model): string | null;
  /** @throws MalformedHistory if the history is not well formed */
  judge(history: History, model: Model, options: ConditionOptions): ConditionResult;
}

export function passes(detail: string): ConditionResult {
  return { verdict: 'pass', detail, events: [] };
}

export function undecided(detail: string): ConditionResult {
  return { verdict: 'inconclusive', detail, events: [] };
}

/** @param events event indexes in any order. Negative indexes denote missing events and are ignored. */
export function fails(detail: string, events: readonly number[]): ConditionResult {
  const known = [...new Set(events)].filter((event) => event >= 0).sort((left, right) => left - right);
  return { verdict: 'fail', detail, events: known };
}
