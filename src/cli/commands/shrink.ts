import { commonOptions, type GlobalFlags } from '../../cli-kit/common-options.js';
import { type ExitCode, exitCodeOf } from '../../cli-kit/exit-code.js';
import { attempt, checkWritable, STANDARD_OUTPUT, writeVerbatim } from '../../cli-kit/outputs.js';
import { elapsed, whileShown } from '../../cli-kit/progress.js';
import { print, printFile, warn } from '../../cli-kit/terminal.js';
import { type ShrinkOptions, shrink } from '../../platform/operations/shrink.js';
import { continueCommand } from '../../report/counterexample/shrunk.js';
import { quoted } from '../../report/reproduce.js';
import { plural } from '../../report/terminal/text.js';
import { asInvoked, invocation } from '../../text/commands.js';

/** `splitbrain shrink`. Ctrl-C ends the search, and the smallest scenario found so far is still written. */
export async function shrinkCommand(file: string, flags: ShrinkOptions & GlobalFlags): Promise<ExitCode> {
  const output = flags.output === STANDARD_OUTPUT ? undefined : flags.output;
  if (output !== undefined) checkWritable([output]);
  let faults = '';
  const work = shrink(file, {
    ...(await commonOptions(flags)),
    output,
    onProgress: ({ after, runs }) => {
      faults = ` · ${plural(runs, 'run')} · ${plural(after.result.faults.length, 'fault')} left`;
    },
  });
  const { name, seed, strict, shrunk, stopped, lost } = await whileShown(
    (ms) => `shrinking${faults} · ${elapsed(ms)}`,
    work,
  );
  if (lost !== null) warn(`✖ LOST  ${name}, seed ${seed}${shrunk === null ? '' : ', while shrinking'}: ${lost}`);
  if (shrunk === null) {
    const why = stopped === 'interrupt' ? 'Interrupted' : 'The time budget ran out';
    if (stopped !== null) warn(`${why} before seed ${seed} of ${name} had finished, so nothing was shrunk.`);
    return exitCodeOf({ verdict: 'inconclusive', isUnreliable: lost !== null });
  }
  if (output === undefined) {
    for (const line of shrunk.summary) warn(line);
    if (shrunk.end !== 'minimal') warn('To continue, save the scenario and shrink that file.');
    printFile(shrunk.text);
  } else if (await attempt(() => writeVerbatim(output, [shrunk.text]))) {
    const again = `${invocation.program} run ${quoted(output)}${strict ? ' --strict' : ''}`;
    const next =
      shrunk.end === 'minimal' ? [] : [`Continue: ${asInvoked(continueCommand(output, shrunk.runs, strict))}`];
    print([...shrunk.summary, `Written to ${output}: ${again}`, ...next].join('\n'));
  } else {
    printFile(shrunk.text);
    return exitCodeOf({ verdict: 'pass', isWritten: false });
  }
  return exitCodeOf({ verdict: 'pass', isUnreliable: lost !== null });
}
