import { whoIs } from '../base/text/process-names.ts';
import type { Model } from '../models/model.ts';
import { inheritsHints, isBuiltIn } from '../models/origin.ts';
import { type History, type HistoryEvent, placeOfEvent } from '../workloads/history.ts';
import type { Condition, ConditionOptions } from './conditions/condition.ts';
import { conditions, dedicatedConditions } from './conditions/registry.ts';
import { sequential } from './conditions/sequential.ts';
import {
  checkLinearizability,
  failedWriteOf,
  type LinearizabilityResult,
  type Standing,
} from './linearizability/index.ts';

/** The result of checking one condition on one history. Events are indexes into the history. */
export interface ConditionVerdict {
  readonly condition: string;
  readonly verdict: 'pass' | 'fail' | 'inconclusive';
  /** A one-sentence explanation. */
  readonly detail: string;
  /** The conflicting events, in order. For linearizability, this is the counterexample. */
  readonly events: readonly number[];
  /** The details of a linearizability check, or null for other conditions. */
  readonly linearizability: LinearizabilityResult | null;
}

export interface HistoryCheckOptions extends ConditionOptions {
  /** The memory limit of a search, in bytes. */
  readonly memory?: number;
  /** If true, the result includes a valid linearization. */
  readonly witness?: boolean;
  readonly onTurn?: (standing: Standing) => void;
}

const NOTHING_TO_CHECK = {
  verdict: 'inconclusive',
  detail: 'there is nothing to check: no operation returned a value',
} as const;

/** The names of all conditions that can be checked, including linearizability. */
export const conditionNames: readonly string[] = ['linearizable', ...conditions.map(({ name }) => name)];

/** Returns a short reason why a condition does not apply to a model, or null if it applies. */
export function refusalOf(name: string, model: Model): string | null {
  const dedicated = dedicatedConditions.find((each) => each.model.operations === model.operations);
  if (dedicated !== undefined && dedicated.condition !== name) return `only '${dedicated.condition}' applies to it`;
  return name === 'linearizable' ? null : conditionNamed(name).refusal(model);
}

/** @throws MalformedHistory if the history is not well formed */
export function checkHistory(
  history: History,
  model: Model,
  name: string,
  options: HistoryCheckOptions,
): ConditionVerdict {
  if (name === 'linearizable') return linearizabilityVerdict(history, model, options);
  const { verdict, detail, events } = conditionNamed(name).judge(history, model, options);
  const common = { condition: name, events, linearizability: null };
  if (name === sequential.name && verdict === 'pass' && !saysAnything(history, model, options))
    return { ...common, ...NOTHING_TO_CHECK };
  return { ...common, verdict, detail };
}

function conditionNamed(name: string): Condition {
  const condition = conditions.find((each) => each.name === name);
  if (condition === undefined)
    throw new Error(`unknown condition '${name}': expected one of ${conditionNames.join(', ')}`);
  return condition;
}

function linearizabilityVerdict(history: History, model: Model, options: HistoryCheckOptions): ConditionVerdict {
  const result = checkLinearizability(history, model, { ...options, core: true });
  const { violation, undecided, coreEvents, verdict, steps } = result;
  const common = { condition: 'linearizable', events: coreEvents ?? [], linearizability: result };
  if (violation !== null) {
    const failed = failedWriteOf(history, model, violation);
    if (failed === null) return { ...common, verdict: 'fail', detail: violation.message };
    const { process } = history.at(failed.call) as HistoryEvent;
    const detail = `${violation.message}; only ${whoIs(history, process)} wrote that value, and the write was reported as failed (${placeOfEvent(history, failed.end)})`;
    const events = [...common.events, failed.call, failed.end].sort((left, right) => left - right);
    return { ...common, verdict: 'fail', detail, events };
  }
  if (verdict === 'inconclusive') {
    const keys = undecided.map(({ key, why }) => `${key === '' ? `the ${model.name}` : key} (out of ${why})`);
    const shown = keys.length > 5 ? [...keys.slice(0, 5), `${keys.length - 5} more`] : keys;
    const isDerived = inheritsHints(model) && !isBuiltIn(model);
    const cause = isDerived ? '; the shortcuts that this model inherits may not hold for it' : '';
    return { ...common, verdict: 'inconclusive', detail: `not decided in ${steps} steps: ${shown.join(', ')}${cause}` };
  }
  if (!saysAnything(history, model, options)) return { ...common, ...NOTHING_TO_CHECK };
  return { ...common, verdict: 'pass', detail: `an order was found in ${steps} steps` };
}

/**
 * Returns true if the history has a response that the check can verify. A history without such a response would pass
 * the check trivially.
 */
function saysAnything(history: History, { operations }: Model, { refusals }: HistoryCheckOptions): boolean {
  for (let index = 0; index < history.length; index++) {
    const { type, f, value } = history.at(index) as HistoryEvent;
    const { readOnly, saysNothing = false } = operations[f]!;
    if (type === 'ok' && (readOnly ? value !== undefined : !saysNothing)) return true;
    if (type === 'fail' && refusals === 'observed' && !readOnly) return true;
  }
  return false;
}
