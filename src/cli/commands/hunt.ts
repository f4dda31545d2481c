import { type HuntOptions, type HuntProgress, hunt } from '../../platform/operations/hunt.js';
import { huntReport } from '../../report/hunt.js';
import { plural, withCommas } from '../../report/terminal/text.js';
import { commandReporters, writeCommandReport } from '../command-output.js';
import { commonOptions, type GlobalFlags } from '../common-options.js';
import { type ExitCode, exitCodeOf } from '../exit-code.js';
import { signals } from '../signals.js';
import { finalLine, spokenRate, spokenSeconds, whileShown } from '../sweep/progress.js';
import { checkDeferral, resolveShard, type ShardFlags } from '../sweep/shard-flags.js';
import { warn } from '../terminal/terminal.js';

interface HuntFlags extends HuntOptions, ShardFlags, GlobalFlags {}

/** `splitbrain hunt`: fuzzing with generated scenarios. */
export async function huntCommand(target: string, flags: HuntFlags): Promise<ExitCode> {
  const startedMs = performance.now();
  const reporters = commandReporters(resolveShard(flags).reporter);
  checkDeferral(flags, reporters);
  const options = await commonOptions(flags);
  let line = (_elapsedMs: number): string | null => null;
  const onProgress = (progress: HuntProgress) => {
    // Ignore further signals while shrinking. Shrinking stops within seconds of the first signal, and exiting
    // immediately would lose the findings.
    signals.isFinishing = progress.phase === 'shrink';
    const reportedMs = performance.now();
    line = (elapsedMs) => progressLine(progress, elapsedMs, performance.now() - reportedMs);
  };
  const work = hunt(target, { ...options, writeArtifacts: true, onProgress });
  const { text: _text, isSaved, ...result } = await whileShown((elapsedMs) => line(elapsedMs), work);
  const isReported = await writeCommandReport(huntReport(result), reporters, options.painter);
  warn(finalLine(result.seeds.run, performance.now() - startedMs));
  return exitCodeOf({ ...result, isWritten: isSaved && isReported, isDeferred: flags.deferVerdict ?? false });
}

/**
 * Formats the progress line, such as `4,212 seeds · 230 per second · 2 failed · 40 s left · raft-hunt` or `shrinking 3
 * failures · 12 s left`.
 */
function progressLine(
  { phase, scenario, done, failed, leftMs }: HuntProgress,
  elapsedMs: number,
  ageMs: number,
): string {
  const left = leftMs === null ? [] : [`${spokenSeconds(Math.max(0, Math.ceil((leftMs - ageMs) / 1000)))} left`];
  if (phase === 'shrink') return [`shrinking ${plural(failed, 'failure')}`, ...left].join(' · ');
  return [
    plural(done, 'seed'),
    `${spokenRate((done * 1000) / elapsedMs)} per second`,
    ...(failed === 0 ? [] : [`${withCommas(failed)} failed`]),
    ...left,
    scenario,
  ].join(' · ');
}
