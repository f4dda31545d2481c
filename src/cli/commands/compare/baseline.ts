import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { asInvoked, PROGRAM } from '../../../core/base/text/commands.ts';
import { UsageError } from '../../../core/options/usage-error.ts';
import { forwardSlashes, noSuchFile } from '../../../io/files.ts';
import { refuseReplacing, replacedBy } from '../../../io/input-guard.ts';
import type { Selection } from '../../../operations/load/select.ts';
import type { SweepOptions } from '../../../operations/sweep.ts';
import { baseline as baselineReporter } from '../../../report/reporters/baseline.ts';
import { json } from '../../../report/reporters/json.ts';
import { quoted } from '../../../report/reproduce.ts';
import type { CompareOptions } from '../../../tools/compare/node/index.ts';
import type { ReporterChoice } from '../../output/reporters.ts';
import type { ReportingPlan } from '../../output/reporting.ts';
import { warn } from '../../output/terminal.ts';
import { type ProjectFlags, projectOf } from '../../project.ts';

/** The flags with which `run` and `merge` compare their report with an earlier one. */
export interface BaselineFlags extends Pick<CompareOptions, 'tolerance' | 'denyWarnings'>, ProjectFlags {
  readonly baseline?: string;
  readonly keep?: string;
  /**
   * True if the user has named or filtered a part of a project whose baseline may contain scenarios that did not run.
   */
  readonly isSelection?: boolean;
}

/** Returns the project's tolerances, followed by those on the command line, which therefore take precedence. */
export async function tolerancesOf(flags: BaselineFlags): Promise<readonly string[]> {
  return [...((await projectOf(flags)).tolerance ?? []), flags.tolerance ?? []].flat();
}

/** Returns the files of those reporters that renew the project's baseline, and may therefore replace it. */
export async function renewalsAmong(
  reporters: readonly ReporterChoice[],
  flags: ProjectFlags,
): Promise<readonly string[]> {
  const { baseline } = await projectOf(flags);
  if (baseline === undefined) return [];
  return reporters
    .filter(({ reporter }) => reporter === baselineReporter || reporter === json)
    .flatMap(({ file }) => file ?? [])
    .filter((file) => resolve(file) === resolve(baseline) || replacedBy(file, [baseline]) !== undefined);
}

/** Returns the files to which the reporters write a baseline. The project's baseline may also be a JSON report. */
export async function baselinesAmong(
  reporters: readonly ReporterChoice[],
  flags: ProjectFlags,
): Promise<readonly string[]> {
  const files = reporters.filter(({ reporter }) => reporter === baselineReporter).flatMap(({ file }) => file ?? []);
  return [...new Set([...files, ...(await renewalsAmong(reporters, flags))])];
}

/** The arguments that repeat a sweep with the same scenarios and seeds, or null if no command can renew the baseline. */
export function sweepCommand(
  args: readonly string[],
  flags: BaselineFlags & SweepOptions,
  isOfProject = flags.baseline === undefined,
): readonly string[] | null {
  if (!isOfProject)
    return ['run', ...args, ...flagsNamed(['project', 'seeds', 'set', 'grep', 'tag', 'variant', 'bug', 'keep'], flags)];
  // The project's baseline covers all of its scenarios, and a selection's settings may not suit the others.
  if (flags.isSelection && flagsNamed(['set'], flags).length > 0) return null;
  // A baseline without the planted bug would show the same regressions.
  if (flags.bug !== undefined) return null;
  return ['run', ...flagsNamed(['project', 'seeds', 'set', 'keep'], flags)];
}

function flagsNamed<Flags>(names: readonly (keyof Flags & string)[], flags: Flags): readonly string[] {
  return names.flatMap((name) =>
    [flags[name] ?? []].flat().flatMap((value) => (value === false ? [`--no-${name}`] : [`--${name}`, String(value)])),
  );
}

/** Compares the JSON report of a sweep with a baseline. */
export type Compare = NonNullable<ReportingPlan['compare']>;

type ComparedFlags = BaselineFlags & Pick<SweepOptions, 'shard' | 'seed' | 'grep' | 'tag' | 'variant'>;

interface BaselineFile {
  readonly path: string;
  /** True if the project file names this baseline. */
  readonly isOfProject: boolean;
}

/**
 * Reads the baseline report before any seed runs. Returns null if no baseline was given.
 *
 * @param commandFor returns the arguments with which splitbrain produces the new report
 */
