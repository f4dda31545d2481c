import { UsageError } from '../../../core/options/usage-error.ts';
import type { RunResult } from '../../../core/runner/scenario-result.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import type { Document } from '../../../core/scenario/text/document.ts';
import { findingName } from '../../../core/verdicts/verdicts.ts';
import { OutputError } from '../../../io/write-all.ts';
import { forbiddenMarkOf } from '../../../operations/jobs/shrink/forbidden-marks.ts';
import { isListedSafety } from '../../../operations/jobs/shrink/further-violations.ts';
import { GENERATED, type Subject, subjectOf } from '../../../operations/jobs/subject.ts';
import type { OnWarning } from '../../../operations/options.ts';
import { movedTo, shrinkRun } from '../../../operations/shrink.ts';
import type { Corpus } from '../../../operations/store/corpus/corpus.ts';
import type { Original } from '../../../operations/store/corpus/original.ts';
import { describeRerun, rerun } from '../../../operations/store/corpus/rerun.ts';
import type { RerunPlan } from '../../../operations/store/corpus/rerun-plan.ts';
import { type Signature, signatureOf } from '../../../operations/store/corpus/signature.ts';
import { artifactOf, artifactPath, writeArtifact } from '../../../operations/store/formats/artifact.ts';
import { writeRegression } from '../../../operations/store/formats/regression-file.ts';
import type { WorkerPool } from '../../../operations/workers/pool.ts';
import { Stop } from '../../../operations/workers/stop.ts';
import { continueCommand } from '../../../report/counterexample/shrunk.ts';
import type { StopName } from '../../../report/results/shrinking.ts';
import { generatorOf, versionOf } from '../generate/hunt-job.ts';
import type { Finding } from '../generate/result.ts';
import type { GeneratorSettings } from '../generate/scenario-generator.ts';
import { type Failure, isAboutGeneratedTimeout } from '../generate/tally.ts';
import { distinctFindings } from './distinct-findings.ts';

export interface SavingPlan {
  readonly subject: Subject;
  /** The command line of the hunt. */
  readonly command: string;
  readonly strict: boolean;
  readonly pool: WorkerPool;
  /** Where findings are saved, if anywhere. */
  readonly corpus: Corpus | null;
  /** Where failing seeds are saved, if anywhere. */
  readonly outputDir: string | null;
  readonly signal: AbortSignal | undefined;
  readonly onWarning: OnWarning | undefined;
  /** The deadline for shrinking and for measuring failure rates, as a `performance.now()` timestamp. */
  readonly untilMs?: number;
}

export interface GeneratingPlan extends SavingPlan {
  readonly settings: GeneratorSettings;
}

export interface FindingsPlan extends GeneratingPlan {
  readonly untilMs: number;
}

/** A finding that has not been saved yet. */
export interface Draft extends Failure {
  /** Replaces the scenario's name in the corpus, which compares only the files of one name. */
  readonly name?: string;
  readonly text: string;
  readonly isShrunk: boolean;
  readonly original?: Original;
  readonly alsoViolates?: readonly string[];
  /** The number of runs after which shrinking was cut off, or null if it finished. */
  readonly cutOffAfter: number | null;
  readonly signature: Signature;
  readonly artifact: string | null;
  /** Returns the report of the artifact's run. A draft that has this function is always explained. */
  describe?(): Promise<string>;
}

interface Shrinking {
  readonly budgetMs: number;
  /** A path in the directory in which the scenario will be saved. */
  readonly output: string | undefined;
  readonly stop?: StopName;
  /** The safety properties that the hunt's failures violate. */
  readonly otherProperties?: readonly string[];
}

export interface SavedFindings {
  readonly findings: readonly Finding[];
  /** False if the user's corpus could not take one of them. */
  readonly areSaved: boolean;
}

/** The number of failures to shrink per property. Only the smallest result is kept. */
const PER_PROPERTY = 3;
/**
 * Time limits for shrinking one failure in a hunt that has a time budget. If time is short, each of the first failures gets the minimum time (`least`),
 * and the remaining failures are not shrunk.
 */
const SHRINK_MS = { least: 1500, tooShort: 500 } as const;
/** The time limit for rerunning a saved scenario to see whether it still fails. */
const RERUN_MS = 10_000;

/** Orders failures round-robin by property and cause, so that one of each is shrunk before time runs out. */
export function worthShrinking<Each extends Failure>(failures: readonly Each[]): readonly Each[] {
  const counts = new Map<string, number>();
  return failures
    .map((failure) => {
      const turn = counts.get(findingName(failure)) ?? 0;
      counts.set(findingName(failure), turn + 1);
      return { failure, turn };
    })
    .filter(({ failure, turn }) => turn < (failure.run === null ? 1 : PER_PROPERTY))
    .sort((a, b) => a.turn - b.turn)
    .map(({ failure }) => failure);
}

