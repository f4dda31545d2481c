import { UsageError } from '../../src/core/options/usage-error.ts';
import type { ProtocolDefinition } from '../../src/core/protocol/definition.ts';
import type { ScenarioResult, Verdict } from '../../src/core/runner/scenario-result.ts';
import { commandVerdict } from '../../src/core/verdicts/verdicts.ts';
import { labelOf } from '../../src/report/label.ts';
import { statisticFigure } from '../../src/report/metric-figures.ts';
import { drillsPages } from '../../src/report/page/drills-page.ts';
import { extremesOf } from '../../src/report/page/extremes.ts';
import { familyPages } from '../../src/report/page/family-page.ts';
import { figuresPage } from '../../src/report/page/figures-page.ts';
import { outageStartIn } from '../../src/report/page/named-outage.ts';
import { passagesOf } from '../../src/report/page/named-seeds.ts';
import type { Order, RunOpening } from '../../src/report/page/opening.ts';
import { seedsToWatch } from '../../src/report/page/sweep-page.ts';
import { plainPainter } from '../../src/report/painter.ts';
import { defaultReport, hasWrongResult } from '../../src/report/terminal/default-report.ts';
import { familiesOf, firstFailureLines } from '../../src/report/terminal/grid.ts';
import { warningLines } from '../../src/report/terminal/remarks.ts';
import { totalsWithUnmatched } from '../../src/report/terminal/summary.ts';
import { badge, seedsOf } from '../../src/report/terminal/verdict.ts';
import { type Mark, markOf } from '../../src/tools/lessons/examine.ts';
import { sweep } from '../../src/tools/lessons/sweep.ts';
import { InvalidScenario } from '../../src/tools/lessons/witness.ts';

/** Asks for all seeds and variants of a scenario. The fields correspond to the arguments of `run`. */
export type SweepRequest = Pick<Order, 'file' | 'text' | 'files' | 'bug' | 'overrides' | 'protocol'>;

export type SweepOutcome = Swept | Refused;

export interface Swept {
  readonly verdict: Verdict;
  /** The command line's verdict, such as `✖ FAIL  3 of 20 seeds, first in seed 2`. */
  readonly headline: string;
  /** One sentence for each variant that has run here although the command line skips it. */
  readonly skipped: readonly string[];
  /** The command line's report, for a wide and for a narrow screen. */
  readonly report: { readonly wide: LinkedText; readonly narrow: LinkedText };
  /** The seeds of the variants that have not passed, and the seeds behind the report's maxima. */
  readonly failures: readonly SeedGroup[];
  readonly maxima: readonly SeedGroup[];
  /** The result if the scenario is an exercise. */
  readonly mark: Mark;
}

/** A text in which the words that name a seed lead to its run. */
export type LinkedText = readonly (string | SeedToWatch)[];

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
    return described(sweep(request, custom, { onProgress }));
  } catch (error) {
    if (error instanceof InvalidScenario) return { problems: error.message, firstProblem: error.firstError };
    if (error instanceof UsageError) return { problems: error.message, firstProblem: error.message };
    throw error;
  }
}

function described(results: readonly ScenarioResult[]): Swept {
  const { verdict } = commandVerdict(results);
  const counts = results.length === 1 ? seedsOf(results[0]!) : totalsWithUnmatched(results, 0);
  return {
    verdict,
    headline: `${badge(verdict, plainPainter)}  ${counts}`,
    skipped: results.flatMap(skipNotice),
    report: { wide: linkedReport(results, COLUMNS.wide), narrow: linkedReport(results, COLUMNS.narrow) },
    failures: results.filter((result) => result.verdict !== 'pass').map(failuresOf),
    maxima: [
      ...worstOfDrills(results),
      ...extremesOfVariants(results),
      ...results.filter((result) => !hasWrongResult(result)).flatMap(maximaOf),
    ],
    mark: markOf(results),
  };
}

function skipNotice({ scenario }: ScenarioResult): readonly string[] {
  if (scenario.skip === undefined) return [];
  const reason = scenario.skip.reason === null ? '' : ` (${scenario.skip.reason})`;
  return [
    `The command line skips ${labelOf(scenario)}, because it has 'skip'${reason}. The playground runs it anyway.`,
  ];
}

