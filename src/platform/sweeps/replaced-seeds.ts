import { parseRanges } from '../../jobs/seeds/seeds.js';
import type { ScenarioResult } from '../../runner/result.js';
import { diagnosticOf } from '../../runner/verdict/facts.js';
import { countSeeds, sharedSeed } from '../../scenario/sections/seeds.js';

/** Adds a note if the seeds of a project file replace the only seed of a scenario, or the seeds of `--set`. */
export function withReplacedSeeds(result: ScenarioResult, seeds?: string, projectFile?: string): ScenarioResult {
  if (seeds === undefined || projectFile === undefined) return result;
  const { run, flags } = result.scenario;
  const ranges = parseRanges(seeds);
  const path = ['run.seeds', 'run.seed'].find((each) => each in flags);
  const isExcluded = countSeeds(run.seeds) === 1 && ranges.every((each) => sharedSeed(each, run.seeds[0]!) === null);
  if (path === undefined ? !isExcluded : JSON.stringify(run.seeds) === JSON.stringify(ranges)) return result;
  const own = path === undefined ? `the scenario's seed ${run.seeds[0]!.first}` : `--set ${path}=${flags[path]}`;
  const message = `'seeds: ${seeds.replace(/,$/, '')}' in the project file ${projectFile} replaces ${own}`;
  const remedy = 'To keep it, pass --no-project and name the scenario file';
  const note = diagnosticOf({ kind: 'ignored-setting', message, remedy });
  return { ...result, diagnostics: [...result.diagnostics, note] };
}
