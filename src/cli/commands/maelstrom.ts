import { UsageError } from '../../core/options/usage-error.ts';
import { outputDirOf } from '../../operations/store/formats/artifact.ts';
import type { LogFlags, TestFlags } from '../../tools/maelstrom/flags.ts';
import { logLines } from '../../tools/maelstrom/log.ts';
import { challengeNamed, scenarioText, withScenarioFile } from '../../tools/maelstrom/scenario-file.ts';
import { type ScenarioFields, translate } from '../../tools/maelstrom/translate.ts';
import { type ExitCode, exitCode } from '../exit-code.ts';
import { printFile, warn } from '../output/terminal.ts';
import type { RunFlags } from './run/flags.ts';
import { runOnce } from './run/modes.ts';
import type { RecordReader } from './run/recording.ts';

interface SharedFlags extends RunFlags, LogFlags {
  readonly bin: string;
  readonly printScenario?: true;
}

/** `splitbrain maelstrom test` */
export function testCommand(args: readonly string[], flags: SharedFlags & TestFlags): Promise<ExitCode> {
  return printOrRun(translate(flags), args, flags);
}

/** `splitbrain maelstrom challenge` */
export function challengeCommand(name: string, args: readonly string[], flags: SharedFlags): Promise<ExitCode> {
  return printOrRun(challengeNamed(name), args, flags);
}

async function printOrRun(fields: ScenarioFields, args: readonly string[], flags: SharedFlags): Promise<ExitCode> {
  const binary = { path: flags.bin, args };
  if (flags.printScenario) {
    const ignored = (['set', 'seed', 'seeds'] as const).find((name) => flags[name] !== undefined);
    if (ignored !== undefined)
      throw new UsageError(`--print-scenario does not apply --${ignored}.`, 'Edit the printed scenario instead.');
    printFile(scenarioText(fields, binary));
    return exitCode.pass;
  }
  return withScenarioFile(fields, binary, outputDirOf(flags), async (file) => {
    const result = await runOnce([file], flags, logReaderOf(flags));
    return { result, hasPassed: result === exitCode.pass };
  });
}

function logReaderOf(flags: LogFlags): RecordReader | undefined {
  const log = flags.logStderr ? 'stderr' : flags.logNetSend ? 'net-send' : flags.logNetRecv ? 'net-recv' : null;
  if (log === null) return undefined;
  return {
    flag: `--log-${log}`,
    read({ trace }) {
      for (const line of logLines(trace, flags)) warn(line);
    },
  };
}
