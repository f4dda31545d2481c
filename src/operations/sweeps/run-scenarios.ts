import type { TraceWindow } from '../../core/runner/recording/trace-window.ts';
import type { RunRecord, RunResult } from '../../core/runner/scenario-result.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import { Collector, type CollectorPlan, type ScenarioSeeds } from '../jobs/seeds/collector.ts';
import { planReruns } from '../jobs/seeds/rerun-plan.ts';
import type { SeedOutcome } from '../jobs/seeds/run-one.ts';
import { type Batch, SeedQueue } from '../jobs/seeds/seed-queue.ts';
import type { SeedSelection } from '../jobs/seeds/seeds.ts';
import type { EarlyWarning, SeedsInput } from '../jobs/seeds/seeds-job.ts';
import type { Subject } from '../jobs/subject.ts';
import { nextTurn } from '../workers/drive.ts';
import { basicJobs } from '../workers/jobs.ts';
import { type WorkerPool, withPool } from '../workers/pool.ts';
import { runInThread } from '../workers/run-job.ts';
import { Stop } from '../workers/stop.ts';
import { needsWorkers } from './needs-workers.ts';
import { type BatchResult, runBatch } from './run-batch.ts';
import { type SeedSource, writtenSeeds } from './seed-source.ts';

/** One scenario and the seeds to run. */
export interface SubjectSeeds {
  readonly subject: Subject;
  readonly seeds: SeedSelection;
}

export interface RunPlan extends Omit<CollectorPlan, 'fewerWillDo'> {
  readonly strict: boolean;
  readonly record: boolean | TraceWindow;
  readonly checkDeterminism: boolean;
  /** How many seeds may run in parallel. */
  readonly jobs: number;
  /** Default: `writtenSeeds`. Any other source runs only on workers. */
  readonly source?: SeedSource;
  /** If true, even a small sweep runs on workers instead of in the calling thread. */
  readonly onWorkersOnly?: boolean;
  readonly stop: Stop;
  /** Default: a pool that lives as long as the sweep. */
  readonly pool?: WorkerPool | undefined;
  /** Called with a warning about a seed that is still running. */
  readonly onWarning?: ((text: string) => void) | undefined;
  /** Called as soon as a seed finishes, in any order. */
  readonly onSeed?: (scenario: Scenario, run: RunResult) => void;
}

/** The results of a sweep. The results are incomplete if a limit, nondeterminism or a signal ended the sweep early. */
export interface SweepOutcome extends Pick<Collector, 'results' | 'seedsRun' | 'lost' | 'shortfalls' | 'divergence'> {
  /** The record of the last seed, if recording was requested. */
  readonly record: RunRecord | null;
  /** Seeds that were running when the sweep was stopped. */
  readonly unended: readonly Unended[];
}

export interface Unended {
  readonly scenario: Scenario;
  readonly seed: number;
}

/** The reason given for a recorded run that was abandoned. */
export const NO_ROOM =
  'out of memory while recording the run; raise the limit with NODE_OPTIONS=--max-old-space-size=MEGABYTES';

/** If a sweep has more seeds than this, workers start immediately, unless there would be only one. */
const MANY_SEEDS = 100;
/**
 * With at least about this many seeds per worker, a long-running worker saves more time than its slower start costs.
 */
const LONG_RUNNING_SEEDS = 64;
/** The number of batches per worker that may be running, queued, or finished out of order. */
const BATCHES_AHEAD = 4;
/** The sweep gives up after this many consecutive lost seeds. */
const MAX_LOST_IN_A_ROW = 20;

/** Runs all seeds. For any number of workers, the results are the same as if the seeds had run sequentially. */
export async function runScenarios(sweeps: readonly SubjectSeeds[], plan: RunPlan): Promise<SweepOutcome> {
  const sweep = new SweepRun(sweeps, plan);
  await sweep.run();
  const { results, seedsRun, lost, shortfalls, divergence } = sweep.collector;
  return { results, seedsRun, lost, shortfalls, divergence, record: sweep.record, unended: sweep.unended };
}

class SweepRun {
  readonly collector: Collector;
  record: RunRecord | null = null;
  readonly unended: Unended[] = [];
  /** A seed that ran out of memory in this thread. The seed is passed to a worker, which has a separate heap. */
  private handedOver: Batch | null = null;
  private readonly sweeps: readonly (SubjectSeeds & ScenarioSeeds)[];
  private readonly warned = new Set<Scenario>();
  private readonly plan: RunPlan;
  private readonly source: SeedSource;
  private readonly queue: SeedQueue;

  constructor(sweeps: readonly SubjectSeeds[], plan: RunPlan) {
    this.sweeps = sweeps.map((sweep) => ({ ...sweep, scenario: sweep.subject.scenario }));
    this.plan = plan;
    this.source = plan.source ?? writtenSeeds;
    this.queue = new SeedQueue(sweeps);
    this.collector = new Collector(this.sweeps, { ...plan, fewerWillDo: () => plan.stop.reason === 'budget' });
  }

