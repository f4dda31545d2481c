import { capabilitiesOf } from '../../../core/plugin/capabilities-of.ts';
import type { SeedRun } from '../../../core/runner/run.ts';
import type { RunViolation, ScenarioResult } from '../../../core/runner/scenario-result.ts';
import { scenarioVerdict } from '../../../core/verdicts/verdicts.ts';
import { type Explanation, failureOf } from '../../../operations/jobs/explain/failure.ts';
import { Collector } from '../../../operations/jobs/seeds/collector.ts';
import { eachSeed, selectSeeds } from '../../../operations/jobs/seeds/seeds.ts';
import type { Subject } from '../../../operations/jobs/subject.ts';
import { pageOrder } from '../../../operations/load/page-request.ts';
import { recordingOf } from '../../../operations/store/formats/recording.ts';
import { discardingStore } from '../../../operations/sweeps/run-spool.ts';
import { basicJobs } from '../../../operations/workers/jobs.ts';
import { runInThread } from '../../../operations/workers/run-job.ts';
import { strayErrorText } from '../../../operations/workers/user-code-guard.ts';
import { Topics } from '../../../report/diagnosis/topics.ts';
import { violationBlocks } from '../../../report/failure.ts';
import type { Order } from '../../../report/page/opening.ts';
import { plainPainter } from '../../../report/painter.ts';
import { firstReason } from '../../../report/reporters/csv.ts';
import { stack, wrap } from '../../../report/terminal/text.ts';
import type { GraderMessage, Reproduction, ScenarioOutcome } from './messages.ts';
import { ownFramesIn, withOwnFrames } from './own-frames.ts';
import { strayErrorsOf } from './slips.ts';
import type { Submission, Trial } from './submission.ts';

export const COLUMNS = 100;

export interface Grading {
  readonly submission: Submission;
  readonly trial: Trial;
  readonly send: (message: GraderMessage) => Promise<void>;
}

/** Runs seeds until the first failure, and sends its outcome. Returns true if all seeds passed. */
export async function runSeeds(grading: Grading, given: string | undefined): Promise<boolean> {
  const { submission, trial, send } = grading;
  const { scenario } = trial.graded;
  const seeds = selectSeeds(scenario.run.seeds, { seed: undefined, seeds: given }, null);
  const plan = { maxFailures: 1, denyWarnings: false, createStore: () => discardingStore, fewerWillDo: () => false };
  const collector = new Collector([{ scenario, seeds }], plan);
  for (const seed of eachSeed(seeds.ranges)) {
    if (collector.isDone) break;
    const reproduction = reproductionOf('run', trial.ordinary, seed);
    await send({ kind: 'running', seed, reproduction });
    const input = { seeds: [seed], strict: false, record: false, reruns: {} };
    const strayError = await strayErrorIn(grading, seed, async () => {
      const end = await runInThread(basicJobs.seeds, { ...trial.ordinary, scenario }, input, {
        onUpdate: (each) => collector.take(0, each),
      });
      if (end.kind !== 'done') endOutOfMemory();
    });
    const added = submission.sharedObjects.takeAdditions();
    // A refusal gets no feedback run, because the ordinary scenario has the real modules.
    const refusal = submission.takeRefusal() ?? strayError;
    if (added.length === 0 && refusal === null) continue;
    const reason =
      refusal ?? `shared-memory: a server stored data in ${added.join(', ')}, which all servers can read. ${ADVICE}`;
    await send({ kind: 'outcome', outcome: { reason, seed, ...(reason === strayError && { reproduction }) } });
    return false;
  }
  collector.end();
  const result = collector.results[0]!;
  // A student cannot change the lab's faults, so a fault that has no effect on their design costs no points.
  const diagnostics = result.diagnostics.filter(({ code }) => code !== 'no-effect');
  if (scenarioVerdict({ ...result, diagnostics }) === 'pass') return true;
  const failure = result.evidence.firstFailure;
  const reason = failure === null ? (firstReason(result) ?? result.verdict) : reasonOf(failure.violation);
  // Send the outcome first, so that the grade does not depend on the reruns that produce the feedback.
  await send({ kind: 'outcome', outcome: { reason, ...(failure && { seed: failure.seed }) } });
  if (failure !== null) await sendFeedback(grading, result, failure.seed);
  submission.sharedObjects.takeAdditions();
  return false;
}

/** Runs a seed, and describes the first error that one of its real timers or promises throws, if any. */
async function strayErrorIn({ submission, trial }: Grading, seed: number, run: () => Promise<void>) {
  // External and async programs may use timers.
  if (trial.graded === trial.ordinary) return await run().then(() => null);
  const graded = await strayErrorsOf(run);
  if (graded.length === 0) return null;
  // Only the ordinary scenario's stack traces have the line numbers of the student's files.
  const ordinary = await submission.asOrdinary(() => strayErrorsOf(() => record(trial.ordinary, seed)));
  return ownFramesIn(strayErrorText('the submission', ordinary[0] ?? graded[0]));
}

