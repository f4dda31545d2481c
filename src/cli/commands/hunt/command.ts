import { kindOf } from '../../../io/files.js';
import { type HuntOptions, hunt } from '../../../tools/hunt/node/index.js';
import { type ExitCode, exitCodeOf } from '../../exit-code.js';
import { commonOptions, type GlobalFlags } from '../../flags/common-options.js';
import { checkDeferral, resolveShard, type ShardFlags } from '../../flags/shard-flags.js';
import { commandReporters, writeCommandReport } from '../../output/command-output.js';
import { finalLine } from '../../output/progress.js';
import { warn } from '../../output/terminal.js';
import { isWholeProject, projectOf, scenariosOf } from '../../project.js';
import { withHuntProgress } from './gate.js';
import { huntReportWithPage } from './report.js';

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
