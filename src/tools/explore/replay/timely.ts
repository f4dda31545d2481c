// A search may fire any timer that is set, but only a paused process fires a timer after one that is due later.

import { faultNamed } from '../../../core/faults/traits.ts';
import type { Schedule } from '../../../core/runner/steps/schedule.ts';
import { dueUsOf } from '../../../core/runner/steps/scheduled-queue.ts';
import type { ExplorePlan, Scenario } from '../../../core/scenario/scenario.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import { SchedulePlayer } from './play.ts';
import type { ScheduledStep } from './schedule.ts';

/** The maximum number of timers to add to a schedule. A periodic timer may be due many times. */
const MOST_ADDED = 1000;

/** Whether the protocol may rely on timely timers, as a lease does. */
export function mayNeedTimelyTimers({ protocol }: Scenario, { pauses, builtIn }: ExplorePlan): boolean {
  const declared = protocol.omitsSurvives ? [] : protocol.survives;
  const declaresPauses = declared.some((verb) => faultNamed(verb)?.explored === 'pauses');
  return pauses === 0 && builtIn?.nodes !== 'all' && !declaresPauses;
}

/**
 * Returns a schedule with accurate clocks in which no server's timer is late, or null if that run does not violate the
 * property. It fires each overdue timer, and omits the steps that have become impossible.
 */
export function withTimelyTimers(scenario: Scenario, original: Schedule, property: string): Schedule | null {
  const schedule = { ...original, clocks: 'true' } as const;
  const mostSteps = schedule.steps.length + MOST_ADDED;
  const player = new SchedulePlayer(scenario, schedule, { steps: mostSteps, record: false });
  const isViolated = () => player.violations.some((violation) => violation.property === property);
  const steps: ScheduledStep[] = [];
  player.start();
  for (const step of schedule.steps) {
    let next: ScheduledStep | null = null;
    while (next !== step && player.isRunning && !isViolated() && player.canTake(step)) {
      if (steps.length === mostSteps) return null;
      next = overdueBefore(step, player) ?? step;
      player.take(next);
      steps.push(next);
    }
  }
  player.finish();
  return isViolated() ? { ...schedule, steps } : null;
}

/** Returns the step that fires a server's timer, if `step` fires a timer that is due later. */
function overdueBefore(step: ScheduledStep, player: SchedulePlayer): ScheduledStep | null {
  if (!('timeout' in step)) return null;
  const timers = player.pending().filter(({ timer }) => timer !== null);
  const fired = timers.find(
    ({ node, timer }) => node === player.find(step.on) && timer!.name === step.timeout && timer!.about === step.about,
  )!;
  const first = timers.find(({ node }) => player.run.simulation.servers.includes(node as NodeId));
  return first !== undefined && dueUsOf(first) < dueUsOf(fired) ? player.stepFor(first) : null;
}