/** Ends the process as an exhausted heap does, so that the student gets the feedback on memory. */
function endOutOfMemory(): never {
  process.abort();
}

const ADVICE = 'Keep state in the fields of your class or on this.disk, and share it by sending messages.';

export function reasonOf(violation: RunViolation): string {
  return `${violation.property}: ${withOwnFrames(violation).message}`;
}

function reproductionOf(command: 'run' | 'replay', subject: Subject, seed: number, transaction?: string): Reproduction {
  const { variant } = subject.scenario;
  const selection = transaction === undefined ? [] : ['--verbose', '--grep', transaction];
  return {
    command,
    flags: ['--seed', String(seed), ...(variant === null ? [] : ['--variant', variant]), ...selection],
  };
}

/**
 * Explains the failure with the ordinary scenario if that gives the same run as the isolated one. The ordinary
 * scenario's stack traces have the line numbers of the student's files, and the student can take over its run in the
 * page. A different run means that the code relies on shared memory.
 */
async function sendFeedback({ submission, trial, send }: Grading, result: ScenarioResult, seed: number): Promise<void> {
  const graded = await record(trial.graded, seed);
  const { runsExecutables } = capabilitiesOf(trial.graded.scenario.protocol);
  const ordinary =
    trial.ordinary === trial.graded ? graded : await submission.asOrdinary(() => record(trial.ordinary, seed));
  const { violation } = result.evidence.firstFailure!;
  // Compare the violations too, because the trace hash does not cover the contents of messages. The text of an
  // exception is not compared, because in the graded run it has the bundle's line numbers.
  const repeated = ordinary.result.violations.find(
    ({ property, kind, message }) =>
      property === violation.property && (kind === 'error' || message === violation.message),
  );
  const isSame = ordinary === graded || (ordinary.result.hash === graded.result.hash && repeated !== undefined);
  const shared = isSame ? [] : trial.changedVariables();
  const [transaction] = violation.kind === 'error' ? [] : new Topics(violation).transactions;
  const outcome: ScenarioOutcome = {
    reason: `${reasonOf((isSame && repeated) || violation)}${isSame ? '' : ` ${whyDifferent(shared)}`}`,
    seed,
    ...(isSame && { reproduction: reproductionOf('replay', trial.ordinary, seed, transaction) }),
    ...(graded.result.verdict === 'fail' && (await pageOf(trial.ordinary, graded, isSame))),
  };
  await send({ kind: 'outcome', outcome });
  const detail = await (isSame
    ? submission.asOrdinary(() => explain(trial.ordinary, result, !runsExecutables))
    : explain(trial.graded, result, false));
  const blocks = violationBlocks(withOwnFrames(detail?.violation ?? violation), detail ?? null, plainPainter, COLUMNS);
  const text = stack([...blocks, isSame ? [] : wrap(whyDifferent(shared), COLUMNS)]);
  await send({ kind: 'outcome', outcome: { ...outcome, text } });
}

function whyDifferent(shared: readonly string[]): string {
  if (shared.length === 0)
    return 'This seed gave a different run when it was repeated. Does the code use Math.random, Date or shared variables?';
  return `The code relies on shared memory (${shared.join(', ')}). In grading, each server has its own top-level variables, static fields and globals, and loses them in a crash. ${ADVICE}`;
}

async function record(subject: Subject, seed: number): Promise<SeedRun> {
  const end = await runInThread(basicJobs.record, subject, { seed, strict: false });
  if (end.kind !== 'done') endOutOfMemory();
  return end.result;
}

/** @param canSimulate whether a page that simulates the seed shows this run */
async function pageOf(subject: Subject, run: SeedRun, canSimulate: boolean): Promise<{ readonly order?: Order }> {
  const { scenario, source, changes } = subject;
  const choice = { seed: run.result.seed, strict: false, variant: scenario.variant };
  try {
    if (canSimulate) return { order: { ...(await pageOrder(subject, choice, async () => run)), ...choice } };
    return {
      order: { ...source, ...changes, ...choice, protocol: null, recording: recordingOf(scenario, run, false) },
    };
  } catch {
    // The run is too long for a page.
    return {};
  }
}

/** @param findsFault whether to search for the decisive fault, which reruns the seed many times */
async function explain(
  subject: Subject,
  result: ScenarioResult,
  findsFault: boolean,
): Promise<Explanation | undefined> {
  const explanations: Explanation[] = [];
  const controller = new AbortController();
  const onUpdate = (explanation: Explanation) => {
    explanations.push(explanation);
    if (!findsFault) controller.abort();
  };
  await runInThread(
    basicJobs.explain,
    subject,
    { ...failureOf(result), strict: false },
    { onUpdate, signal: controller.signal },
  );
  return explanations.at(-1);
}
