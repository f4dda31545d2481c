import type { RunResult, ScenarioResult } from '../../core/runner/scenario-result.ts';
import { labelOf } from '../label.ts';
import type { ComparedRow, ComparisonPage, RegressedSeed } from './comparison-page.ts';
import { extremesOf } from './extremes.ts';

type Compared = ComparisonPage['scenarios'][number];

/** Makes the seed of each regression open at its worst sample, as the seed of a maximum does. */
export function withRegressionTimes(page: ComparisonPage, results: readonly ScenarioResult[]): ComparisonPage {
  const scenarios = page.scenarios.map((compared) => {
    const result = results.find(
      ({ scenario }) => labelOf(scenario) === compared.label && scenario.file === compared.file,
    );
    return result === undefined ? compared : withTimes(compared, result);
  });
  return { ...page, scenarios };
}

function withTimes(compared: Compared, { runs, evidence }: ScenarioResult): Compared {
  const { seeds, main = [], metrics } = compared;
  const wanted = new Set([...seeds, ...metrics.flatMap(({ worst }) => worst ?? [])].map(({ seed }) => seed));
  if (wanted.size === 0) return compared;
  const found: RunResult[] = [];
  for (const run of runs) if (wanted.has(run.seed)) found.push(run);
  const timed = <Seed extends RegressedSeed>(sighting: Seed): Seed => {
    const { seed, harm } = sighting;
    const find = extremesOf({ runs: found.filter((run) => run.seed === seed), evidence });
    return { ...sighting, atUs: harm && find(harm.metric, harm.extreme)?.atUs };
  };
  const timedRow = (row: ComparedRow): ComparedRow => ({ ...row, worst: row.worst && timed(row.worst) });
  return { ...compared, seeds: seeds.map(timed), main: main.map(timedRow), metrics: metrics.map(timedRow) };
}
