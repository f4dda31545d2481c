import { gzipSync } from 'node:zlib';
import { forStoring, invocation } from '../../../core/base/text/commands.ts';
import { withoutSecrets } from '../../../core/base/text/secrets.ts';
import { UsageError } from '../../../core/options/usage-error.ts';
import { capabilitiesOf } from '../../../core/plugin/capabilities-of.ts';
import type { SeedRun } from '../../../core/runner/run.ts';
import type { TraceRow } from '../../../core/runner/scenario-result.ts';
import { resultOfSeed } from '../../../core/runner/sweep/sweep.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import { withoutHome } from '../../../io/home.ts';
import { shownPeriodsOf } from '../../../report/measured-periods.ts';
import type { Order, ScheduleFile } from '../../../report/page/opening.ts';
import { outcomeOfSchedule, outcomeOfSeed } from '../../../report/page/outcome.ts';
import { MOST_RECORDED_ROWS, type RecordedRun } from '../../../report/page/recorded-run.ts';
import { replayFileCommand, reproduceCommand } from '../../../report/reproduce.ts';
import { SHORTEN_RUN, tooLongForPage } from '../../jobs/record.ts';
import { jsonLines } from './json-lines.ts';
import { readTrace, settingOfTrace } from './trace-file.ts';

/** The maximum size of the JSON that a page unpacks, in bytes. A browser's strings are limited to about 512 MB. */
const MOST_BYTES = 400 * 2 ** 20;
const ROWS_PER_CHUNK = 10_000;

/**
 * Packs a run for a page that cannot simulate it.
 *
 * @param scenario the scenario as it ran, which a schedule may have adapted
 * @throws UsageError if the run is too long for a page
 */
export function recordingOf(
  scenario: Scenario,
  { result, record }: SeedRun,
  strict: boolean,
  schedule?: ScheduleFile,
): string {
  const { name, leaderRole, isDetector, replicatedLog, marks } = scenario.protocol;
  const { runsExecutables } = capabilitiesOf(scenario.protocol);
  const checked = resultOfSeed(scenario, result);
  const run: RecordedRun = {
    setting: {
      name: scenario.name,
      protocol: { name, leaderRole, isDetector, replicatedLog, marks },
      nodes: scenario.nodes.map(({ name: node, role }) => ({ name: node, role })),
    },
    about: scenario.about ?? '',
    ...(schedule ? outcomeOfSchedule(result, checked) : outcomeOfSeed(checked)),
    violations: result.violations,
    periods: shownPeriodsOf(scenario, result),
    hash: result.hash,
    command: schedule
      ? replayFileCommand(schedule.file)
      : forStoring(() =>
          reproduceCommand({ scenario, evidence: { isStrict: strict, firstFailure: null } as never }, result.seed),
        ),
    bug: scenario.bug && { name: scenario.bug.name, about: scenario.bug.about },
    regions: scenario.regions ?? {},
    endUs: Math.max(result.virtualTimeUs, record!.trace.at(-1)?.timeUs ?? 0),
  };
  // In real time, the plugin polls each program every millisecond. Omit these polls, because they are not events of the
  // program.
  const trace = record!.trace.filter(({ kind, timer }) => !(runsExecutables && kind === 'timeout' && timer === 'Look'));
  return pack(run, trace, SHORTEN_RUN);
}

/** The request that plays a file written by `--trace`. */
export function orderOfTrace(file: string): Order {
  const trace = readTrace(file);
  if (trace.length === 0) throw new UsageError(`${file} is empty, so there is nothing to play.`);
  const run: RecordedRun = {
    setting: settingOfTrace(trace, file),
    about: '',
    verdict: 'inconclusive',
    reasons: ['A saved trace does not include the results of its checks.'],
    violations: [],
    hash: '',
    command: '',
    bug: null,
    regions: {},
    endUs: trace.at(-1)!.timeUs,
  };
  const recording = pack(
    run,
    trace,
    `To save only the start of the trace, run: ${invocation.program} replay ${file} --until DURATION --trace FILE`,
  );
  return {
    file: '',
    text: '',
    seed: 0,
    strict: false,
    variant: null,
    bug: null,
    overrides: [],
    protocol: null,
    recording,
  };
}

function pack(run: RecordedRun, trace: readonly TraceRow[], remedy: string): string {
  if (trace.length > MOST_RECORDED_ROWS) throw tooLongForPage(remedy);
  const bytesOf = (rows: readonly unknown[]) => Buffer.from(withoutHome(withoutSecrets(jsonLines(rows), 'structured')));
  const chunks = [bytesOf([run])];
  for (let from = 0, bytes = 0; from < trace.length; from += ROWS_PER_CHUNK) {
    chunks.push(bytesOf(trace.slice(from, from + ROWS_PER_CHUNK)));
    bytes += chunks.at(-1)!.length;
    if (bytes > MOST_BYTES) throw tooLongForPage(remedy, `${MOST_BYTES / 2 ** 20} MB of events`);
  }
  return gzipSync(Buffer.concat(chunks)).toString('base64');
}
