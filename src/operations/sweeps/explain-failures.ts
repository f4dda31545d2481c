import { isSameIfUnmasked, withoutSecrets } from '../../core/base/text/secrets.ts';
import type { ScenarioResult } from '../../core/runner/scenario-result.ts';
import { withoutHome } from '../../io/home.ts';
import type { FailureDetail } from '../../report/index.ts';
import { labelOf } from '../../report/label.ts';
import { type Explanation, failureOf } from '../jobs/explain/failure.ts';
import type { Subject } from '../jobs/subject.ts';
import { basicJobs } from '../workers/jobs.ts';
import { WorkerPool, withPool } from '../workers/pool.ts';
import { runInThread } from '../workers/run-job.ts';
import { Stop } from '../workers/stop.ts';

export interface ExplainPlan {
  /** The loaded scenarios, which must include the scenario of every result. */
  readonly subjects: readonly Subject[];
  readonly strict: boolean;
  /** How many failures may be explained in parallel. */
  readonly jobs: number;
  readonly stop: Stop;
  readonly pool?: WorkerPool | undefined;
  /** The path of the artifact of a result's first failing seed, if one was written. */
  readonly artifactOf?: (result: ScenarioResult) => string | null;
  readonly onWarning?: ((text: string) => void) | undefined;
}

/**
 * The time allowed for all explanations after a stop request. The limit is short because a container is killed ten
 * seconds after it is asked to stop.
 */
const EXTRA_MS = { budget: 1000, interrupt: 3000 } as const;

/**
 * Reruns the first failing seed of each result to get its counterexample. The reruns of a user's code use workers, so if
 * a protocol hangs or crashes, only the explanation is lost.
 */
export async function explainFailures(
  results: readonly ScenarioResult[],
  plan: ExplainPlan,
): Promise<ReadonlyMap<ScenarioResult, FailureDetail>> {
  const { stop } = plan;
  const late = new Stop(undefined);
  void stop.when.then(() => setTimeout(() => late.expire(), EXTRA_MS[stop.reason!]).unref());
  // A rerun must not see state that a user's protocol kept from earlier seeds, so it needs a new worker.
  const shared = plan.subjects.some(({ isUserCode }) => isUserCode) ? undefined : plan.pool;
  // If the sweep ran in this thread, its code is already optimised here, and a worker would have to compile it again.
  const isWarmHere = shared !== undefined && WorkerPool.isUnused(shared) && results.length === 1;
  const explanations = await withPool(shared, { size: plan.jobs }, (pool) =>
    Promise.all(results.map((result) => explain(result, plan, pool, late.signal, isWarmHere))),
  );
  return new Map(
    results.flatMap((result, index) => {
      const artifact = plan.artifactOf?.(result) ?? null;
      const explanation =
        explanations[index] ?? (artifact === null ? null : { timeline: [], waits: [], decisive: null });
      return explanation === null
        ? []
        : [[result, { ...withRecordedException(explanation, result), artifact }] as const];
    }),
  );
}

/** A rerun can throw another exception, for example if `merge` lacks a file that the shards had. */
function withRecordedException(explanation: Explanation, { evidence, ranBy }: ScenarioResult): Explanation {
  const [first, again] = [evidence.firstFailure?.violation, explanation.violation];
  if (first?.property !== 'exception' || again == null) return explanation;
  // A cause has no numbers, but another release may word the rest of a message differently.
  const [recorded, repeated] = [first, again].map(({ cause, message }) => {
    const text = ranBy === undefined ? firstLineOf(message) : cause;
    return text && withoutHome(withoutSecrets(text, 'program'));
  });
  if (recorded === undefined || repeated === undefined || isSameIfUnmasked(recorded, repeated)) return explanation;
  return { ...explanation, violation: null, otherException: firstLineOf(again.message) };
}

function firstLineOf(message: string): string {
  return message.split('\n')[0]!;
}

async function explain(
  result: ScenarioResult,
  plan: ExplainPlan,
  pool: WorkerPool,
  signal: AbortSignal,
  isWarmHere: boolean,
) {
  const subject = plan.subjects.find(({ scenario }) => scenario === result.scenario)!;
  const explanations: Explanation[] = [];
  const input = { ...failureOf(result), strict: plan.strict };
  const options = { signal, graceMs: 0, onUpdate: (each: Explanation) => explanations.push(each) };
  // A missed bound is explained without a pause, so only a worker can be interrupted. If the job throws or fills this
  // heap, a worker repeats it and reports the reason.
  const mayRunHere = isWarmHere && input.first !== null;
  const here = mayRunHere ? await runInThread(basicJobs.explain, subject, input, options).catch(() => null) : null;
  const isOver = here !== null && (here.kind === 'done' || signal.aborted);
  const end = isOver ? here : await pool.run(basicJobs.explain, subject, input, options);
  if (end.kind !== 'done') {
    const trace = `the trace of seed ${seedOf(result)} is ${explanations.length > 0 ? 'incomplete' : 'missing'}`;
    const stopped = plan.stop.reason === 'interrupt' ? 'the command was interrupted' : 'time ran out';
    plan.onWarning?.(`note: ${labelOf(result.scenario)}: ${trace}: ${end.kind === 'lost' ? end.reason : stopped}`);
  }
  return explanations.at(-1);
}

/** Returns the seed whose failure will be explained. */
function seedOf({ evidence, expectations }: ScenarioResult): number {
  const shown = expectations.find(({ verdict, firstSeed }) => verdict === 'fail' && firstSeed !== null);
  return evidence.firstFailure?.seed ?? shown?.firstSeed ?? 0;
}
