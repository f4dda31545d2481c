/**
 * The entry point of the process that grades one submission. Unlike the worker pool of a sweep, this process keeps even
 * the submission's top-level code out of the calling process.
 */
import { type Explanation, failureOf } from '../../jobs/explain/failure.js';
import { Collector } from '../../jobs/seeds/collector.js';
import { selectSeeds } from '../../jobs/seeds/seeds.js';
import type { Subject } from '../../jobs/subject.js';
import { UsageError } from '../../options/usage-error.js';
import { failureBlocks } from '../../report/failure.js';
import { plainPainter } from '../../report/painter.js';
import { firstReason } from '../../report/reporters/csv.js';
import { stack } from '../../report/terminal/text.js';
import type { ScenarioResult } from '../../runner/result.js';
import { hasCounterexample } from '../../runner/verdict.js';
import { displayName } from '../../text/names.js';
import { resetResponseTimeout } from '../hosts/programs/launcher.js';
import { parseChanges } from '../load/changes.js';
import { pageOrder } from '../load/page-request.js';
import { InvalidScenarioError, onlySubject, selectScenarios } from '../load/select.js';
import { runInThread } from '../pool/run-job.js';
import { discardingStore } from '../sweeps/run-spool.js';
import { startCpuMeter } from './cpu-meter.js';
import type { GraderMessage, GraderRequest, ScenarioOutcome } from './messages.js';

const COLUMNS = 100;
const request: GraderRequest = JSON.parse(process.argv[2]!);

startCpuMeter();
process.on('disconnect', () => process.exit());
void gradeAll().then(() => process.exit());

async function gradeAll(): Promise<void> {
  const subjects: Subject[] = [];
  try {
    for (const file of request.files)
      subjects.push(onlySubject(await selectScenarios(file, parseChanges({})), 'grade'));
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return send({ kind: 'invalid', problem: error instanceof InvalidScenarioError ? error.problems[0]! : error.text });
  }
  await send({ kind: 'loaded' });
  for (const subject of subjects) {
    resetResponseTimeout();
    const result = await sweep(subject);
    const outcome = await outcomeOf(subject, result);
    await send({ kind: 'outcome', outcome });
    if (hasCounterexample(result))
      await send({ kind: 'outcome', outcome: { ...outcome, text: await explain(subject, result) } });
    await send({ kind: 'next' });
  }
}

/** Runs seeds until the first failure. */
async function sweep(subject: Subject): Promise<ScenarioResult> {
  const { scenario } = subject;
  const seeds = selectSeeds(scenario.run.seeds, { seed: undefined, seeds: request.seeds }, null);
  const plan = { maxFailures: 1, denyWarnings: false, createStore: () => discardingStore, fewerWillDo: () => false };
  const collector = new Collector([{ scenario, seeds }], plan);
  // A sweep repeats the first of a program's own seeds to check determinism. Private seeds are not repeated, and the
  // default seeds must be graded in the same way.
  const unrepeated = { ...subject, scenario: { ...scenario, run: { ...scenario.run, seeds: [] } } };
  for (const { first, last } of seeds.ranges) {
    for (let seed = first; seed <= last && !collector.isDone; seed += 1) {
      await send({ kind: 'seed', seed });
      const input = { seeds: [seed], strict: false, checkDeterminism: false, record: false, sample: null };
      const end = await runInThread('seeds', unrepeated, input, { onUpdate: (each) => collector.take(0, each) });
      if (end.kind !== 'done') throw new Error('out of memory');
    }
  }
  collector.end();
  return collector.results[0]!;
}

async function outcomeOf(subject: Subject, result: ScenarioResult): Promise<ScenarioOutcome> {
  if (result.verdict === 'pass') return { passed: true, reason: null, seed: null, text: '', order: null };
  const failure = result.evidence.firstFailure;
  if (failure === null) return { passed: false, reason: firstReason(result), seed: null, text: '', order: null };
  const { seed, violation } = failure;
  const reason = `${displayName(violation.property)}: ${violation.message}`;
  try {
    const order = await pageOrder(subject, { seed, strict: false }, async () => {
      const end = await runInThread('record', subject, { seed, strict: false });
      if (end.kind !== 'done' || end.result.result.verdict !== 'fail') throw new Error('the failure did not repeat');
      return end.result;
    });
    return { passed: false, reason, seed, text: '', order };
  } catch {
    // The run is too long for a page, or it cannot be repeated. The grade does not depend on the page.
    return { passed: false, reason, seed, text: '', order: null };
  }
}

async function explain(subject: Subject, result: ScenarioResult): Promise<string> {
  const explanations: Explanation[] = [];
  const input = { ...failureOf(result), strict: false };
  const controller = new AbortController();
  const onUpdate = (explanation: Explanation) => {
    explanations.push(explanation);
    // The search for the decisive fault reruns the seed many times, which is too slow with external programs.
    if (subject.scenario.protocol.runsPrograms) controller.abort();
  };
  await runInThread('explain', subject, input, { onUpdate, signal: controller.signal });
  const last = explanations.at(-1);
  return stack(failureBlocks(result, last === undefined ? null : { ...last, artifact: null }, plainPainter, COLUMNS));
}

/** Resolves once the message has been sent, so that the message is not lost if the next handler hangs. */
function send(message: GraderMessage): Promise<void> {
  return new Promise((resolve) => process.send!(message, () => resolve()));
}
