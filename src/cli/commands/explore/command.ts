import { forStoring } from '../../../core/base/text/commands.ts';
import { plainPainter } from '../../../report/painter.ts';
import type { CommandReport } from '../../../report/reporters/command-report.ts';
import { plural, withCommas } from '../../../report/terminal/text.ts';
import { type ExploreOptions, type ExploreProgress, exploreUnformatted } from '../../../tools/explore/node/index.ts';
import { type ExitCode, exitCodeOf } from '../../exit-code.ts';
import { commonOptions, type GlobalFlags } from '../../flags/common-options.ts';
import { commandReporters, writeCommandReport } from '../../output/command-output.ts';
import { elapsed, whileShown } from '../../output/progress.ts';
import { warn } from '../../output/terminal.ts';

interface ExploreFlags extends ExploreOptions, GlobalFlags {
  readonly reporter?: readonly string[];
}

/** `splitbrain explore`: bounded model checking. */
export async function exploreCommand(file: string, flags: ExploreFlags): Promise<ExitCode> {
  const reporters = commandReporters(flags.reporter);
  const options = await commonOptions(flags);
  let progress: ExploreProgress | null = null;
  const work = exploreUnformatted(file, {
    ...options,
    writeArtifact: true,
    onProgress: (latest) => {
      progress = latest;
    },
  });
  const result = await whileShown((ms) => progress && progressLine(progress, ms, flags), work);
  const isWritten = await writeCommandReport(reportOf(result), reporters, options.painter);
  if (result.lost !== null) warn(`✖ LOST  ${result.name}: ${result.lost}`);
  return exitCodeOf({ verdict: result.verdict, isWritten, isUnreliable: result.lost !== null });
}

function reportOf({
  format,
  headline,
  found,
  question,
  ...result
}: Awaited<ReturnType<typeof exploreUnformatted>>): CommandReport {
  const { name, file, verdict } = result;
  const check = question.goal === null ? 'model checking' : `reach ${question.goal}`;
  const { by, most, goal } = question;
  return {
    command: 'explore',
    verdict,
    suites: [
      {
        name,
        file,
        cases: [{ name: check, verdict, message: headline, text: forStoring(() => format(plainPainter, 100)) }],
      },
    ],
    text: ({ painter, columns }) => `${format(painter, columns)}\n`,
    document: () => ({
      ...result,
      search: { by: by === 'steps' ? by : 'deviations', limit: Number.isFinite(most) ? most : null, reach: goal },
      found: found && { property: found.finding.property, message: found.finding.message, schedule: found.schedule },
    }),
  };
}

/** Formats the progress line, such as `1,204,331 states · 2 deviations · 14 s · 310 MB`. */
function progressLine(
  { states, depth, bytes }: ExploreProgress,
  elapsedMs: number,
  { steps, outcomes }: ExploreFlags,
): string {
  return [
    `${withCommas(states)} states`,
    plural(depth, steps === undefined && !outcomes ? 'deviation' : 'step'),
    elapsed(elapsedMs),
    `${withCommas(Math.round(bytes / 2 ** 20))} MB`,
  ].join(' · ');
}
