import { dirname, relative, resolve } from 'node:path';
import { capabilitiesOf } from '../core/plugin/capabilities-of.ts';
import { customProtocolPath } from '../core/scenario/load.ts';
import type { Document } from '../core/scenario/text/document.ts';
import { forwardSlashes } from '../io/files.ts';
import { asyncProgramsOf } from '../programs/index.ts';
import { shrunkComment, shrunkLines } from '../report/counterexample/shrunk.ts';
import type { Shrunk, StopName } from '../report/results/shrinking.ts';
import { atLeastOne } from './jobs/seeds/seeds.ts';
import { shrunkDocument } from './jobs/shrink/shrink-job.ts';
import type { Subject } from './jobs/subject.ts';
import { chooseRun, type OneRun, type SeedChoice } from './load/failing-seed.ts';
import type { ScenarioInput } from './load/select.ts';
import { nothingToShrink } from './nothing-to-shrink.ts';
import { budgetMsOf, type TimeBudget } from './options.ts';
import { writeRegression } from './store/formats/regression-file.ts';
import { basicJobs } from './workers/jobs.ts';
import { type WorkerPool, withPool } from './workers/pool.ts';
import { Stop, type StopReason } from './workers/stop.ts';

/** Options of `shrink`. */
export interface ShrinkOptions extends SeedChoice {
  /** The number of runs to try. Default: 3,000, or 200 for external programs. */
  readonly maxRuns?: number | string | undefined;
  /** A wall-clock limit, which makes the result depend on the machine. Default: none. */
  readonly timeBudget?: TimeBudget | undefined;
  /**
   * The path at which the caller will save the result. The path of a protocol file is made relative to this location.
   * `shrink` itself writes nothing.
   */
  readonly output?: string | undefined;
  /** Called whenever a smaller failing scenario is found. */
  readonly onProgress?: ((shrunk: Shrunk) => void) | undefined;
}

/** The smallest failing scenario that was found. */
export interface SmallestScenario extends Shrunk {
  /** The scenario as YAML, preceded by a comment that contains its trace. */
  readonly text: string;
  /** A summary of what shrinking removed, as printed by `splitbrain shrink`. */
  readonly summary: readonly string[];
}

/** The result of `shrink`. */
export interface ShrinkResult {
  /** The name of the original scenario. */
  readonly name: string;
  readonly seed: number;
  readonly strict: boolean;
  /** Null if the work was stopped or lost before the original seed had finished. */
  readonly shrunk: SmallestScenario | null;
  readonly stopped: StopReason | null;
  /** The reason why the worker was lost, such as a handler that never returns. */
  readonly lost: string | null;
}

/**
 * The run of the original seed may exceed the time budget by this much, because there is no result without that run.
 */
const FIRST_RUN_GRACE_MS = 5000;
/** A run of external programs costs about a hundred times as much as a run inside the simulator. */
const DEFAULT_RUNS = { inProcess: 3000, programs: 200 } as const;

/**
 * Reduces a failing seed to a small scenario that violates the same property. A seed that only has a warning about
 * a stop keeps that warning.
 *
 * @param input a scenario (with the option `seed`) or the path of an artifact
 * @throws UsageError if the seed violates no property, even if it misses a bound
 */
export function shrink(input: ScenarioInput, options: ShrinkOptions = {}): Promise<ShrinkResult> {
  return withPool(options.pool, { size: 1 }, async (pool) => {
    budgetMsOf(options.timeBudget);
    return shrinkRun(await chooseRun(input, { ...options, pool }, 'shrink'), pool, options);
  });
}

interface ShrinkRunOptions extends Pick<ShrinkOptions, 'maxRuns' | 'timeBudget' | 'output' | 'signal' | 'onProgress'> {
  readonly drawnBy?: string;
  /** Limits the simulated work, and ends the search when it no longer gains. */
  readonly isBudgeted?: boolean;
  /** Removes only the other checks and seeds. */
  readonly keepsScenario?: boolean;
  /** The stop to keep, instead of a violation. */
  readonly stop?: StopName | undefined;
  /** The safety properties of other failures, which the result also checks if it violates them. */
  readonly otherProperties?: readonly string[] | undefined;
}

