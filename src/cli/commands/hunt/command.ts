import { kindOf } from '../../../io/files.ts';
import { type HuntOptions, hunt } from '../../../tools/hunt/node/index.ts';
import { type ExitCode, exitCodeOf } from '../../exit-code.ts';
import { commonOptions, type GlobalFlags } from '../../flags/common-options.ts';
import { checkDeferral, resolveShard, type ShardFlags } from '../../flags/shard-flags.ts';
import { commandReporters, writeCommandReport } from '../../output/command-output.ts';
import { finalLine } from '../../output/progress.ts';
import { warn } from '../../output/terminal.ts';
import { isWholeProject, projectOf, scenariosOf } from '../../project.ts';
import { withHuntProgress } from './gate.ts';
import { huntReportWithPage } from './report.ts';

interface HuntFlags extends HuntOptions, ShardFlags, GlobalFlags {}

/** `splitbrain hunt`: fuzzing with generated scenarios. */
export async function huntCommand(args: readonly string[], flags: HuntFlags): Promise<ExitCode> {
  const startedMs = performance.now();
  const reporters = commandReporters(resolveShard(flags).reporter, { hasPage: true });
  checkDeferral(flags, reporters);
  const options = await commonOptions(flags);
  const { target, defaults } = await targetOf(args, flags);
  const {
    text: _text,
    isSaved,
    ...result
  } = await withHuntProgress((onProgress) =>
    hunt(target, { ...defaults, ...options, writeArtifacts: true, onProgress }),
  );
  const isReported = await writeCommandReport(
    huntReportWithPage(result, { strict: flags.strict }),
    reporters,
    options.painter,
  );
  warn(finalLine(result.seeds.run, performance.now() - startedMs, flags.crashPoints ? 'run' : 'seed'));
  return exitCodeOf({ ...result, isWritten: isSaved && isReported, isDeferred: flags.deferVerdict ?? false });
}

/** For a hunt of the whole project, the project file supplies the scenarios, the number of seeds and the corpus. */
async function targetOf(args: readonly string[], flags: HuntFlags) {
  // A file that is named alone is hunted whatever it expects, even if the project lists only that file.
  const isOneFile = args.length === 1 && kindOf(args[0]!) === 'file';
  if (isOneFile || !(await isWholeProject(args, flags)))
    return { target: args.length === 1 ? args[0]! : args, defaults: {} };
  const { hunt: { scenarios = [], seeds, corpus } = {}, jobs } = await projectOf(flags, true);
  // A hunt with a time budget searches on from its last position. Any other hunt repeats the seeds of `run --hunt`.
  const extent = flags.timeBudget === undefined ? { seeds, resume: flags.corpus !== undefined } : {};
  return { target: await scenariosOf(scenarios, flags), defaults: { ...extent, corpus, jobs } };
}
