import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, posix, sep } from 'node:path';
import { withoutSecrets } from '../../../core/base/text/secrets.ts';
import { UsageError } from '../../../core/options/usage-error.ts';
import { makeDirectory, writeFileAtomically } from '../../../io/sink.ts';
import { OutputError } from '../../../io/write-all.ts';
import { parseDuration } from '../../../operations/load/duration.ts';
import { readSources } from '../../../operations/load/load.ts';
import { playerPage } from '../../../operations/load/player.ts';
import type { CommonOptions } from '../../../operations/options.ts';
import { hideSecretsOf } from '../../../operations/store/secrets/find-secrets.ts';
import { pageOf } from '../../../report/page/opening.ts';
import { quoted } from '../../../report/reproduce.ts';
import type { ScenarioGrade, StageGrade, SubmissionGrade } from '../report/grades.ts';
import { GraderProcess, type GraderSettings, KilledError } from './grader-process.ts';
import { type Lab, labFiles, stagesOf } from './lab.ts';
import type { ScenarioOutcome } from './messages.ts';
import {
  build,
  copyFiles,
  environmentFor,
  gradedFiles,
  hasSameFiles,
  languageOf,
  SubmissionError,
  solutionFolder,
  submittedFiles,
} from './workspace.ts';

export interface GradingPlan extends Pick<CommonOptions, 'signal' | 'onWarning'> {
  readonly lab: Lab;
  readonly seeds: string | undefined;
  readonly timeout?: string | undefined;
  readonly outputDir?: string | undefined;
  readonly onScenario: () => void;
}

/** The outcome of each scenario, by name. */
type Outcomes = ReadonlyMap<string, ScenarioOutcome>;

/**
 * Grades one submission. Returns null if grading was interrupted, or if the grader process was killed repeatedly.
 *
 * @param name the submission's folder in the output directory
 */
export async function gradeFolder(folder: string, name: string, plan: GradingPlan): Promise<SubmissionGrade | null> {
  const { lab, outputDir } = plan;
  const source = solutionFolder(lab, folder);
  const language = languageOf(lab, source);
  const output = outputDir === undefined ? null : join(outputDir, name);
  let outcomes: Outcomes | null = new Map();
  let runnable = source;
  let error: string | null = null;
  let hint: string | undefined;
  const onHint = (text: string) => {
    hint = text;
    plan.onWarning?.(`${folder}: ${text}`);
  };
  try {
    if (language === null) {
      // The solution may be in a folder that cannot be read, which is then the better message.
      submittedFiles(source, () => false);
      const expected = Object.values(lab.languages).map(({ submit }) => submit[0]);
      throw new SubmissionError(`The folder has no solution: expected ${expected.join(' or ')}.`);
    }
    const files = gradedFiles(lab, language, source);
    outcomes = await runSubmission(files, language, { ...plan, onHint });
    const needsCopy = outcomes?.values().some(({ reproduction, artifact }) => reproduction ?? artifact);
    // Commands that reproduce a failure need the graded files, but the folder may hold only the solution, or edited
    // scenarios. In that case, write a copy to a hidden directory, which is never submitted.
    if (output !== null && needsCopy && !hasSameFiles(files, source))
      runnable = (await written(join(output, '.lab'), (path) => copyFiles(files, path), plan)) ?? source;
  } catch (failure) {
    if (failure instanceof KilledError) {
      plan.onWarning?.(`${folder} has no mark: ${failure.message}. Is the machine out of memory?`);
      return null;
    }
    if (!(failure instanceof SubmissionError)) throw failure;
    if (plan.signal?.aborted) return null;
    error = failure.message;
  }
  if (outcomes === null) return null;
  const stages: StageGrade[] = [];
  for (const [stage, worth] of stagesOf(lab, language)) {
    const scenarios: ScenarioGrade[] = [];
    for (const [scenario, maxPoints] of Object.entries(worth)) {
      const outcome: ScenarioOutcome = outcomes.get(scenario) ?? { reason: error, isSkipped: true };
      const { reason, seed = null, text = '', isSkipped = false, skippedSearches } = outcome;
      if (outcome.isUnloadable) error ??= reason;
      const links = await writeFeedback(outcome, { stage, scenario, runnable, output }, plan);
      const points = reason === null ? maxPoints : 0;
      scenarios.push({
        name: scenario,
        points,
        maxPoints,
        reason,
        seed,
        skipped: isSkipped,
        text,
        ...links,
        ...(skippedSearches && { skippedSearches }),
      });
    }
    stages.push({ name: stage, ...total(scenarios), scenarios });
  }
  return { folder, language, ...total(stages), error, ...(hint && { hint }), stages };
}

