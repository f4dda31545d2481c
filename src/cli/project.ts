import { dirname, resolve } from 'node:path';
import { UsageError } from '../core/options/usage-error.ts';
import { makeDirectory } from '../io/sink.ts';
import { findProjectFile } from '../operations/load/project/names.ts';
import type { Project } from '../operations/load/project/project-file.ts';

export interface ProjectFlags {
  /** The path of the project file, or false for `--no-project`. */
  readonly project?: string | false;
}

export function projectFileOf({ project }: ProjectFlags): string | null {
  return project === false ? null : (project ?? findProjectFile());
}

/** Returns the settings in the project file. The settings are empty if there is no project file. */
export async function projectOf(flags: ProjectFlags, isRequired = false): Promise<Project> {
  const file = projectFileOf(flags);
  if (file === null) return {};
  return (await import('../operations/load/project/project-file.ts')).readProject(
    file,
    isRequired || flags.project === file,
  );
}

/** Returns the scenario arguments, or the project's scenarios if no arguments were given. */
export async function scenariosOf(args: readonly string[], flags: ProjectFlags): Promise<readonly string[]> {
  const scenarios = args.length > 0 ? args : ((await projectOf(flags, true)).scenarios ?? []);
  if (scenarios.length > 0) return scenarios;
  const remedy = `Name a file or directory, or list them in ${projectFileOf(flags) ?? 'splitbrain.yaml'}: scenarios: [tests]`;
  throw new UsageError('No scenario was given.', remedy);
}

/** Naming exactly the project's scenarios means the same as naming none. */
export async function isWholeProject(args: readonly string[], flags: ProjectFlags): Promise<boolean> {
  if (args.length === 0) return true;
  const { scenarios = [] } = await projectOf(flags);
  const named = new Set(args.map((path) => resolve(path)));
  const listed = new Set(scenarios.map((path) => resolve(path)));
  return named.size === listed.size && named.isSubsetOf(listed);
}

/** Returns the flags of `run`, using the project's settings as defaults for omitted flags. */
export async function withProject<
  Flags extends ProjectFlags & Partial<Record<'seed' | 'seeds' | 'reporter' | 'grep' | 'tag' | 'variant', unknown>>,
>(flags: Flags, args: readonly string[]): Promise<Flags> {
  const { scenarios: _, seeds, baseline, tolerance: _tolerance, hunt: _hunt, ...settings } = await projectOf(flags);
  // Create the report directories, because a fresh checkout does not contain them.
  for (const each of flags.reporter === undefined ? (settings.reporter ?? []) : []) {
    if (each.includes('=')) makeDirectory(dirname(each.slice(each.indexOf('=') + 1)));
  }
  const filters = [flags.grep ?? [], flags.tag ?? [], flags.variant ?? []].flat();
  const isSelection = baseline !== undefined && (filters.length > 0 || !(await isWholeProject(args, flags)));
  const usesSeeds = seeds !== undefined && (flags.seed ?? flags.seeds) === undefined;
  return { isSelection, ...settings, ...(usesSeeds && { defaultSeeds: seeds }), ...flags };
}
