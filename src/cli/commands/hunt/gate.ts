import { forSweep, selectScenarios } from '../../../operations/load/select.ts';
import type { Corpus } from '../../../operations/store/corpus/corpus.ts';
import type { CommandReport } from '../../../report/reporters/command-report.ts';
import { plural, withCommas } from '../../../report/terminal/text.ts';
import { afterRegressions, huntSelection } from '../../../tools/hunt/node/hunt-selection.ts';
import type { HuntOptions, HuntProgress } from '../../../tools/hunt/node/options.ts';
import { spokenRate, spokenSeconds, whileShown } from '../../output/progress.ts';
import type { SweepContext } from '../../output/sweep-reporting.ts';
import { warn } from '../../output/terminal.ts';
import { type ProjectFlags, projectOf } from '../../project.ts';
import { signals } from '../../signals.ts';
import { huntReportWithPage } from './report.ts';

/**
 * Prepares the hunt of `run --hunt` or `merge --hunt`. It always runs the same seeds, and one failure settles the
 * verdict of a configuration.
 *
 * @param keep the directory of `--keep`
 */
export async function prepareHunt(
  { selection, changes, strict, pool }: SweepContext,
  keep: Corpus | null,
  flags: ProjectFlags &
    Pick<HuntOptions, 'outputDir' | 'onWarning' | 'painter' | 'denyWarnings'> & {
      readonly huntSeeds?: string | undefined;
      readonly timeBudget?: HuntOptions['timeBudget'];
    },
): Promise<(signal: AbortSignal) => Promise<CommandReport>> {
  const { outputDir, onWarning, painter } = flags;
  const { scenarios, seeds: usualSeeds, corpus } = (await projectOf(flags)).hunt ?? {};
  const seeds = flags.huntSeeds ?? usualSeeds;
  // The sweep itself reports the arguments that match no file.
  const hunted = scenarios
    ? forSweep(await selectScenarios(scenarios, changes, { painter }), null)
    : { ...selection, emptyPaths: [] };
  const fixed = { seeds, corpus, strict, pool, outputDir, onWarning, resume: false, bail: true, writeArtifacts: true };
  const isSignalTimed = flags.timeBudget !== undefined;
  return async (signal) => {
    const { result } = await withHuntProgress((onProgress) => {
      const options = { ...fixed, denyWarnings: flags.denyWarnings, signal, isSignalTimed, onProgress, isGate: true };
      return afterRegressions([], options, (plan) => huntSelection(hunted, { ...plan, keep }, options));
    });
    return huntReportWithPage(result, { strict, signal });
  };
}

/** Shows the progress of a hunt while it runs, and announces each violated property at once. */
export function withHuntProgress<Result>(
  start: (onProgress: (progress: HuntProgress) => void) => Promise<Result>,
): Promise<Result> {
  let current = { scenario: '', sinceMs: performance.now() };
  let line = (): string | null => null;
  const announced = new Set<string>();
  const announce = ({ scenario, found }: HuntProgress) => {
    if (found === undefined) return;
    const finding = `${scenario} violates ${found.property}`;
    if (!announced.has(finding)) warn(`✖ FOUND  ${finding} in seed ${found.seed}`);
    announced.add(finding);
  };
  const work = start((progress) => {
    announce(progress);
    // Ignore further signals while shrinking. Shrinking stops within seconds of the first signal, and exiting
    // immediately would lose the findings.
    signals.isFinishing = progress.phase === 'shrink';
    const reportedMs = performance.now();
    if (progress.scenario !== current.scenario) current = { scenario: progress.scenario, sinceMs: reportedMs };
    line = () => progressLine(progress, performance.now() - current.sinceMs, performance.now() - reportedMs);
  });
  return whileShown(() => line(), work);
}

/**
 * Formats the progress line, such as `4,212 seeds · 230 per second · 2 failed · 40 s left · raft-hunt` or `shrinking 3
 * failures · 12 s left`.
 */
function progressLine(
  { phase, scenario, done, planned, failed, leftMs }: HuntProgress,
  elapsedMs: number,
  ageMs: number,
): string {
  const leftSeconds = leftMs === null ? null : Math.max(0, Math.ceil((leftMs - ageMs) / 1000));
  const left = leftSeconds === null ? [] : [`${spokenSeconds(leftSeconds)} left`];
  if (phase === 'shrink') return [`shrinking ${plural(failed, 'failure')}`, ...left].join(' · ');
  return [
    planned === undefined ? plural(done, 'seed') : `${withCommas(done)} of ${plural(planned, 'attempt')}`,
    `${spokenRate((done * 1000) / elapsedMs)} per second`,
    ...(failed === 0 ? [] : [`${withCommas(failed)} failed`]),
    ...left,
    scenario,
  ].join(' · ');
}