  async run(): Promise<void> {
    const { pool, jobs } = this.plan;
    const isUserCode = this.sweeps.some(({ subject }) => subject.isUserCode);
    const mayRunHere = this.source === writtenSeeds && !isUserCode && !this.plan.onWorkersOnly;
    const startsHere = mayRunHere && (jobs === 1 || this.queue.left <= MANY_SEEDS);
    if (startsHere) await this.runHere();
    if (!this.isOver && (this.queue.left > 0 || this.handedOver !== null)) {
      await withPool(pool, { size: jobs }, (workers) => {
        // A sweep that started in this thread moves to workers only if its seeds are slow.
        workers.isLongRunning ||= startsHere || this.queue.left >= LONG_RUNNING_SEEDS * jobs;
        return this.runOnWorkers(workers);
      });
    }
    this.collector.end();
  }

  private get isOver(): boolean {
    return this.plan.stop.reason !== null || this.collector.isDone;
  }

  /** Runs seeds in this thread until workers would be faster. */
  private async runHere(): Promise<void> {
    const startMs = performance.now();
    const done = { seeds: 0, events: 0 };
    while (!this.isOver) {
      const batch = this.queue.take(1);
      if (batch === null) return;
      const { job } = batch;
      const { subject, scenario } = this.sweeps[job]!;
      const end = await runInThread(basicJobs.seeds, subject, this.inputOf(batch), {
        signal: this.plan.stop.signal,
        onUpdate: (outcome) => {
          done.seeds += 1;
          done.events += outcome.result.events;
          this.plan.onSeed?.(scenario, outcome.result);
          this.take(job, outcome);
        },
      });
      if (end.kind === 'stopped') {
        if (end.cause === 'aborted') this.unended.push({ scenario, seed: batch.seeds[0]! });
        else if (this.plan.record) this.collector.lose(job, batch.seeds, NO_ROOM);
        else this.handedOver = batch;
        return;
      }
      await nextTurn();
      const work = { ...done, elapsedMs: performance.now() - startMs };
      if (needsWorkers(work, this.queue.left, this.plan.jobs)) return;
    }
  }

  private take(job: number, outcome: SeedOutcome): void {
    this.record = outcome.record;
    this.collector.take(job, outcome);
  }

  private async runOnWorkers(pool: WorkerPool): Promise<void> {
    // Also cancels batches that are no longer needed, since the pool may outlive this sweep.
    using batches = new Stop(this.plan.stop.signal);
    try {
      await this.takeInOrder((batch) => ({ job: batch.job, result: this.submit(batch, pool, batches.signal) }));
    } finally {
      batches.interrupt();
    }
  }

  private async takeInOrder(start: (batch: Batch) => { job: number; result: Promise<BatchResult> }): Promise<void> {
    const window = this.handedOver === null ? [] : [start(this.handedOver)];
    const ahead = this.plan.jobs * BATCHES_AHEAD;
    const { unit, first, largest: limit } = this.source.batches;
    let largest = first;
    let lostInARow = 0;
    for (;;) {
      while (!this.isOver && window.length < ahead && this.queue.left > 0) {
        // Batches shrink towards the end, so that all workers finish at about the same time.
        const size = Math.min(largest, Math.ceil(this.queue.left / ahead / unit) * unit);
        window.push(start(this.queue.take(size)!));
      }
      const head = window.shift();
      if (head === undefined) return;
      const { job } = head;
      const { ends, cutOff } = await head.result;
      largest = Math.min(limit, largest + unit);
      for (const end of ends) {
        if ('lost' in end) this.collector.lose(job, [end.seed], end.lost);
        else this.take(job, end);
        lostInARow = 'lost' in end ? lostInARow + 1 : 0;
        if (this.collector.isDone || lostInARow === MAX_LOST_IN_A_ROW) return;
      }
      if (cutOff !== null) this.unended.push({ scenario: this.sweeps[job]!.scenario, seed: cutOff });
    }
  }

  private submit(batch: Batch, pool: WorkerPool, signal: AbortSignal): Promise<BatchResult> {
    const { subject, scenario } = this.sweeps[batch.job]!;
    const { onSeed, record } = this.plan;
    // This process receives a copy of the record, so a worker that records must not fill its whole heap.
    const limit = record ? { maxBytes: Number.POSITIVE_INFINITY } : {};
    const result = runBatch(batch.seeds, async (seeds, onOutcome) => {
      const input = this.inputOf({ job: batch.job, seeds });
      const onUpdate = (outcome: SeedOutcome | EarlyWarning) => {
        if ('warning' in outcome) return this.warnOnce(scenario, outcome.warning);
        onOutcome(outcome);
        onSeed?.(scenario, outcome.result);
      };
      const end = await this.source.submit(pool, subject, input, { signal, onUpdate, ...limit });
      const isFull = end.kind === 'stopped' && end.cause === 'memory';
      return isFull ? { kind: 'lost', reason: NO_ROOM, isRepeatable: true } : end;
    });
    // Batches are awaited in order. This empty handler prevents a rejection from being reported as unhandled before its
    // batch is awaited.
    result.catch(() => {});
    return result;
  }

  private warnOnce(scenario: Scenario, warning: string): void {
    if (!this.warned.has(scenario)) this.plan.onWarning?.(`note: ${scenario.name}: ${warning}.`);
    this.warned.add(scenario);
  }

  private inputOf({ job, seeds }: Batch): SeedsInput {
    const { strict, checkDeterminism, record } = this.plan;
    const { subject, scenario, seeds: all } = this.sweeps[job]!;
    const sweep = { scenario, seeds: all, isUserCode: subject.isUserCode, strict, checkDeterminism };
    return { seeds, strict, record, reruns: planReruns(seeds, sweep) };
  }
}
