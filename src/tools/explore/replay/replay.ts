import { keepingContents } from '../../../core/models/json.ts';
import { isLocalTime } from '../../../core/models/object-states.ts';
import type { Schedule } from '../../../core/runner/steps/schedule.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import type { Observation } from '../../../core/sim/listening/observation.ts';
import type { PathStep } from '../search/system.ts';
import type { HandlerRunner } from '../state/handler-runner.ts';
import type { Transition } from '../state/local-state.ts';
import { ScheduleMismatch, SchedulePlayer } from './play.ts';
import { scheduledSteps } from './schedule.ts';

/**
 * Thrown if a replay on fresh nodes differs from what the search recorded. The message describes the first difference.
 */
export class Divergence extends Error {}

/** The externally visible effects of one step. */
export type Effects = Pick<Transition, 'observations'> & { readonly sends: ArrayLike<number> };

/** Executes a path on fresh nodes and fresh properties, using the same engine as an ordinary simulation run. */
export class Replay {
  readonly player: SchedulePlayer;
  private readonly runner: HandlerRunner;

  /** @param runner assigns IDs to messages */
  constructor(scenario: Scenario, runner: HandlerRunner, startDraws: Schedule['startDraws'], maxSteps: number) {
    this.runner = runner;
    // A crash in the middle of a handler takes two steps in the schedule.
    this.player = new SchedulePlayer(
      scenario,
      { clocks: 'stepped', startDraws },
      { steps: 2 * maxSteps, record: false },
    );
  }

  start(): Effects {
    this.player.start();
    return this.effects(null);
  }

  /** @param random replaces the draws of the step */
  take(step: PathStep, random?: SchedulePlayer['random']): Effects {
    const { player, runner } = this;
    try {
      for (const each of scheduledSteps([step], (node) => runner.simulation.nameOf(node))) player.take(each, random);
    } catch (error) {
      if (error instanceof ScheduleMismatch)
        throw new Divergence(`${runner.describe(step.action)} could not be replayed`);
      throw error;
    }
    return this.effects(step.action.crashesAfter);
  }

  /** @throws Divergence unless the nodes start as recorded */
  verifyStart(expected: Effects): void {
    if (keyOf(this.start()) !== keyOf(expected)) throw new Divergence('onStart behaved differently in a replay');
  }

  /** @throws Divergence unless the step has the recorded effects */
  verify(step: PathStep): void {
    const effects = this.take(step);
    if (step.transition === null || keyOf(effects) === keyOf(step.transition)) return;
    throw new Divergence(`${this.runner.describe(step.action)} behaved differently in a replay`);
  }

  private effects(maxSends: number | null): Effects {
    const { sent, observations } = this.player.takeEffects();
    if (this.player.wasClockRead) this.runner.noteClockRead();
    return { sends: sent.slice(0, maxSends ?? undefined).map((event) => this.runner.delivery(event).id), observations };
  }
}

export function keyOf({ sends, observations }: Effects): string {
  return `${Array.from(sends).join()}/${observations.length === 0 ? '' : withoutTimes(observations)}`;
}

/** Removes timestamps and counts of restarts before comparison, because snapshots reset them but a replay does not. */
function withoutTimes(observations: readonly Observation[]): string {
  const comparable = observations.map((each) => (each.kind === 'restart' ? each.kind : each));
  return JSON.stringify(comparable, (field, value) => (isLocalTime(value) ? 'time' : keepingContents(field, value)));
}
