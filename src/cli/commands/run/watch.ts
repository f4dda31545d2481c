import { resolve } from 'node:path';
import { NothingSelected, UsageError } from '../../../core/options/usage-error.ts';
import { asTyped } from '../../../io/files.ts';
import { OutputError } from '../../../io/write-all.ts';
import { parseChanges } from '../../../operations/load/changes.ts';
import { readProject } from '../../../operations/load/project/project-file.ts';
import { watch } from '../../../operations/load/project/watch.ts';
import { jobsOf } from '../../../operations/options.ts';
import { withPool } from '../../../operations/workers/pool.ts';
import { type ExitCode, exitCode } from '../../exit-code.ts';
import { warn } from '../../output/terminal.ts';
import { projectFileOf, scenariosOf, withProject } from '../../project.ts';
import { signals } from '../../signals.ts';
import type { RunFlags } from './flags.ts';

type Run = (scenarios: readonly string[], flags: RunFlags) => Promise<ExitCode>;

/** `splitbrain run --watch`: reruns scenarios after each change, until the process receives a signal. */
export async function watchCommand(args: readonly string[], flags: RunFlags, run: Run): Promise<ExitCode> {
  const conflict = (['shard', 'keep'] as const).find((name) => flags[name] !== undefined);
  if (conflict !== undefined) throw new UsageError(`--watch cannot be combined with --${conflict}.`);
  const projectFile = projectFileOf(flags);
  const initialPaths = await scenariosOf(args, flags);
  const size = jobsOf((await withProject(flags, args)).jobs);
  await withPool(undefined, { size, isLongRunning: true }, (pool) =>
    watch({
      paths: args.length > 0 ? () => args : pathsOfProject(projectFile!, initialPaths),
      shared: projectFile === null ? [] : [resolve(projectFile)],
      overrides: parseChanges(flags).overrides,
      signal: signals.listen(),
      run: async (files, signal, changed) => {
        announceRerun(changed.length > 0 ? changed.map(asTyped) : files);
        await printingUserErrors(async () => {
          const scenarios = files ?? (await scenariosOf(args, flags));
          await run(scenarios, { ...(await withProject(flags, files ?? args)), pool, signal });
        });
        if (!signal.aborted) warn('Watching for changes. Press Ctrl-C to exit.');
      },
    }),
  );
  return exitCode.interrupted;
}

/** Returns a function that reads the project's scenarios again. While the file is invalid, it keeps the last paths. */
function pathsOfProject(projectFile: string, initialPaths: readonly string[]): () => readonly string[] {
  let paths = initialPaths;
  return () => {
    try {
      paths = readProject(projectFile, true).scenarios ?? [];
    } catch {
      // The next run reports the error.
    }
    return paths;
  };
}

/** @param files null for the first run */
function announceRerun(files: readonly string[] | null): void {
  if (files !== null) warn(`\nRERUN  ${files.join(', ')}\n`);
}

/** A mistake that the user can correct with an edit must not end the command. */
async function printingUserErrors(action: () => Promise<void>): Promise<void> {
  try {
    await action();
  } catch (error) {
    if (error instanceof NothingSelected) warn(error.message);
    else if (error instanceof UsageError || error instanceof OutputError)
      warn(error.text, error.name === 'InvalidScenarioError');
    else throw error;
  }
}
