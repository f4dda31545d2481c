import { runSeed } from '../../src/core/runner/run.ts';
import { Sweep } from '../../src/core/runner/sweep/sweep.ts';
import { plainPainter } from '../../src/report/painter.ts';
import { defaultReport } from '../../src/report/terminal/default-report.ts';
import { scenariosOf } from '../core/runner/scenario-of.ts';

/** Runs some seeds of a scenario that has no name yet. Returns the result with its runs and its unwrapped reports. */
export function swept(text: string, seeds: readonly number[] = [1]) {
  const scenario = scenariosOf(`scenario: a\n${text}`)[0]!;
  const sweep = new Sweep(scenario, { seedsArePartial: false });
  const runs = seeds.map((seed) => runSeed(scenario, seed).result);
  for (const run of runs) sweep.add(run);
  const result = sweep.finish();
  const reportOf = (verbose: boolean) => defaultReport([result], { painter: plainPainter, columns: 400, verbose });
  const warnings = result.diagnostics.filter(({ severity }) => severity === 'warning').map(({ message }) => message);
  return { ...result, runs, warnings, report: reportOf(false), verbose: reportOf(true) };
}
