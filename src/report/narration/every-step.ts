import type { TraceRow } from '../../runner/result.js';
import { describeTrace } from '../counterexample/counterexample.js';
import type { Words } from '../counterexample/narrate.js';
import { Senders } from '../diagnosis/senders.js';
import { describeStep, type SliceRow } from '../diagnosis/slice-row.js';
import { stepsOf, triggerOf } from '../diagnosis/step.js';

/** A longer run is summarised by its causal slice instead. */
const MOST_STEPS = 70;
const ACTIONS: ReadonlySet<string> = new Set(['cell', 'map', 'append', 'truncate', 'send']);

/**
 * Describes each step of a short schedule, or returns null if there are too many. A schedule that has been shortened
 * needs all its steps, and the mistake is often in a late message that is not a cause of the last response.
 */
export function everyStep(trace: readonly TraceRow[], { leaderRole, notation }: Words): readonly SliceRow[] | null {
  const steps = stepsOf(describeTrace(trace, leaderRole, undefined, notation));
  const senders = new Senders(steps);
  const shown = steps.filter(({ node, rows }) => node !== null && rows.some(({ row }) => row.kind !== 'durable'));
  if (shown.length > MOST_STEPS) return null;
  return shown.map((step) => {
    const focus = step.rows.map(({ row }) => row).filter(({ kind }) => ACTIONS.has(kind));
    return describeStep(step, focus, senders.sendOf(triggerOf(step)), true);
  });
}
