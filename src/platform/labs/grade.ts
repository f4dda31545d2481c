import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { selectSeeds } from '../../jobs/seeds/seeds.js';
import { UsageError } from '../../options/usage-error.js';
import type { GradeReport, ScenarioGrade, StageGrade, SubmissionGrade } from '../../report/grades/grades.js';
import { pageOf } from '../../report/page/opening.js';
import { parseDuration } from '../duration.js';
import { makeDirectory, writeFileAtomically } from '../files/sink.js';
import { OutputError } from '../files/write-all.js';
import { isInPath } from '../hosts/programs/programs.js';
import { playerPage } from '../load/player.js';
import { type CommonOptions, jobsOf } from '../operations/options.js';
import { bundledLabs, type Lab, MANIFEST, openLab, readManifest, scenarioFiles, stagesOf } from './lab.js';
import type { ScenarioOutcome } from './messages.js';
import { runGrader } from './run-grader.js';
import { build, environmentFor, fillWorkspace, languageOf, SubmissionError } from './workspace.js';

/** Options of `grade`. */
export interface GradeOptions extends Pick<CommonOptions, 'signal' | 'onWarning'> {
  /** The name of a bundled lab, or the path of a lab folder. Default: the bundled lab that the submissions name. */
  readonly lab?: string | undefined;
  /** Grades only this stage. */
  readonly stage?: string | undefined;
  /** Replaces the seeds of every scenario. `'50@TEXT'` derives 50 seeds from a string. */
  readonly seeds?: number | string | undefined;
  /** The CPU time limit for loading a submission and for each seed. Default: set by the lab, or `'30s'`. */
  readonly timeout?: string | undefined;
  /** How many submissions may run in parallel. Default: the number of cores. */
  readonly jobs?: number | string | undefined;
  /** The directory in which to write an HTML page for each failure. If this option is omitted, no files are written. */
  readonly outputDir?: string | undefined;
  /** Called after each scenario. */
  readonly onProgress?: ((progress: { readonly done: number; readonly total: number }) => void) | undefined;
}

interface Plan extends GradeOptions {
  readonly definition: Lab;
  readonly onScenario: () => void;
}

/** Grades folders against a lab's own scenarios. Each submission runs in its own process, with the caller's permissions. */
export async function grade(given: string | readonly string[], options: GradeOptions = {}): Promise<GradeReport> {
  const folders = [given].flat();
  if (folders.length === 0) throw new UsageError('No folder was given.');
  const wrong = folders.find((folder) => !statSync(folder, { throwIfNoEntry: false })?.isDirectory());
  if (wrong !== undefined) throw new UsageError(`${wrong} is not a folder.`, 'Pass one folder per submission.');
  const definition = withStage(openLab(options.lab ?? labNamedIn(folders)), options.stage);
  selectSeeds([], { seed: undefined, seeds: options.seeds?.toString() }, null);
  for (const folder of folders) requireSupport(definition, folder);
  const { length } = folders.flatMap((folder) => scenarioFiles(definition, languageOf(definition, folder)));
  let done = 0;
  const onScenario = () => options.onProgress?.({ done: ++done, total: length });
  const plan = { ...options, definition, onScenario };
  const names = folders.map((folder) => basename(resolve(folder)));
  const grades: (SubmissionGrade | null)[] = folders.map(() => null);
  const queue = folders.entries();
  const work = async () => {
    for (const [index, folder] of queue) {
      const name = names.indexOf(names[index]!) === index ? names[index]! : `${names[index]}-${index + 1}`;
      if (!options.signal?.aborted) grades[index] = await gradeFolder(folder, name, plan);
    }
  };
  await Promise.all(Array.from({ length: Math.min(jobsOf(options.jobs), folders.length) }, work));
  return {
    lab: definition.lab,
    submissions: grades.filter((each) => each !== null),
    ungraded: folders.filter((_, index) => grades[index] === null),
  };
}

/** A submission may choose only among the bundled labs, so that it cannot supply its own scenarios. */
function labNamedIn(folders: readonly string[]): string {
  const hint = 'Pass --lab with the name or the folder of the lab.';
  const names = new Set(folders.flatMap(labNameIn));
  const [name] = names;
  if (name === undefined) throw new UsageError(`There is no valid ${MANIFEST} in ${folders[0]}.`, hint);
  if (names.size > 1) throw new UsageError(`The folders belong to different labs: ${[...names].join(', ')}.`, hint);
  if (!bundledLabs().includes(name)) throw new UsageError(`The lab ${name} is not bundled with splitbrain.`, hint);
  return name;
}