/**
 * Shrinks failures in parallel, and saves the smallest scenario for each property and cause.
 */
export async function findingsOf(failures: readonly Failure[], plan: FindingsPlan): Promise<SavedFindings> {
  const drafts: Draft[] = [];
  const waiting = [...failures];
  const lanes = Math.min(plan.pool.size, failures.length);
  const otherProperties = safetyPropertiesOf(failures);
  const work = async () => {
    while (waiting.length > 0) {
      const leftMs = plan.untilMs - performance.now();
      const fairMs = leftMs / Math.ceil(waiting.length / lanes);
      const budgetMs = Math.max(fairMs, Math.min(leftMs, SHRINK_MS.least));
      drafts.push(await draftOf(waiting.shift()!, { budgetMs, otherProperties }, plan));
    }
  };
  await Promise.all(Array.from({ length: lanes }, work));
  return saveDrafts(drafts, plan);
}

function safetyPropertiesOf(failures: readonly Failure[]): readonly string[] {
  const violations = failures.flatMap(
    ({ run, property }) => run?.violations.find((each) => each.property === property) ?? [],
  );
  return [...new Set(violations.filter(isListedSafety).map(({ property }) => property))];
}

export async function saveDrafts(drafts: readonly Draft[], plan: SavingPlan): Promise<SavedFindings> {
  const findings: Finding[] = [];
  let areSaved = true;
  for (const draft of distinctFindings(drafts)) {
    const isSmallest = !findings.some((each) => findingName(each) === findingName(draft));
    const finding = await save(draft, isSmallest || draft.describe !== undefined, plan);
    findings.push(finding);
    if (plan.corpus?.isRequested && finding.file === draft.artifact) areSaved = false;
  }
  return { findings, areSaved };
}

async function draftOf(failure: Failure, shrinking: Omit<Shrinking, 'output'>, plan: FindingsPlan): Promise<Draft> {
  const { run } = failure;
  const { corpus, subject } = plan;
  const output = corpus?.accepts(subject) ? corpus.pathOf(`${subject.scenario.name}.yaml`) : undefined;
  // The artifact is saved first, so that the failure is not lost if this process is killed while shrinking.
  const artifact = run !== null ? await saveArtifact(run, plan) : null;
  return { ...(await shrunkDraft(failure, { ...shrinking, output }, plan)), artifact };
}

/** Shrinks a failure or a stop. If time is short, the draft has the whole generated scenario. */
export async function shrunkDraft(
  failure: Failure,
  { budgetMs, output, stop, otherProperties }: Shrinking,
  plan: FindingsPlan,
): Promise<Omit<Draft, 'artifact'>> {
  const { seed, run } = failure;
  const { strict, signal } = plan;
  const { subject } = generatedFor(seed, plan, run?.version);
  const options = {
    stop,
    otherProperties,
    timeBudget: Number.isFinite(budgetMs) ? budgetMs : undefined,
    output,
    signal,
    drawnBy: plan.command,
    isBudgeted: true,
  };
  const canShrink = run !== null || forbiddenMarkOf(failure.property) !== null;
  const shrunk =
    !canShrink || budgetMs < SHRINK_MS.tooShort || signal?.aborted
      ? null
      : await shrinkRun({ subject, seed, strict, artifact: null }, plan.pool, options).then(
          (result) => result.shrunk,
          (error) => warn(error, plan),
        );
  const text = shrunk?.text ?? unshrunkText(failure, output, plan);
  const message = shrunk?.after.violation.message ?? failure.message;
  const cutOffAfter = !canShrink || shrunk?.end === 'minimal' ? null : (shrunk?.runs ?? 0);
  return {
    ...failure,
    message,
    text,
    cutOffAfter,
    isShrunk: shrunk !== null,
    signature: signatureOf(text),
    ...(shrunk && { original: { subject, shrunk } }),
    ...(shrunk?.alsoViolates && { alsoViolates: shrunk.alsoViolates }),
  };
}

/**
 * Returns the whole generated scenario of a failure, as a regression file.
 *
 * @param output a path in the directory in which the scenario will be saved
 */
export function unshrunkText(
  { seed, property, message, run }: Failure,
  output: string | undefined,
  plan: GeneratingPlan,
): string {
  const { subject, document } = generatedFor(seed, plan, run?.version);
  const whole = {
    scenario: subject.scenario.name,
    ...document,
    run: { ...(document.run as Document), seeds: `${seed}..${seed}` },
  };
  const comment = [`Found by ${plan.command}, seed ${seed}. Not shrunk.`, ...`${property}: ${message}`.split('\n')];
  return writeRegression(output === undefined ? whole : movedTo(output, whole, subject), comment, subject, output);
}