export async function baselineOf(
  flags: ComparedFlags,
  selection: Selection,
  reporters: readonly ReporterChoice[],
  commandFor: (isOfProject: boolean) => readonly string[] | null,
): Promise<Compare | null> {
  refuseInShard(flags, reporters);
  const baseline = await chooseBaseline(flags, reporters);
  if (baseline === null) {
    if (flags.tolerance === undefined) return null;
    throw new UsageError('--tolerance needs --baseline.', 'For example: --baseline main.json --tolerance 20%');
  }
  const { path, isOfProject } = baseline;
  // A merged report may replace one of its parts, but not if that part is the baseline.
  refuseReplacing(
    [path],
    reporters.flatMap(({ file }) => file ?? []),
  );
  const command = commandFor(isOfProject);
  if (command !== null && !existsSync(path)) {
    const recording = recordingCommand(command, baselineReporter.name, path);
    throw noSuchFile(path, `To record this baseline, run: ${asInvoked(recording)}`);
  }
  return comparisonWith(baseline, command, selection, flags);
}

function refuseInShard({ shard, baseline }: ComparedFlags, reporters: readonly ReporterChoice[]): void {
  if (shard === undefined) return;
  if (reporters.some(({ reporter }) => reporter === baselineReporter))
    throw new UsageError(
      'A shard cannot write a baseline.',
      'Pass --reporter baseline=FILE to splitbrain merge instead.',
    );
  if (baseline !== undefined)
    throw new UsageError(
      '--baseline and --shard are mutually exclusive.',
      'Pass --baseline to splitbrain merge instead, because that command reads the results of all seeds.',
    );
}

/** The project's baseline is the default, except for a shard, a single seed or a command that renews that baseline. */
async function chooseBaseline(
  flags: ComparedFlags,
  reporters: readonly ReporterChoice[],
): Promise<BaselineFile | null> {
  const project = await projectOf(flags);
  const ofProject = flags.shard === undefined && flags.seed === undefined ? project.baseline : undefined;
  const isRenewed = (await renewalsAmong(reporters, flags)).length > 0;
  const path = flags.baseline ?? (isRenewed ? undefined : ofProject);
  if (path !== undefined) return { path, isOfProject: ofProject !== undefined && resolve(path) === resolve(ofProject) };
  if (isRenewed) warn(`note: this command renews ${project.baseline}, so it does not compare the results with it.`);
  return null;
}

/** @param command the arguments that renew the baseline, or null if no command can */
async function comparisonWith(
  { path, isOfProject }: BaselineFile,
  command: readonly string[] | null,
  { scenarios, skipped = [] }: Selection,
  flags: ComparedFlags,
): Promise<Compare> {
  const { prepareComparison, withAccept } = await import('../../../tools/compare/node/index.ts');
  const { readReportOrBaseline } = await import('../../../operations/store/formats/read-report.ts');
  const { namesOf } = await import('../../../operations/store/migrations/names.ts');
  const { comparisonReport } = await import('../../../tools/compare/report/report.ts');
  const stored = readReportOrBaseline(path, namesOf(...scenarios.map(({ protocol }) => protocol)));
  // A CI job names both its scenarios and its baseline, and must still notice that a scenario was removed.
  const ignoredBySelection = flags.baseline === undefined ? 'absent' : 'unselected';
  const hasAllVariants = command?.[0] === 'run' && flagsNamed(['grep', 'tag', 'variant'], flags).length === 0;
  const compare = await prepareComparison(path, stored, scenarios, {
    tolerance: await tolerancesOf(flags),
    ignores: isOfProject && flags.isSelection ? ignoredBySelection : 'none',
    hasAllVariants,
    denyWarnings: flags.denyWarnings,
  });
  if (command === null) return async (document, further) => comparisonReport(await compare(document, further));
  const accept = recordingCommand(command, (stored.isBaseline ? baselineReporter : json).name, path);
  const scope = { hasAllVariants, skipped, isWholeProject: isOfProject };
  return async (document, further) =>
    comparisonReport(withAccept(await compare(document, further), accept, path, scope));
}

function recordingCommand(command: readonly string[], reporter: string, path: string): string {
  const words = [...command, '--reporter', `${reporter}=${forwardSlashes(path)}`];
  return `${PROGRAM} ${words.map(quoted).join(' ')}`;
}
