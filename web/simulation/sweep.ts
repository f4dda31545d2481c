import { type Mark, markOf } from '../../src/features/lessons/examine.js';
import { sweep } from '../../src/features/lessons/sweep.js';
import { InvalidScenario } from '../../src/features/lessons/witness.js';
import { UsageError } from '../../src/options/usage-error.js';
import type { ProtocolDefinition } from '../../src/protocols/kit/definition.js';
import { extremesOf } from '../../src/report/page/extremes.js';
import { figuresPage } from '../../src/report/page/figures-page.js';
import type { Order, RunOpening } from '../../src/report/page/opening.js';
import { seedsToWatch } from '../../src/report/page/sweep-page.js';
import { plainPainter } from '../../src/report/painter.js';
import { defaultReport, hasWrongResult } from '../../src/report/terminal/default-report.js';
import { totalsWithUnmatched } from '../../src/report/terminal/summary.js';
import { badge, seedsOf } from '../../src/report/terminal/verdict.js';
import type { ScenarioResult, Verdict } from '../../src/runner/result.js';
import { commandVerdict, shownVerdict, worstVerdict } from '../../src/verdicts/verdicts.js';

/** Asks for all seeds and variants of a scenario. The fields correspond to the arguments of `run`. */
export type SweepRequest = Pick<Order, 'file' | 'text' | 'files' | 'bug' | 'overrides' | 'protocol'>;

export type SweepOutcome = Swept | Refused;

export interface Swept {
  readonly verdict: Verdict;
  /** The command line's verdict, such as `✖ FAIL  3 of 20 seeds, first in seed 2`. */
  readonly headline: string;
  /** The command line's report, for a wide and for a narrow screen. */
  readonly report: { readonly wide: string; readonly narrow: string };
  /** The seeds of the variants that have not passed, and the seeds behind the report's maxima. */
  readonly failures: readonly SeedGroup[];
  readonly maxima: readonly SeedGroup[];
  /** The result if the scenario is an exercise. */
  readonly mark: Mark;
}

export interface SeedGroup {
  readonly title: string;
  readonly seeds: readonly SeedToWatch[];
}

export interface SeedToWatch extends Pick<Order, 'seed' | 'variant'>, Pick<RunOpening, 'around'> {
  readonly label: string;
}

/** A scenario that cannot run. */
export interface Refused {
  /** Every problem with its position. */
  readonly problems: string;
  /** The first problem, for a student who sees no file. */
  readonly firstProblem: string;
}

const COLUMNS = { wide: 80, narrow: 60 };

export function outcomeOfSweep(
  request: SweepRequest,
  custom?: ProtocolDefinition,
  onProgress?: (fraction: number) => void,
): SweepOutcome {
  try {
    return described(sweep(request, custom, onProgress));
  } catch (error) {
    if (error instanceof InvalidScenario) return { problems: error.message, firstProblem: error.firstError };
    if (error instanceof UsageError) return { problems: error.message, firstProblem: error.message };
    throw error;
  }
}

function described(results: readonly ScenarioResult[]): Swept {
  const verdict = worstVerdict(results.map(shownVerdict));
  const counts = results.length === 1 ? seedsOf(results[0]!) : totalsWithUnmatched(results, 0);
  const checksNothing = verdict !== commandVerdict(results).verdict;
  const reportAt = (columns: number) => defaultReport(results, { painter: plainPainter, columns });
  return {
    verdict,
    headline: `${badge(verdict, plainPainter)}  ${checksNothing ? 'no expectation is checked' : counts}`,
    report: { wide: reportAt(COLUMNS.wide), narrow: reportAt(COLUMNS.narrow) },
    failures: results.filter((result) => result.verdict !== 'pass').map(failuresOf),
    maxima: results.filter((result) => !hasWrongResult(result)).flatMap(maximaOf),
    mark: markOf(results),
  };
}

function failuresOf(result: ScenarioResult): SeedGroup {
  const { variant } = result.scenario;
  const seeds = seedsToWatch(result).map(({ seed, violated, around = null }): SeedToWatch => {
    return { label: `Show seed ${seed}`, seed, variant, around: violated === null ? around : 'violation' };
  });
  return { title: variant ?? '', seeds };
}

function maximaOf(result: ScenarioResult): readonly SeedGroup[] {
  const { variant } = result.scenario;
  return figuresPage(result, extremesOf(result)).tables.flatMap(({ title, headings, rows }) => {
    const seeds = rows.flatMap(({ name, cells }): SeedToWatch[] => {
      const { text, sighting } = cells[headings.indexOf('max')] ?? {};
      if (sighting === undefined) return [];
      const { seed, atUs = null } = sighting;
      return [{ label: `${name} ${text} in seed ${seed}`, seed, variant, around: atUs }];
    });
    return seeds.length === 0 ? [] : [{ title: variant === null ? title : `${variant}: ${title}`, seeds }];
  });
}