function generatedFor(
  seed: number,
  plan: GeneratingPlan,
  version: RunResult['version'],
): { readonly subject: Subject; readonly document: Document } {
  const generated = generatorOf(plan.subject, plan.settings).of(seed);
  const { scenario, document } = versionOf(generated, version);
  return { subject: derivedSubject(scenario, document, plan), document };
}

export function derivedSubject(scenario: Scenario, document: Document, plan: SavingPlan): Subject {
  const source = { file: plan.subject.source.file, text: JSON.stringify(document) };
  return subjectOf(scenario, { source, changes: GENERATED, index: 0 }, plan.subject.isUserCode);
}

/** Saves a run with its generated scenario. Returns the artifact's path, or null if nothing was written. */
export function saveArtifact(run: RunResult, plan: FindingsPlan): Promise<string | null> {
  return saveRun(generatedFor(run.seed, plan, run.version).subject, run, String(run.seed), plan);
}

/** @param id distinguishes the artifact's name from those of the hunt's other runs */
export async function saveRun(
  { scenario, source }: Subject,
  run: RunResult,
  id: string,
  plan: SavingPlan,
): Promise<string | null> {
  if (plan.outputDir === null) return null;
  const path = artifactPath(plan.outputDir, `${scenario.name}-${id}`);
  const artifact = { ...artifactOf(scenario, source, run, plan.strict), drawnBy: plan.command };
  return writeArtifact(path, artifact, scenario).then(
    () => path,
    (error) => warn(error, plan),
  );
}

async function save(draft: Draft, explain: boolean, plan: SavingPlan): Promise<Finding> {
  const { property, cause, window, alsoViolates, message, seed, text, isShrunk, signature, artifact } = draft;
  const { corpus, subject, pool, strict } = plan;
  const finding = {
    property,
    ...(cause !== undefined && { cause }),
    ...(window !== undefined && { window }),
    ...(alsoViolates !== undefined && { alsoViolates }),
    message,
    seed,
    needs: signature.needs,
    bug: signature.bug,
    text,
    isShrunk,
  };
  const unsaved = { ...finding, file: artifact, isKnown: false, counterexample: null };
  if (!corpus?.accepts(subject))
    return { ...unsaved, counterexample: explain && draft.describe ? await draft.describe() : null };
  using limited = new Stop(plan.signal, RERUN_MS);
  const again: RerunPlan = { pool, strict, stop: limited };
  // Rerun the new finding without a time limit, so that its counterexample is not lost on a slow machine. The rerun
  // cannot hang, because the same run has already finished once.
  using unlimited = new Stop(plan.signal);
  const unhurried: RerunPlan = { pool, strict, stop: unlimited };
  try {
    const { scenario, document } = subject;
    const names = draft.name === undefined ? { name: scenario.name, alias: subject.derivedFrom } : { name: draft.name };
    const added = await corpus.add({ ...names, document, property, cause, alsoViolates, text }, again);
    if (draft.original) await saveOriginal(added.file, draft.original, plan);
    const isFinished = added.isKnown || draft.cutOffAfter === null;
    const saved = isFinished
      ? added
      : { ...added, continueWith: continueCommand(added.file, draft.cutOffAfter, strict) };
    if (!explain || saved.isKnown || property === 'lost-seed') return { ...unsaved, ...saved };
    const outcome = await rerun([saved.file], unhurried);
    const results = outcome.results.map((result) => ({
      ...result,
      // The hunt's own report says which known findings it has met.
      diagnostics: result.diagnostics.filter(
        (each) => each.code !== 'known-finding' && !isAboutGeneratedTimeout(each, subject.document),
      ),
    }));
    const [counterexample = null] =
      results[0]?.verdict === 'fail' ? await describeRerun({ ...outcome, results }, unhurried) : [];
    return { ...finding, ...saved, counterexample };
  } catch (error) {
    warn(error, plan);
    return unsaved;
  }
}

async function saveOriginal(file: string, original: Original, plan: SavingPlan): Promise<void> {
  const { corpus, pool, strict, signal, untilMs = Number.POSITIVE_INFINITY } = plan;
  using stop = new Stop(signal, Math.max(0, untilMs - performance.now()));
  try {
    await corpus?.addOriginal(file, original, { pool, strict, stop });
  } catch (error) {
    warn(error, plan);
  }
}

/**
 * An error while shrinking or saving a finding is reported only as a warning, so that the finding itself is not lost.
 */
export function warn(error: unknown, { onWarning }: SavingPlan): null {
  if (!(error instanceof OutputError || error instanceof UsageError)) throw error;
  onWarning?.(`warning: ${error.message}`);
  return null;
}