function labNameIn(folder: string): readonly string[] {
  try {
    return [readManifest(folder).lab];
  } catch (error) {
    if (error instanceof UsageError) return [];
    throw error;
  }
}

function withStage(lab: Lab, stage: string | undefined): Lab {
  if (stage === undefined) return lab;
  if (Object.hasOwn(lab.stages, stage)) return { ...lab, stages: { [stage]: lab.stages[stage]! } };
  throw new UsageError(`The lab ${lab.lab} has no stage '${stage}'.`, `Stages: ${Object.keys(lab.stages).join(', ')}.`);
}

/** A tool that is missing on this machine must not cost a student points. */
function requireSupport(lab: Lab, folder: string): void {
  const language = languageOf(lab, folder);
  if (language === null) return;
  if (stagesOf(lab, language).length === 0)
    throw new UsageError(`The stage ${Object.keys(lab.stages)[0]} is not available in ${language}.`);
  const tool = language === 'python' ? 'python3' : lab.languages[language]!.build?.[0];
  if (tool !== undefined && !tool.includes('/') && !isInPath(tool))
    throw new UsageError(`Cannot grade ${folder}: there is no program '${tool}' in the PATH.`);
}

/** Returns null if grading was interrupted. */
async function gradeFolder(folder: string, name: string, plan: Plan): Promise<SubmissionGrade | null> {
  const language = languageOf(plan.definition, folder);
  let outcomes: readonly ScenarioOutcome[] = [];
  let error: string | null = null;
  try {
    outcomes = await runSubmission(folder, language, plan);
  } catch (failure) {
    if (!(failure instanceof SubmissionError)) throw failure;
    error = failure.message;
  }
  if (plan.signal?.aborted && outcomes.length < scenarioFiles(plan.definition, language).length) return null;
  const stages: StageGrade[] = [];
  let index = 0;
  for (const [stage, worth] of stagesOf(plan.definition, language)) {
    const scenarios: ScenarioGrade[] = [];
    for (const [scenario, maxPoints] of Object.entries(worth)) {
      const outcome = outcomes[index++];
      const { passed = false, reason = 'The submission did not run.', seed = null, text = '' } = outcome ?? {};
      const page = await writePage(outcome, name, `${scenario}-${seed}.html`, plan);
      scenarios.push({ name: scenario, points: passed ? maxPoints : 0, maxPoints, reason, seed, text, page });
    }
    stages.push({ name: stage, ...total(scenarios), scenarios });
  }
  return { folder, language, ...total(stages), error, stages };
}

async function runSubmission(folder: string, language: string | null, plan: Plan): Promise<readonly ScenarioOutcome[]> {
  const { definition } = plan;
  if (language === null) {
    const expected = Object.values(definition.languages).map(({ submit }) => submit[0]);
    throw new SubmissionError(`The folder has no solution: expected ${expected.join(' or ')}.`);
  }
  const timeout = plan.timeout ?? definition.languages[language]!.timeout ?? '30s';
  const timeoutMs = parseDuration(timeout, '--timeout') / 1000;
  const workspace = mkdtempSync(join(tmpdir(), 'splitbrain-grade-'));
  try {
    fillWorkspace(workspace, definition, language, folder);
    const command = definition.languages[language]!.build;
    if (command !== undefined) await build(workspace, command, plan.signal);
    const env = environmentFor(language);
    const files = scenarioFiles(definition, language);
    const { signal, onScenario } = plan;
    const seeds = plan.seeds?.toString();
    return await runGrader({ workspace, files, seeds, env, timeoutMs, signal, onScenario });
  } finally {
    rmSync(workspace, { recursive: true, force: true });
  }
}

async function writePage(outcome: ScenarioOutcome | undefined, submission: string, name: string, plan: Plan) {
  if (plan.outputDir === undefined || outcome?.order == null) return null;
  const directory = join(plan.outputDir, submission);
  try {
    makeDirectory(directory);
    const page = pageOf(playerPage(), { order: outcome.order, around: 'violation' });
    await writeFileAtomically(join(directory, name), [page]);
    return join(directory, name);
  } catch (error) {
    if (!(error instanceof OutputError)) throw error;
    plan.onWarning?.(error.text);
    return null;
  }
}

function total(parts: readonly { readonly points: number; readonly maxPoints: number }[]) {
  return {
    points: parts.reduce((sum, { points }) => sum + points, 0),
    maxPoints: parts.reduce((sum, { maxPoints }) => sum + maxPoints, 0),
  };
}
