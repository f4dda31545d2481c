import type { ScenarioResult } from '../../../core/runner/scenario-result.ts';
import type { RunProgress } from '../../../operations/sweep.ts';
import type { SweepOutcome } from '../../../operations/sweeps/run-scenarios.ts';
import { labelOf } from '../../../report/label.ts';
import { seedsOf } from '../../../report/terminal/verdict.ts';
import { finalLine, progressLine, whileShown } from '../../output/progress.ts';
import { canRedraw, warn } from '../../output/terminal.ts';

/** Shows on standard error how far a sweep has got, and counts the seeds of the searches that precede it. */
export class SweepProgress {
  searchedSeeds = 0;
  private readonly startedMs = performance.now();
  private latest: RunProgress | null = null;

  update(progress: RunProgress): void {
    this.latest = progress;
  }

  /** Shows the progress line until the work has ended. `label` replaces the name of the scenario. */
  show<Result>(work: Promise<Result>, label?: string): Promise<Result> {
    return whileShown((elapsedMs) => {
      const { latest } = this;
      return latest && progressLine({ ...latest, scenario: label ?? latest.scenario, elapsedMs });
    }, work);
  }

  /** Shows the sweep of one value that a search tries. */
  async showTrial(label: string, running: Promise<SweepOutcome>): Promise<SweepOutcome> {
    const outcome = await this.show(running, label);
    this.searchedSeeds += outcome.seedsRun;
    return outcome;
  }

  /** Prints how many seeds the searches and the sweep have run, and how fast. */
  printRate({ seedsRun }: SweepOutcome): void {
    warn(finalLine(this.searchedSeeds + seedsRun, performance.now() - this.startedMs));
  }
}

/** Logs one line per scenario, because no progress line is shown in CI. */
export function logScenario(result: ScenarioResult): void {
  if (canRedraw() || !process.env.CI) return;
  const { scenario, verdict } = result;
  const glyph = { pass: '✔', fail: '✖', inconclusive: '◌' }[verdict];
  warn(`${glyph} ${verdict.toUpperCase()}  ${labelOf(scenario)}  ${seedsOf(result)}`);
}