/** Shrinks a run that has already been loaded. */
export async function shrinkRun(
  { subject, seed, strict, artifact }: OneRun,
  pool: WorkerPool,
  options: ShrinkRunOptions,
): Promise<ShrinkResult> {
  const { name } = subject.scenario;
  const { output, drawnBy = artifact?.drawnBy ?? null } = options;
  const { best, stopped, lost } = await search({ subject, seed, strict }, pool, options);
  if (best === null) return { name, seed, strict, shrunk: null, stopped, lost };
  // This job needs no abort signal, because it is a single run of a scenario that is known to finish.
  const end = await pool.run(basicJobs.describeShrunk, subject, { shrunk: best, strict, drawnBy });
  const comment = end.kind === 'done' ? end.result : shrunkComment(subject.scenario, best, [], { strict, drawnBy });
  const document = shrunkDocument(name, best);
  const text = writeRegression(
    output === undefined ? document : movedTo(output, document, subject),
    comment,
    subject,
    output,
  );
  const summary = [`${name}, seed ${seed}: ${best.after.violation.property}`, ...shrunkLines(best)];
  return { name, seed, strict, shrunk: { ...best, text, summary }, stopped, lost };
}

async function search(
  { subject, seed, strict }: Omit<OneRun, 'artifact'>,
  pool: WorkerPool,
  options: ShrinkRunOptions,
): Promise<Pick<ShrinkResult, 'stopped' | 'lost'> & { readonly best: Shrunk | null }> {
  const { maxRuns: given, timeBudget, signal, onProgress, isBudgeted, keepsScenario, otherProperties } = options;
  const usual = capabilitiesOf(subject.scenario.protocol).runsExecutables
    ? DEFAULT_RUNS.programs
    : DEFAULT_RUNS.inProcess;
  const maxRuns = atLeastOne(String(given ?? usual), '--max-runs');
  const budgetMs = budgetMsOf(timeBudget);
  using budget = new Stop(undefined, budgetMs);
  using stop = new Stop(signal, budgetMs === null ? null : budgetMs + FIRST_RUN_GRACE_MS);
  let best = null as Shrunk | null;
  const onUpdate = (shrunk: Shrunk) => {
    if (best === null) void budget.when.then(() => stop.expire());
    best = shrunk;
    onProgress?.(shrunk);
  };
  const input = { seed, strict, maxRuns, isBudgeted, keepsScenario, stop: options.stop, otherProperties };
  const end = await pool.run(basicJobs.shrink, subject, input, { signal: stop.signal, onUpdate });
  if (end.kind === 'done') {
    const { found, unshrinkable } = end.result;
    if (unshrinkable !== null) throw nothingToShrink(subject.scenario, seed, unshrinkable);
    return { best: found, stopped: null, lost: null };
  }
  return {
    best: best && { ...best, end: stop.reason === 'budget' ? 'time-up' : 'interrupted' },
    stopped: stop.reason ?? (end.kind === 'stopped' ? 'interrupt' : null),
    lost: end.kind === 'lost' ? end.reason : null,
  };
}

/**
 * Adjusts the paths of protocol files and programs when a scenario moves to a different directory, because those
 * paths are relative to the scenario.
 */
export function movedTo(output: string, document: Document, { source, scenario }: Subject): Document {
  const moved = (file: string) => {
    const path = forwardSlashes(relative(dirname(resolve(output)), resolve(dirname(source.file), file)));
    return /^\.\.?(\/|$)/.test(path) ? path : `./${path}`;
  };
  if (capabilitiesOf(scenario.protocol).runsExecutables) {
    const { directory: before = '.', ...fields } = document;
    const directory = moved(String(before));
    return directory === './' ? fields : { scenario: fields.scenario, directory, ...fields };
  }
  const allMoved = (files: Readonly<Record<string, string | null | false>>) =>
    Object.fromEntries(Object.entries(files).map(([name, file]) => [name, file && moved(file)]));
  const text = JSON.stringify(document);
  const protocol = document.protocol as Document;
  const use = customProtocolPath({ text });
  if (use !== null) return { ...document, protocol: { ...protocol, use: moved(use) } };
  const programs = asyncProgramsOf({ text });
  if (programs === null) return document;
  const main = typeof programs.main === 'string' ? moved(programs.main) : allMoved(programs.main);
  const replace = protocol.replace === undefined ? {} : { replace: allMoved(programs.replace) };
  return { ...document, protocol: { ...protocol, main, ...replace } };
}
