// The path from a scenario file to its report, through the simulator alone. A test bundles this file without src/programs.

import { runSeed } from '../../../src/core/runner/run.js';
import { Sweep } from '../../../src/core/runner/sweep/sweep.js';
import { loadScenarios } from '../../../src/core/scenario/load.js';
import { protocols } from '../../../src/protocols/registry.js';
import { registryWith } from '../../../src/protocols/registry-with.js';
import { defaultReport, plainPainter } from '../../../src/report/index.js';

/** Runs one seed of the first scenario in a file. */
export function hashAndReport(file: string, text: string, seed: number): { hash: string; report: string } {
  const scenario = loadScenarios({ file, text, registry: registryWith(protocols) }).scenarios[0]!;
  const { result } = runSeed(scenario, seed);
  const sweep = new Sweep(scenario, { seedsArePartial: true });
  sweep.add(result);
  return { hash: result.hash, report: defaultReport([sweep.finish()], { painter: plainPainter, columns: 100 }) };
}
