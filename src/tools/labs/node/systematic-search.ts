import type { Schedule } from '../../../core/runner/steps/schedule.ts';
import type { Interruptible } from '../../../core/runner/turns.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import { randomStream } from '../../../core/sim/random/random.ts';
import { pageOrder } from '../../../operations/load/page-request.ts';
import { artifactOf } from '../../../operations/store/formats/artifact.ts';
import { wordsOf } from '../../../report/counterexample/counterexample.ts';
import { notationOf } from '../../../report/counterexample/notation.ts';
import { violationBlocks } from '../../../report/failure.ts';
import { diagnose } from '../../../report/index.ts';
import { everyStep } from '../../../report/narration/every-step.ts';
import { plainPainter } from '../../../report/painter.ts';
import { stack } from '../../../report/terminal/text.ts';
import { Exploration } from '../../explore/exploration.ts';
import { scheduledScenario } from '../../explore/explored-scenario.ts';
import type { PlayedRun } from '../../explore/replay/play.ts';
import { failureOf, type Sampling, sampleSchedules, WalkTally } from '../../explore/sampling.ts';
import type { GraderRequest } from './messages.ts';
import { withOwnFrames } from './own-frames.ts';
import { COLUMNS, type Grading, reasonOf } from './trial-seeds.ts';

/** A turn counts as at least this many states, because re-execution covers few states per turn, at a high cost. */
const LEAST_PER_TURN = 500;
/** The fraction of the `reorder` steps that go to the exhaustive search, in which each new state is a step. */
const EXHAUSTIVE_SHARE = 0.02;

const NO_SNAPSHOTS = 'the state of a program cannot be saved and restored';

/**
 * Searches orders of events for a fixed number of steps: the shortest deviations exhaustively, and then random walks. If
 * it finds a counterexample, sends the outcome and returns false. A counterexample costs points only if the engine
 * reproduces it on isolated nodes with accurate clocks.
 *
 * @param variants the number of trials that share the steps
 * @param onSkip called for each search that could not finish, with the reason
 */
export async function searchSystematically(
  grading: Grading,
  request: GraderRequest,
  variants: number,
  onSkip: (search: Sampling['walk'], reason: string) => void,
): Promise<boolean> {
  const { submission, trial } = grading;
  const { ordinary, graded } = trial;
  const { scenario } = ordinary;
  const {
    seeds: seed = '',
    search: { reorder = 0, partition = 0 },
  } = request;
  if (graded === ordinary) {
    if (reorder > 0) onSkip('reorder', NO_SNAPSHOTS);
    if (partition > 0) onSkip('partition', NO_SNAPSHOTS);
    return true;
  }
  const fails = (schedule: Schedule) => schedule.clocks === 'true' && failureOf(graded.scenario, schedule) !== null;
  // The searches use the ordinary scenario instead of the isolated one, because snapshots compare classes by identity.
  const search = (kind: Sampling['walk'], turns: Interruptible<Schedule | null>) =>
    submission.asOrdinary(() => finished(turns, grading, (reason) => onSkip(kind, reason)));
  const walk = async (kind: Sampling['walk'], steps: number) => {
    const tally = new WalkTally();
    const sampling = { walk: kind, seed, steps: steps / variants };
    const found = await search(kind, sampleSchedules(scenario, sampling, fails, tally));
    if (tally.hasGivenUp) onSkip(kind, `its first ${tally.unconfirmed} violations did not occur on isolated nodes`);
    return found;
  };
  let schedule =
    reorder === 0 ? null : await search('reorder', explore(scenario, (EXHAUSTIVE_SHARE * reorder) / variants));
  if (schedule === null || !fails(schedule) || !fails(withDistinctDraws(schedule, scenario)))
    schedule = (await walk('reorder', (1 - EXHAUSTIVE_SHARE) * reorder)) ?? (await walk('partition', partition));
  const confirmed = schedule && failureOf(graded.scenario, schedule);
  if (schedule === null || confirmed === null) return true;
  await sendCounterexample(grading, schedule, confirmed);
  return false;
}

async function sendCounterexample(
  { submission, trial, send }: Grading,
  schedule: Schedule,
  confirmed: PlayedRun,
): Promise<void> {
  const { ordinary } = trial;
  const { scenario, source } = ordinary;
  // Prefer a replay of the ordinary scenario, whose stack traces have the line numbers of the student's files.
  const played = (await submission.asOrdinary(async () => failureOf(scenario, schedule))) ?? confirmed;
  const violation = withOwnFrames(played.result.violations[0]!);
  const trace = played.record?.trace ?? [];
  const words = wordsOf(trace, scenario.protocol.leaderRole, notationOf(scenario));
  const diagnosis = diagnose(trace, violation, [], words.leaderRole, words.notation);
  const detail = { ...diagnosis, timeline: everyStep(trace, words) ?? diagnosis.timeline, decisive: null };
  const text = stack(violationBlocks(violation, detail, plainPainter, COLUMNS));
  const choice = { seed: played.result.seed, strict: false, schedule: { ...schedule, file: source.file } };
  const scheduled = { ...ordinary, scenario: scheduledScenario(ordinary.scenario, schedule) };
  const order = { ...(await pageOrder(scheduled, choice, async () => played)), variant: scenario.variant };
  const artifact = { ...artifactOf(scenario, source, played.result, true), kind: 'schedule', schedule } as const;
  await send({ kind: 'outcome', outcome: { reason: reasonOf(violation), text, order, artifact } });
}

/** Reports an error and returns null if the explorer cannot handle the submission, for example because it calls `work()`. */
async function finished(
  turns: Interruptible<Schedule | null>,
  { send }: Grading,
  onError: (reason: string) => void,
): Promise<Schedule | null> {
  try {
    for (;;) {
      await send({ kind: 'running' });
      const turn = turns.next();
      if (turn.done) return turn.value;
    }
  } catch (error) {
    onError(error instanceof Error ? error.message : String(error));
    return null;
  }
}

function* explore(scenario: Scenario, states: number): Interruptible<Schedule | null> {
  const exploration = new Exploration(scenario, { by: 'deviations', most: Number.POSITIVE_INFINITY, goal: null });
  let spent = 0;
  let seen = 0;
  for (const turn of exploration.run()) {
    // The difference may be negative, because the count of states restarts when the search raises its budgets.
    spent += Math.max(LEAST_PER_TURN, exploration.standing.states - seen);
    seen = exploration.standing.states;
    if (spent > states) break;
    yield turn;
  }
  return exploration.result().found?.schedule ?? null;
}

/**
 * Gives the handlers in a schedule distinct random values. The exhaustive search returns the same value from many calls
 * of `random()`, which would wrongly fail a design that generates random IDs.
 */
function withDistinctDraws(schedule: Schedule, { nodes }: Scenario): Schedule {
  const random = randomStream('', 'draws');
  const draws = () => Array.from({ length: 8 }, random);
  const runsHandler = (step: object) => ['deliver', 'timeout', 'start'].some((field) => field in step);
  const steps = schedule.steps.map((step) => (runsHandler(step) ? { ...step, draws: draws() } : step));
  return { ...schedule, steps, startDraws: nodes.map(draws) };
}
