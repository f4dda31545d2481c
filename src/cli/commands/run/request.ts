import type { SelectOptions } from '../../../operations/load/select.ts';
import type { Corpus } from '../../../operations/store/corpus/corpus.ts';
import type { SearchHooks, SweepOptions } from '../../../operations/sweep.ts';
import { refuseWithFind } from '../../../operations/sweeps/find-threshold.ts';
import { type CommandOptions, commonOptions } from '../../flags/common-options.ts';
import { checkWritable } from '../../output/outputs.ts';
import type { ReporterChoice } from '../../output/reporters.ts';
import { corpusOf } from '../../output/sweep-reporting.ts';
import { warn } from '../../output/terminal.ts';
import { renewalsAmong } from '../compare/baseline.ts';
import { checkRunFlags, type RunFlags, reportersOf } from './flags.ts';
import type { RecordReader } from './recording.ts';
import { SweepProgress } from './sweep-progress.ts';

/** What a caller adds to `run`. */
export interface RunHooks {
  /** Returns further warnings about the selected scenario files. */
  readonly warningsAbout: (files: readonly string[]) => Promise<readonly string[]>;
  readonly reader?: RecordReader | undefined;
}

/** Everything that `run` knows before it loads the scenarios. */
export interface RunRequest extends RunHooks {
  readonly args: readonly string[];
  readonly flags: RunFlags;
  /** The flags as the library takes them. */
  readonly options: CommandOptions<RunFlags>;
  readonly reporters: readonly ReporterChoice[];
  /** The regression scenarios of `--keep`. */
  readonly corpus: Corpus | null;
  readonly progress: SweepProgress;
  /** Refuses an output file that cannot be written, or that would replace an input. The inputs must have been read. */
  checkOutputs(): void;
}

/** @throws UsageError if the flags are wrong */
export async function runRequestOf(args: readonly string[], flags: RunFlags, hooks: RunHooks): Promise<RunRequest> {
  const progress = new SweepProgress();
  const reporters = reportersOf(flags);
  await checkRunFlags(flags, reporters);
  const corpus = await corpusOf(flags.keep);
  const outputs = [...reporters.map(({ file }) => file), flags.history, flags.trace].filter((file) => file != null);
  const renewals = await renewalsAmong(reporters, flags);
  const checkOutputs = () => checkWritable(outputs, renewals);
  const options = { ...(await commonOptions(flags)), onWarning: warnerFor(reporters) };
  return { ...hooks, args, flags, options, reporters, corpus, progress, checkOutputs };
}

/** A terminal report repeats the warnings about a scenario, so they are not also printed at once. */
function warnerFor(reporters: readonly ReporterChoice[]) {
  const showsReport = reporters.some(({ reporter, file }) => reporter.isForPeople && file === null);
  return (text: string, isPainted = false, isInReport = false): void => {
    if (!(isInReport && showsReport)) warn(text, isPainted);
  };
}

export function sweepOptionsOf(request: RunRequest): SweepOptions & Pick<SelectOptions, 'skip'> & SearchHooks {
  const { flags, options, corpus, progress } = request;
  return {
    ...options,
    skip: (file) => corpus?.holds(file) ?? false,
    onProgress: (latest) => progress.update(latest),
    onSearch: (scenarios) => {
      refuseWithFind(scenarios, { '--history': flags.history, '--trace': flags.trace });
      request.checkOutputs();
    },
    aroundTrial: (label, running) => progress.showTrial(label, running),
  };
}