/** A seed identifies a run only together with a variant, so each variant's own sections of the report are looked up. */
function linkedReport(results: readonly ScenarioResult[], columns: number): LinkedText {
  const options = { painter: plainPainter, columns };
  let parts: LinkedText = [defaultReport(results, options)];
  const link = (section: string, result: ScenarioResult | undefined) => {
    if (section === '' || result === undefined) return;
    parts = parts.flatMap((part) => {
      if (typeof part !== 'string' || !part.includes(section)) return [part];
      const linked = linkedSection(section, result);
      return part.split(section).flatMap((rest, index) => (index === 0 ? [rest] : [...linked, rest]));
    });
  };
  for (const result of results) link(defaultReport([result], options), result);
  for (const family of familiesOf(results).families)
    link(
      firstFailureLines(family, columns).join('\n'),
      family.find(({ verdict }) => verdict === 'fail'),
    );
  for (const result of results) {
    for (const note of result.diagnostics)
      link(warningLines({ ...result, diagnostics: [note] }, plainPainter, columns).join('\n'), result);
  }
  return parts;
}

function linkedSection(section: string, result: ScenarioResult): LinkedText {
  const { variant } = result.scenario;
  const failures = result.verdict === 'pass' ? [] : failuresOf(result).seeds;
  return passagesOf(section).map(({ text, sighting }, index, passages) => {
    if (sighting === undefined) return text;
    const { seed, atUs } = sighting;
    const namedUs = atUs ?? outageStartIn(result, seed, passages[index - 1]!.text);
    const around = namedUs ?? failures.find((each) => each.seed === seed)?.around;
    return { label: text, seed, variant, around: around ?? null };
  });
}

function failuresOf(result: ScenarioResult): SeedGroup {
  const { variant } = result.scenario;
  const seeds = seedsToWatch(result).map(({ seed, violated, around = null }): SeedToWatch => {
    return { label: `Show seed ${seed}`, seed, variant, around: violated === null ? around : 'violation' };
  });
  return { title: variant ?? '', seeds };
}

/** The seeds behind the maxima and minima in the table that compares variants. */
function extremesOfVariants(results: readonly ScenarioResult[]): readonly SeedGroup[] {
  return familyPages(results, results.map(extremesOf)).flatMap(({ members, rows, sightings }) =>
    members.flatMap((member, column) => {
      const { variant } = results[member]!.scenario;
      const seeds = rows.flatMap(({ name, cells }, row): SeedToWatch[] => {
        const sighting = sightings[row]![column];
        if (sighting == null) return [];
        const { seed, atUs = null } = sighting;
        return [{ label: `${name} ${cells[column]!.text} in seed ${seed}`, seed, variant, around: atUs }];
      });
      return seeds.length === 0 ? [] : [{ title: `${variant}: Table`, seeds }];
    }),
  );
}

function worstOfDrills(results: readonly ScenarioResult[]): readonly SeedGroup[] {
  return drillsPages(results, results.map(extremesOf)).map(({ tables, members, worstSeeds }) => {
    const rows = tables.flatMap((table) => table.rows);
    const seeds = rows.flatMap(({ member }): SeedToWatch[] => {
      const { variant } = results[members[member]!]!.scenario;
      const { seed, atUs = null } = worstSeeds[member] ?? {};
      return seed === undefined ? [] : [{ label: `${variant} in seed ${seed}`, seed, variant, around: atUs }];
    });
    return { title: 'The worst seed of each drill', seeds };
  });
}

function maximaOf(result: ScenarioResult): readonly SeedGroup[] {
  const { variant } = result.scenario;
  const { tables, service } = figuresPage(result, extremesOf(result));
  const groups = [
    ...tables.map(({ title, headings, rows }) => ({
      title,
      maxima: rows.map(({ name, cells }) => ({ name, ...cells[headings.indexOf('max')] })),
    })),
    {
      title: 'Service',
      maxima: service.map(({ name, sighting }) => ({ name, text: statisticFigure(result, name, 'max'), sighting })),
    },
  ];
  return groups.flatMap(({ title, maxima }) => {
    const seeds = maxima.flatMap(({ name, text, sighting }): SeedToWatch[] => {
      if (sighting === undefined) return [];
      const { seed, atUs = null } = sighting;
      return [{ label: `${name} ${text} in seed ${seed}`, seed, variant, around: atUs }];
    });
    return seeds.length === 0 ? [] : [{ title: variant === null ? title : `${variant}: ${title}`, seeds }];
  });
}
