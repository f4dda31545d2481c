import { statSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { UsageError } from '../../../core/options/usage-error.ts';
import { isInPath } from '../../../io/search-path.ts';
import { selectSeeds } from '../../../operations/jobs/seeds/seeds.ts';
import { type CommonOptions, jobsOf } from '../../../operations/options.ts';
import type { GradeReport, SubmissionGrade } from '../report/grades.ts';
import { gradeFolder } from './grade-folder.ts';
import { bundledLabs, type Lab, openLab, readManifest, scenarioFiles, stagesOf } from './lab.ts';
import { MANIFEST } from './submission-rules.ts';
import { languageOf, nestedFolders, solutionFolder } from './workspace.ts';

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

/** Grades folders against a lab's own scenarios. Each submission runs in its own process, with the caller's permissions. */
export async function grade(given: string | readonly string[], options: GradeOptions = {}): Promise<GradeReport> {
  const folders = [given].flat();
  if (folders.length === 0) throw new UsageError('No folder was given.');
  const wrong = folders.find((folder) => !statSync(folder, { throwIfNoEntry: false })?.isDirectory());
  if (wrong !== undefined) throw new UsageError(`${wrong} is not a folder.`, 'Pass one folder per submission.');
  const definition = withStage(openLab(options.lab ?? labNamedIn(folders)), options.stage);
  const solutions = folders.map((folder) => solutionFolder(definition, folder));
  selectSeeds([], { seed: undefined, seeds: options.seeds?.toString() }, null);
  for (const folder of solutions) requireSupport(definition, folder);
  const { length } = solutions.flatMap((folder) => scenarioFiles(definition, languageOf(definition, folder)));
  let done = 0;
  const onScenario = () => options.onProgress?.({ done: ++done, total: length });
  const plan = { ...options, lab: definition, seeds: options.seeds?.toString(), onScenario };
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
  const names = new Set(folders.flatMap((folder) => nestedFolders(folder).flatMap(labNameIn).slice(0, 1)));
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

/**
 * Throws if the folder cannot be graded, for example because this machine lacks a tool. A missing tool must not cost
 * the student points.
 */
function requireSupport(lab: Lab, folder: string): void {
  const language = languageOf(lab, folder);
  if (language === null) return;
  if (stagesOf(lab, language).length === 0)
    throw new UsageError(`The stage ${Object.keys(lab.stages)[0]} is not available in ${language}.`);
  const tool = language === 'python' ? 'python3' : lab.languages[language]!.build?.[0];
  if (tool !== undefined && !tool.includes('/') && !isInPath(tool))
    throw new UsageError(`Cannot grade ${folder}: there is no program '${tool}' in the PATH.`);
}
