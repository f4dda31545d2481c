import { asInvoked, invocation } from '../../core/base/text/commands.ts';
import { type ShrinkOptions, type ShrinkResult, type SmallestScenario, shrink } from '../../operations/shrink.ts';
import { continueCommand } from '../../report/counterexample/shrunk.ts';
import { quoted } from '../../report/reproduce.ts';
import { plural } from '../../report/terminal/text.ts';
import { type ExitCode, exitCodeOf } from '../exit-code.ts';
import { commonOptions, type GlobalFlags } from '../flags/common-options.ts';
import { attempt, checkWritable, STANDARD_OUTPUT, writeVerbatim } from '../output/outputs.ts';
import { elapsed, whileShown } from '../output/progress.ts';
import { print, printFile, warn } from '../output/terminal.ts';

/** `splitbrain shrink`. Ctrl-C ends the search, and the smallest scenario found so far is still written. */
export async function shrinkCommand(file: string, flags: ShrinkOptions & GlobalFlags): Promise<ExitCode> {
  const output = flags.output === STANDARD_OUTPUT ? undefined : flags.output;
  if (output !== undefined) checkWritable([output]);
  const result = await shrinkWithProgress(file, { ...(await commonOptions(flags)), output });
  const { shrunk, strict, lost } = result;
  warnIfUnfinished(result);
  if (shrunk === null) return exitCodeOf({ verdict: 'inconclusive', isUnreliable: lost !== null });
  if (output === undefined) printShrunk(shrunk);
  else if (!(await saveShrunk(shrunk, output, strict))) return exitCodeOf({ verdict: 'pass', isWritten: false });
  return exitCodeOf({ verdict: 'pass', isUnreliable: lost !== null });
}

function shrinkWithProgress(file: string, options: ShrinkOptions): Promise<ShrinkResult> {
  let faults = '';
  const work = shrink(file, {
    ...options,
    onProgress: ({ after, runs }) => {
      faults = ` · ${plural(runs, 'run')} · ${plural(after.result.faults.length, 'fault')} left`;
    },
  });
  return whileShown((ms) => `shrinking${faults} · ${elapsed(ms)}`, work);
}

function warnIfUnfinished({ name, seed, shrunk, stopped, lost }: ShrinkResult): void {
  if (lost !== null) warn(`✖ LOST  ${name}, seed ${seed}${shrunk === null ? '' : ', while shrinking'}: ${lost}`);
  if (shrunk !== null || stopped === null) return;
  const why = stopped === 'interrupt' ? 'Interrupted' : 'The time budget ran out';
  warn(`${why} before seed ${seed} of ${name} had finished, so nothing was shrunk.`);
}

function printShrunk({ summary, end, text }: SmallestScenario): void {
  for (const line of summary) warn(line);
  if (end !== 'minimal') warn('To continue, save the scenario and shrink that file.');
  printFile(text);
}

/** Returns false if the file cannot be written. The scenario is then printed, so that the work is not lost. */
async function saveShrunk(shrunk: SmallestScenario, output: string, strict: boolean): Promise<boolean> {
  if (!(await attempt(() => writeVerbatim(output, [shrunk.text])))) {
    printFile(shrunk.text);
    return false;
  }
  const again = `${invocation.program} run ${quoted(output)}${strict ? ' --strict' : ''}`;
  const next = shrunk.end === 'minimal' ? [] : [`Continue: ${asInvoked(continueCommand(output, shrunk.runs, strict))}`];
  print([...shrunk.summary, `Written to ${output}: ${again}`, ...next].join('\n'));
  return true;
}
