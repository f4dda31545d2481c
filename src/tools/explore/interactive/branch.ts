import type { Schedule, Takeover } from '../../../core/runner/steps/schedule.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import { drawsRequests, scheduledScenario } from '../explored-scenario.ts';
import { SchedulePlayer } from '../replay/play.ts';
import { takeoverAt } from './hands-on.ts';

/** A point in a schedule. `events` counts the events before the schedule's own takeover, and then its steps. */
type BranchPoint = Pick<Takeover, 'events' | 'atUs'>;

/** Returns the first point at which a schedule has produced `rows` trace rows. A step is never split. */
export function branchPointAt(scenario: Scenario, schedule: Schedule, rows: number, atUs: number): BranchPoint {
  const { takeover, steps } = schedule;
  const player = new SchedulePlayer(scheduledScenario(scenario, schedule), schedule, {
    steps: steps.length,
    record: true,
  });
  const produced = () => player.run.record()!.trace.length;
  player.start();
  let taken = 0;
  for (; taken < steps.length && produced() < rows; taken += 1) player.take(steps[taken]!);
  player.run.simulation.stop();
  if (takeover !== undefined && taken === 0 && atUs < takeover.atUs) {
    return takeoverAt(scenario, { ...takeover, atUs }, rows);
  }
  return { events: (takeover?.events ?? 0) + taken, atUs: player.now };
}

/** Returns the part of a schedule that precedes a point. */
export function scheduleUpTo(schedule: Schedule, { events, atUs }: BranchPoint): Schedule {
  const { clocks, startDraws, isOfOutcome, invokesOnSend, inTurn, takeover, steps } = schedule;
  if (takeover === undefined) {
    const start = { clocks, startDraws, isOfOutcome, invokesOnSend, inTurn, drawsRequests: drawsRequests(schedule) };
    return { ...start, steps: steps.slice(0, events) };
  }
  if (events <= takeover.events) return { clocks, takeover: { ...takeover, events, atUs }, steps: [] };
  return { clocks, takeover, steps: steps.slice(0, events - takeover.events) };
}
