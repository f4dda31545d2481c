// The path from a scenario file to its report, through the simulator alone. A test bundles this file without src/programs.

import { runSeed } from '../../../src/core/runner/run.ts';
import { Sweep } from '../../../src/core/runner/sweep/sweep.ts';
import { loadScenarios } from '../../../src/core/scenario/load.ts';
import { protocols } from '../../../src/protocols/registry.ts';
import { registryWith } from '../../../src/protocols/registry-with.ts';
import { defaultReport, plainPainter } from '../../../src/report/index.ts';

/** Runs one seed of the first scenario in a file. */
export function hashAndReport(file: string, text: string, seed: number): { hash: string; report: string } {
  const scenario = loadScenarios({ file, text, registry: registryWith(protocols) }).scenarios[0]!;
  const { result } = runSeed(scenario, seed);
  const sweep = new Sweep(scenario, { seedsArePartial: true });
  sweep.add(result);
  return { hash: result.hash, report: defaultReport([sweep.finish()], { painter: plainPainter, columns: 100 }) };
}
