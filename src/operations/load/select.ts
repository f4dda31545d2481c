import { relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { invocation } from '../../core/base/text/commands.ts';
import { visibleLines } from '../../core/base/text/display.ts';
import { INLINE_FILE } from '../../core/base/text/names.ts';
import { plural } from '../../core/base/text/quantities.ts';
import { UsageError } from '../../core/options/usage-error.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import { findFiles } from '../../io/files.ts';
import { quoted } from '../../report/reproduce.ts';
import type { Changes, ScenarioSource, Subject } from '../jobs/subject.ts';
import type { CommonOptions } from '../options.ts';
import { withMigratedRegression } from '../store/formats/stored-scenario.ts';
import { applyFilter, type Filter } from './filter.ts';
import { isUserCode, namesExecutables, readSources } from './load.ts';
import { loadWithPeriods } from './load-with-periods.ts';

/** A scenario given as YAML text. Protocol files and programs are found relative to `file`, which need not exist. */
export interface InlineScenario {
  readonly text: string;
  readonly file?: string;
  /** @internal The files that a stored scenario refers to. By default, they are read from disk. */
  readonly files?: ScenarioSource['files'];
}

/** A path (file, directory or glob pattern), a `file:` URL, YAML text, or the fields of a scenario as an object. */
export type ScenarioInput =
  string | URL | InlineScenario | { readonly scenario: string; readonly [field: string]: unknown };

/** The validated scenarios of one call. */
export interface Selection {
  readonly subjects: readonly Subject[];
  /** The validated scenario of each entry in `subjects`. */
  readonly scenarios: readonly Scenario[];
  readonly sources: readonly ScenarioSource[];
  /** Directories and patterns that matched no scenario. */
  readonly emptyPaths: readonly string[];
  /** The scenarios that a sweep leaves out because they set `skip`. These scenarios are not included in `subjects`. */
  readonly skipped?: readonly Scenario[];
}

/** At least one scenario is invalid or missing, so nothing was run. */
export class InvalidScenarioError extends UsageError {
  /** Every error, with its code frame. */
  readonly problems: readonly string[];

  /** @param fixable the files in which `validate --fix` would correct an error */
  constructor(problems: readonly string[], fixable: readonly string[] = []) {
    const count = plural(problems.length, 'error');
    const command = `${invocation.program} validate --fix ${fixable.map(quoted).join(' ')}`;
    const remedy = fixable.length === 0 ? [] : [visibleLines(`To apply the unambiguous suggestions, run: ${command}`)];
    super([...problems, `${count}: nothing was run.`, ...remedy].join('\n'));
    this.name = 'InvalidScenarioError';
    this.problems = problems;
  }

  override get text(): string {
    return this.message;
  }
}

export interface SelectOptions extends Pick<CommonOptions, 'painter' | 'onWarning' | 'pool' | 'signal'> {
  /** Files to leave out. */
  readonly skip?: ((file: string) => boolean) | undefined;
}

/**
 * Reads and validates scenarios. If `pool` is given, a worker starts loading user code at the same time.
 *
 * @throws InvalidScenarioError listing every problem in every input
 */
export async function selectScenarios(
  inputs: ScenarioInput | readonly ScenarioInput[],
  changes: Changes,
  { painter, onWarning, pool, signal, skip }: SelectOptions = {},
): Promise<Selection> {
  const all = [inputs].flat().map(pathOrSource);
  const paths = all.filter((input) => typeof input === 'string');
  const inline = all.filter((input) => typeof input !== 'string');
  if (all.length === 0) throw new UsageError('No scenario was given.');
  const { files, emptyPaths, mistakes } =
    paths.length > 0 ? findFiles(paths) : { files: [], emptyPaths: [], mistakes: [] };
  const wanted = [...files.filter((file) => !skip?.(file)), ...inline];
  const read = [...mistakes, ...readSources(wanted, changes.overrides).map(({ source }) => source)];
  const problems = read.filter((each) => each instanceof UsageError).map(({ text }) => visibleLines(text));
  const sources: ScenarioSource[] = [];
  for (const each of read)
    if (!(each instanceof UsageError)) sources.push(changes.isStored ? each : await withMigratedRegression(each));
  // A Go package must be built before a worker loads it, or the worker would build it too.
  if (sources[0] !== undefined && isUserCode(sources[0], changes) && !namesExecutables(sources[0], changes.overrides))
    pool?.preload({ source: sources[0], changes, index: 0 });
  const subjects: Subject[] = [];
  const fixable: string[] = [];
  for (const source of sources) {
    const loaded = await loadWithPeriods(source, changes, { painter, pool, signal });
    for (const text of loaded.warnings) onWarning?.(`${text}\n`, true, true);
    problems.push(...loaded.problems);
    if (files.some((file) => file === source.file) && loaded.details.some(({ edits }) => edits !== undefined))
      fixable.push(source.file);
    subjects.push(...loaded.subjects);
  }
  if (problems.length > 0) throw new InvalidScenarioError(problems, fixable);
  return { subjects, scenarios: subjects.map(({ scenario }) => scenario), sources, emptyPaths };
}

/**
 * Narrows a selection to the scenarios that a sweep runs. Commands that take a single scenario ignore filters and
 * `skip`.
 */
export function forSweep(selection: Selection, filter: Filter | null, onWarning?: (text: string) => void): Selection {
  const matching = applyFilter(selection.scenarios, filter, onWarning);
  const scenarios = matching.filter(({ skip }) => skip === undefined);
  const subjects = selection.subjects.filter(({ scenario }) => scenarios.includes(scenario));
  return { ...selection, subjects, scenarios, skipped: matching.filter(({ skip }) => skip !== undefined) };
}

/** Replaces the scenarios of a selection. Some may come from further files. */
export function withSubjects(selection: Selection, subjects: readonly Subject[]): Selection {
  const files = new Set(selection.sources.map(({ file }) => file));
  const added = subjects.map(({ source }) => source).filter(({ file }) => !files.has(file));
  return {
    ...selection,
    subjects,
    scenarios: subjects.map(({ scenario }) => scenario),
    sources: [...selection.sources, ...added],
  };
}

/** A URL is converted to a relative path, because reports include the path in the command that reproduces a failure. */
export function pathOrSource(input: ScenarioInput): string | ScenarioSource {
  if (typeof input === 'string') return input;
  if (input instanceof URL) return relative(process.cwd(), fileURLToPath(input));
  if (typeof input === 'object' && input !== null) {
    if ('scenario' in input) return { file: INLINE_FILE, text: JSON.stringify(input, null, 2) };
    if (typeof input.text === 'string')
      return { file: input.file ?? INLINE_FILE, text: input.text, files: input.files };
  }
  throw new UsageError("A scenario is a path, a URL, { text: 'YAML' }, or an object with a 'scenario' field.");
}

/** Returns the only scenario in a selection, for functions that take a single scenario. */
export function onlySubject({ subjects, sources }: Selection, command: string): Subject {
  if (subjects.length === 1) return subjects[0]!;
  if (sources.length > 1) {
    throw new UsageError(
      `${command} takes one scenario, but found ${subjects.length} scenarios in ${sources.length} files.`,
      'Name a file.',
    );
  }
  const names = subjects.map(({ scenario: { variant, name } }) => `'${variant ?? name}'`).join(' ');
  throw new UsageError(
    `${command} takes one scenario, not ${subjects.length}.`,
    subjects.length > 1 ? `Choose one with --variant: ${names}.` : 'Name a file that contains a scenario.',
  );
}
