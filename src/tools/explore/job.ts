import { UsageError } from '../../core/options/usage-error.ts';
import type { SeedRun } from '../../core/runner/run.ts';
import type { Schedule } from '../../core/runner/steps/schedule.ts';
import type { ExplorePlan } from '../../core/scenario/scenario.ts';
import type { Job, ModuleStateWatcher, StopCause } from '../../operations/jobs/job.ts';
import { withPlainStates } from '../../operations/jobs/record.ts';
import { Exploration } from './exploration.ts';
import { scheduledScenario } from './explored-scenario.ts';
import { searchInTurn } from './in-turn.ts';
import { playSchedule, ScheduleMismatch } from './replay/play.ts';
import type { Coverage, ExplorationResult, FoundRun, Standing } from './result.ts';
import { foundByWalks, takeWalks, WalkTally, withWalks } from './sampling.ts';
import type { Question } from './search/search-goal.ts';
import { Unexplorable } from './unexplorable.ts';

/** The intermediate state of an exploration. */
export interface ExploreState {
  readonly plan: ExplorePlan;
  readonly coverage: Coverage;
  /** The current search depth, in deviations or steps. */
  readonly depth: number;
}

export interface ExploreEnd extends ExploreState, Pick<ExplorationResult, 'searched' | 'start' | 'cuts'> {
  readonly found: FoundRun | null;
  /** A property that was violated during the search, but not when the engine replayed the same schedule. */
  readonly unconfirmed: string | null;
  readonly stop: StopCause | null;
}

/**
 * Computing the coverage is expensive, so coverage is reported only at each new depth and whenever the number of states
 * has grown by this factor.
 */
const REPORT_GROWTH = 1.05;

/** Model-checks a scenario. If the job is stopped early, it still returns the coverage reached so far. */
export const exploreJob = (watchModuleState: ModuleStateWatcher): Job<Question, ExploreState, ExploreEnd> =>
  function* ({ scenario }, question, control) {
    try {
      let exploration = new Exploration(scenario, question, watchModuleState(scenario));
      let inTurn: Coverage['inTurn'];
      let standingInTurn: Standing = { states: 0, depth: 0 };
      // Until the main search has begun, the states that were tried are those of the client that sends commands in turn.
      const standing = () => (exploration.standing.states > 0 ? exploration.standing : standingInTurn);
      const tally = new WalkTally();
      const withTally = (coverage: Coverage) => ({
        ...(question.walks === undefined ? coverage : withWalks(coverage, tally)),
        ...(inTurn && { inTurn }),
        states: standing().states,
      });
      const state = () => ({
        plan: exploration.plan,
        coverage: withTally(exploration.coverage),
        depth: standing().depth,
      });
      let reported = standing();
      yield state();
      const walked = { ...scenario, explore: exploration.plan };
      const walkAndSearch = function* () {
        yield* takeWalks(walked, question.walks ?? 0, tally, exploration.violatedWhenLate);
        if (tally.failing !== null) return;
        const first = yield* searchInTurn(scenario, question, exploration.violatedWhenLate, (latest) => {
          // The count restarts when that search raises its budgets.
          if (latest.states > standingInTurn.states) standingInTurn = latest;
        });
        if ('decisive' in first) {
          exploration = first.decisive;
          return;
        }
        inTurn = first.inTurn;
        yield* exploration.run();
      };
      for (const turn of walkAndSearch()) {
        const { states, depth } = standing();
        if (depth !== reported.depth || states < reported.states || states > reported.states * REPORT_GROWTH + 1000) {
          reported = { states, depth };
          yield state();
        }
        yield turn;
        if (control.stop !== null) break;
      }
      const { coverage, unconfirmed, searched, start, cuts, plan, ...result } = exploration.result();
      const found = foundByWalks(walked, tally) ?? result.found;
      const plain = found && { ...found, played: withPlainStates(found.played) };
      const ended = { plan, coverage: withTally(coverage), found: plain, searched, start, cuts, unconfirmed };
      return { ...state(), ...ended, stop: control.stop };
    } catch (error) {
      if (!(error instanceof Unexplorable)) throw error;
      // The message may begin with the name of a node, such as n1, which keeps its spelling.
      const why = error.message.replace(/^[a-z](?![a-z]*\d)/, (letter) => letter.toUpperCase());
      throw new UsageError(`${why}.`, `${error.advice}.`);
    }
  };

/** Replays a schedule that an exploration found, or that a user saved in the player. */
export const playJob: Job<Schedule, never, SeedRun> = function* ({ scenario }, schedule) {
  yield 'events';
  const isByHand = schedule.takeover !== undefined;
  try {
    const { result, record } = playSchedule(scheduledScenario(scenario, schedule), schedule);
    return withPlainStates({ result, record });
  } catch (error) {
    if (!(error instanceof ScheduleMismatch)) throw error;
    throw new UsageError(
      `This run is no longer possible: ${error.message}.`,
      isByHand
        ? 'The protocol or the file has changed since the schedule was saved: take over the run again.'
        : 'The protocol has changed since the schedule was found: explore the scenario again.',
    );
  }
};