const fileOf = (scenario: string) => `scenarios/${scenario}.yaml`;

const commandOf = (...words: readonly string[]) => ['npx', 'splitbrain', ...words].map(quoted).join(' ');

interface Places {
  readonly stage: string;
  readonly scenario: string;
  /** A folder that holds both the submission and the lab's files. */
  readonly runnable: string;
  /** The folder for pages and schedules, or null if none are written. */
  readonly output: string | null;
}

/** Writes the page and the schedule of a failure, and returns the command to reproduce it and the page's path. */
async function writeFeedback(
  { seed, reproduction, order, artifact }: ScenarioOutcome,
  { stage, scenario, runnable, output }: Places,
  plan: GradingPlan,
): Promise<Pick<ScenarioGrade, 'reproduce' | 'page'>> {
  const file = posix.join(runnable.replaceAll(sep, '/'), fileOf(scenario));
  const save = async (extension: string, text: () => string) => {
    if (output === null) return null;
    const write = (path: string) => {
      makeDirectory(output);
      return writeFileAtomically(path, [withoutSecrets(text(), 'structured')]);
    };
    return await written(join(output, `${scenario}-${seed ?? 'explored'}${extension}`), write, plan);
  };
  const saved =
    artifact &&
    (await save('.json', () => JSON.stringify({ ...artifact, source: { ...artifact.source, file } }, null, 2)));
  const schedule = order?.schedule && { ...order.schedule, file: saved ?? file };
  const page =
    order &&
    (await save('.html', () => pageOf(playerPage(), { order: { ...order, file, schedule }, around: 'violation' })));
  let reproduce: ScenarioGrade['reproduce'] = null;
  if (saved) reproduce = { here: commandOf('replay', saved), inLab: commandOf('grade', '.', '--stage', stage) };
  if (reproduction !== undefined) {
    const { command, flags } = reproduction;
    reproduce = { here: commandOf(command, file, ...flags), inLab: commandOf(command, fileOf(scenario), ...flags) };
  }
  return { reproduce, page: page ?? null };
}

/** Returns null if grading was interrupted. */
async function runSubmission(
  files: ReadonlyMap<string, string>,
  language: string,
  plan: GradingPlan & Pick<GraderSettings, 'onHint'>,
): Promise<Outcomes | null> {
  const { timeout = '30s', build: command } = plan.lab.languages[language]!;
  const timeoutMs = parseDuration(plan.timeout ?? timeout, '--timeout') / 1000;
  using directory = mkdtempDisposableSync(join(tmpdir(), 'splitbrain-grade-'));
  const workspace = directory.path;
  const grader = new GraderProcess({ ...plan, workspace, env: environmentFor(language), timeoutMs });
  try {
    copyFiles(files, workspace);
    hideSecretsIn(workspace, plan.lab, language);
    if (command !== undefined) await build(workspace, command, plan.signal);
    return await runStages(grader, language, plan);
  } finally {
    await grader.close();
  }
}

/** Only the grader process loads the scenarios, but this process writes what their programs have said. */
function hideSecretsIn(workspace: string, lab: Lab, language: string): void {
  const names = stagesOf(lab, language).flatMap(([, worth]) => Object.keys(worth));
  for (const { source } of readSources(names.map((name) => join(workspace, fileOf(name)))))
    if (!(source instanceof UsageError)) hideSecretsOf(source, []);
}

/** Grades every stage. A failure in one stage does not affect the other stages. */
async function runStages(grader: GraderProcess, language: string, plan: GradingPlan): Promise<Outcomes | null> {
  const { lab, seeds } = plan;
  const own = [...labFiles(lab, language).keys()].filter((file) => !lab.languages[language]!.submit.includes(file));
  const outcomes = new Map<string, ScenarioOutcome>();
  for (const [, worth] of stagesOf(lab, language)) {
    let blocker: string | null = null;
    for (const name of Object.keys(worth)) {
      const search = Object.hasOwn(lab.search, name) ? lab.search[name]! : {};
      const outcome: ScenarioOutcome | null =
        blocker === null
          ? await grader.grade({ file: fileOf(name), seeds, labFiles: own, search })
          : { reason: `This scenario was skipped, because ${blocker} must pass first.`, isSkipped: true };
      if (outcome === null) return null;
      outcomes.set(name, outcome);
      if (outcome.isUnloadable || (outcome.reason !== null && lab.required.includes(name))) blocker ??= name;
      plan.onScenario();
    }
  }
  return outcomes;
}

/** Returns the path, or null if it could not be written. Failing to write a feedback file does not affect the grade. */
async function written(path: string, write: (path: string) => unknown, plan: GradingPlan): Promise<string | null> {
  try {
    await write(path);
    return path;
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
