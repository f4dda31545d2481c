import { makeDirectory } from '../../../io/sink.ts';
import { jobsOf } from '../../../operations/options.ts';
import { byFile } from '../../../operations/sweeps/coverage/counts.ts';
import { coverageLines, lcovRecord } from '../../../operations/sweeps/coverage/formats.ts';
import { shardOf } from '../../../operations/sweeps/shard.ts';
import { WorkerPool, withPool } from '../../../operations/workers/pool.ts';
import { type ExitCode, exitCode } from '../../exit-code.ts';
import { attempt, STANDARD_OUTPUT, writeVerbatim } from '../../output/outputs.ts';
import { parseReporters } from '../../output/reporters.ts';
import { columnsOf, print, warn } from '../../output/terminal.ts';
import type { RunFlags } from './flags.ts';

const DIRECTORY = 'splitbrain-coverage';

/** Runs a command on workers that measure coverage. Then lists the code that did not run, and writes an lcov file. */
export function withCoverage(flags: RunFlags, command: (pool: WorkerPool) => Promise<ExitCode>): Promise<ExitCode> {
  return withPool(undefined, { size: jobsOf(flags.jobs, undefined) }, async (pool) => {
    pool.measuresCoverage = true;
    const code = await command(pool);
    const { counts, problems } = await WorkerPool.takeCoverage(pool);
    for (const problem of new Set(problems)) warn(`note: the coverage is incomplete: ${problem}`);
    const files = byFile(counts);
    const show = isOutputForPeople(flags) ? print : warn;
    if (files.length === 0) warn('note: --coverage measured nothing. It applies to protocol files and async programs.');
    else show(['', 'Coverage', ...files.flatMap((each) => coverageLines(each, columnsOf(process.stdout)))].join('\n'));
    const shard = shardOf(flags.shard);
    const path = `${DIRECTORY}/lcov${shard === null ? '' : `-${shard.index}`}.info`;
    const isWritten = await attempt(async () => {
      makeDirectory(DIRECTORY);
      await writeVerbatim(path, files.map(lcovRecord));
      warn(`Wrote ${path}.`);
    });
    return isWritten ? code : exitCode.internal;
  });
}

function isOutputForPeople({ reporter = [], history, trace }: RunFlags): boolean {
  if ([history, trace].includes(STANDARD_OUTPUT)) return false;
  return parseReporters(reporter).every((choice) => choice.file !== null || choice.reporter.extension === 'txt');
}
