import { resolve } from 'node:path';
import { type ExitCode, exitCode } from '../../cli-kit/exit-code.js';
import { type ProjectFlags, projectFileOf, scenariosOf, withProject } from '../../cli-kit/project.js';
import { signals } from '../../cli-kit/signals.js';
import { warn } from '../../cli-kit/terminal.js';
import { asTyped } from '../../environment/files.js';
import { OutputError } from '../../environment/write-all.js';
import { NothingSelected, UsageError } from '../../options/usage-error.js';
import { parseChanges } from '../../platform/load/changes.js';
import { jobsOf } from '../../platform/operations/options.js';
import { withPool } from '../../platform/pool/pool.js';
import { readProject } from '../../platform/project/project-file.js';
import { watch } from '../../platform/project/watch.js';
import { type RunFlags, runCommand } from './run.js';

/** `splitbrain run --watch`: reruns scenarios after each change, until the process receives a signal. */
export async function watchCommand(args: readonly string[], flags: RunFlags & ProjectFlags): Promise<ExitCode> {
  const conflict = (['shard', 'keep'] as const).find((name) => flags[name] !== undefined);
  if (conflict !== undefined) throw new UsageError(`--watch cannot be combined with --${conflict}.`);
  const projectFile = projectFileOf(flags);
  let paths = await scenariosOf(args, flags);
  const size = jobsOf((await withProject(flags, args)).jobs);
  await withPool(undefined, { size, isLongRunning: true }, (pool) =>
    watch({
      paths: () => {
        try {
          if (args.length === 0) paths = readProject(projectFile!, true).scenarios ?? [];
        } catch {
          // The next run reports the error.
        }
        return paths;
      },
      shared: projectFile === null ? [] : [resolve(projectFile)],
      overrides: parseChanges(flags).overrides,
      signal: signals.listen(),
      run: async (files, signal, changed) => {
        if (files !== null || changed.length > 0)
          warn(`\nRERUN  ${(changed.length > 0 ? changed.map(asTyped) : files!).join(', ')}\n`);
        try {
          await runCommand(files ?? (await scenariosOf(args, flags)), {
            ...(await withProject(flags, files ?? args)),
            pool,
            signal,
          });
        } catch (error) {
          if (error instanceof NothingSelected) warn(error.message);
          else if (error instanceof UsageError || error instanceof OutputError)
            warn(error.text, error.name === 'InvalidScenarioError');
          else throw error;
        }
        if (!signal.aborted) warn('Watching for changes. Press Ctrl-C to exit.');
      },
    }),
  );
  return exitCode.interrupted;
}
