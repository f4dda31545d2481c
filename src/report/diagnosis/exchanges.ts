// Selects the timeline for a failed assertion in a program. Such an assertion refers to no step, and its causal chain
// consists mostly of TCP segments, so the timeline is built from the application's own messages and output.
import { contentOf } from '../counterexample/message-fields.ts';
import { hasError, isSegment } from '../processes/segments.ts';
import type { Disturbance } from './relevant-faults.ts';
import { messageTypeOf, type Step, triggerOf } from './step.ts';

const DISTURBANCES = ['fault', 'crash', 'restart', 'pause', 'resume'];
/** A step that occurs more often than this is routine, such as a health check. */
const MOST_REPEATS = 4;

interface Selected {
  readonly step: Step;
  /** The application's steps that come before this step and after the previous selected one. */
  readonly omitted: readonly Step[];
}

export function usesSockets(steps: readonly Step[]): boolean {
  return steps.some((step) => isSegment(triggerOf(step)));
}

/** Describes a step in the application's terms. Returns null if the step involves only the transport or a timer. */
function meaningOf(step: Step): string | null {
  const trigger = triggerOf(step);
  const events = step.rows.filter(({ weight }) => weight === 'event').map(({ text }) => text);
  const isMessage = trigger.kind === 'deliver' && !isSegment(trigger);
  // A retry often has new IDs, so a message is identified only by its type and its first field.
  const message = isMessage ? [messageTypeOf(trigger), contentOf(trigger)?.split(' ', 2)] : [];
  return events.length + message.length === 0 ? null : [step.node, ...message, ...events].join();
}

/**
 * Selects the faults, the last steps, unusual errors, and the steps that were repeated, because a retry is the usual cause of a
 * duplicated effect. The remaining rows are filled with the steps that are closest to the selected steps.
 *
 * @param needed the faults that the failure depends on, which are kept however many faults follow
 */
export function exchangeSteps(
  steps: readonly Step[],
  needed: readonly Disturbance[],
  limit: number,
): readonly Selected[] {
  const meanings = new Map(steps.map((step) => [step, meaningOf(step)]));
  const last =
    steps.findLast((step) => ['deliver', 'timeout', 'durable'].includes(triggerOf(step).kind)) ?? steps.at(-1);
  const candidates = steps.filter((step) => meanings.get(step) !== null || step === last);
  const counts = new Map<string | null | undefined, number>();
  for (const step of candidates) counts.set(meanings.get(step), (counts.get(meanings.get(step)) ?? 0) + 1);
  const isFault = (step: Step) => DISTURBANCES.includes(triggerOf(step).kind);
  const faults = candidates.flatMap((step, at) => (isFault(step) ? at : [])).slice(-limit);
  const distanceOf = (step: Step, at: number) => {
    if (needed.some((each) => each.step === step)) return 0;
    const count = counts.get(meanings.get(step))!;
    const fromFault = Math.min(...faults.map((fault) => Math.abs(fault - at)));
    const near = Math.min(candidates.length - 1 - at, fromFault + 0.5);
    if (count <= MOST_REPEATS && step.rows.some(({ row, weight }) => weight === 'event' && hasError(row)))
      return Math.min(near, 1);
    // Prefer the repeated steps that are near a fault.
    return count > 1 && count <= MOST_REPEATS ? Math.min(near, 2 - 1 / (1 + fromFault)) : near;
  };
  return candidates
    .map((step, at) => ({ step, at, distance: distanceOf(step, at) }))
    .sort((a, b) => a.distance - b.distance || b.step.index - a.step.index)
    .slice(0, limit)
    .sort((a, b) => a.at - b.at)
    .map(({ step, at }, place, selected) => ({
      step,
      omitted: candidates.slice((selected[place - 1]?.at ?? -1) + 1, at),
    }));
}
