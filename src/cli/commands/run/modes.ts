import { importWarnings } from '../../../tools/labs/node/submission-rules.ts';
import type { ExitCode } from '../../exit-code.ts';
import { scenariosOf, withProject } from '../../project.ts';
import { runCommand } from './command.ts';
import type { RunFlags } from './flags.ts';
import type { RecordReader } from './recording.ts';

interface ModeFlags extends RunFlags {
  readonly watch?: true;
  readonly coverage?: true;
}

/** Starts `splitbrain run` in the mode that the flags choose: once, with coverage, or after each change. */
export async function runInMode(args: readonly string[], flags: ModeFlags): Promise<ExitCode> {
  if (flags.watch) return (await import('./watch.ts')).watchCommand(args, flags, runOnce);
  const scenarios = await scenariosOf(args, flags);
  const settings = await withProject(flags, args);
  if (!flags.coverage) return runOnce(scenarios, settings);
  const { withCoverage } = await import('./coverage.ts');
  return withCoverage(settings, (pool) => runOnce(scenarios, { ...settings, pool }));
}

/** Students test their submissions with `run`, so it warns about the imports that `grade` would refuse. */
export function runOnce(scenarios: readonly string[], flags: RunFlags, reader?: RecordReader): Promise<ExitCode> {
  return runCommand(scenarios, flags, { warningsAbout: importWarnings, reader });
}
