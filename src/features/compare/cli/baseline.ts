import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { type ProjectFlags, projectOf } from '../../../cli-kit/project.js';
import type { ReporterChoice } from '../../../cli-kit/reporters.js';
import type { ReportingPlan } from '../../../cli-kit/reporting.js';
import { warn } from '../../../cli-kit/terminal.js';
import { forwardSlashes, noSuchFile } from '../../../environment/files.js';
import { refuseReplacing, replacedBy } from '../../../environment/input-guard.js';
import { UsageError } from '../../../options/usage-error.js';
import type { Selection } from '../../../platform/load/select.js';
import type { SweepOptions } from '../../../platform/operations/sweep.js';
import { baseline as baselineReporter } from '../../../report/reporters/baseline.js';
import { json } from '../../../report/reporters/json.js';
import { quoted } from '../../../report/reproduce.js';
import { asInvoked, PROGRAM } from '../../../text/commands.js';
import type { CompareOptions } from '../node/index.js';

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

/**
 * Reads the baseline report before any seed runs. Returns null if no baseline was given.
 *
 * @param commandFor returns the arguments with which splitbrain produces the new report
 */
export async function baselineOf(
  flags: BaselineFlags & Pick<SweepOptions, 'shard' | 'seed' | 'grep' | 'tag' | 'variant'>,
  { scenarios, skipped = [] }: Selection,
  reporters: readonly ReporterChoice[],
  commandFor: (isOfProject: boolean) => readonly string[] | null,
): Promise<NonNullable<ReportingPlan['compare']> | null> {
  const { shard, seed } = flags;
  if (shard !== undefined && reporters.some(({ reporter }) => reporter === baselineReporter))
    throw new UsageError(
      'A shard cannot write a baseline.',
      'Pass --reporter baseline=FILE to splitbrain merge instead.',
    );
  const project = await projectOf(flags);
  const projectBaseline = shard === undefined && seed === undefined ? project.baseline : undefined;
  const isRenewed = (await renewalsAmong(reporters, flags)).length > 0;
  const baseline = flags.baseline ?? (isRenewed ? undefined : projectBaseline);
  if (baseline === undefined) {
    if (isRenewed) warn(`note: this command renews ${project.baseline}, so it does not compare the results with it.`);
    if (flags.tolerance === undefined) return null;
    throw new UsageError('--tolerance needs --baseline.', 'For example: --baseline main.json --tolerance 20%');
  }
  if (shard !== undefined)
    throw new UsageError(
      '--baseline and --shard are mutually exclusive.',
      'Pass --baseline to splitbrain merge instead, because that command reads the results of all seeds.',
    );
  // A merged report may replace one of its parts, but not if that part is the baseline.
  refuseReplacing(
    [baseline],
    reporters.flatMap(({ file }) => file ?? []),
  );
  const { prepareComparison, withAccept } = await import('../node/index.js');
  const { readReportOrBaseline } = await import('../../../platform/formats/read-report.js');
  const isOfProject = projectBaseline !== undefined && resolve(baseline) === resolve(projectBaseline);
  // A CI job names both its scenarios and its baseline, and must still notice that a scenario was removed.
  const ignoredBySelection = flags.baseline === undefined ? 'absent' : 'unselected';
  const command = commandFor(isOfProject);
  const recording = (reporter: string): string => {
    const words = [...command!, '--reporter', `${reporter}=${forwardSlashes(baseline)}`];
    return `${PROGRAM} ${words.map(quoted).join(' ')}`;
  };
  if (command !== null && !existsSync(baseline))
    throw noSuchFile(baseline, `To record this baseline, run: ${asInvoked(recording(baselineReporter.name))}`);
  const { namesOf } = await import('../../../migrations/names.js');
  const stored = readReportOrBaseline(baseline, namesOf(...scenarios.map(({ protocol }) => protocol)));
  const hasAllVariants = command?.[0] === 'run' && flagsNamed(['grep', 'tag', 'variant'], flags).length === 0;
  const compare = await prepareComparison(baseline, stored, scenarios, {
    tolerance: await tolerancesOf(flags),
    ignores: isOfProject && flags.isSelection ? ignoredBySelection : 'none',
    hasAllVariants,
    denyWarnings: flags.denyWarnings,
  });
  const { comparisonReport } = await import('../report/report.js');
  if (command === null) return async (document, further) => comparisonReport(await compare(document, further));
  const accept = recording((stored.isBaseline ? baselineReporter : json).name);
  const scope = { hasAllVariants, skipped, isWholeProject: isOfProject };
  return async (document, further) =>
    comparisonReport(withAccept(await compare(document, further), accept, baseline, scope));
}
