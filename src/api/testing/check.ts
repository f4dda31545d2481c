// The public types include the fields that this module adds to them.
import '../../programs/index.ts';

import { invocation, PROGRAM } from '../../core/base/text/commands.ts';
import { withoutSecrets } from '../../core/base/text/secrets.ts';
import { version } from '../../core/base/version.ts';
import { refuseUnknownOptions } from '../../core/options/known-options.ts';
import { NothingSelected, UsageError } from '../../core/options/usage-error.ts';
import type { ScenarioResult } from '../../core/runner/scenario-result.ts';
import { MemoryStore } from '../../core/runner/sweep/sweep.ts';
import { commandVerdict, hasCounterexample } from '../../core/verdicts/verdicts.ts';
import { projectCommand } from '../../io/invocation.ts';
import { reloadProtocols, userCode } from '../../io/process-state.ts';
import { pathOrSource, type ScenarioInput } from '../../operations/load/select.ts';
import { SWEEP_OPTIONS } from '../../operations/options.ts';
import { passOnWarnings } from '../../operations/result-warnings.ts';
import type { OutputOptions } from '../../operations/store/formats/artifact.ts';
import { ArtifactKeeper } from '../../operations/store/formats/artifact-keeper.ts';
import type { CheckedScenario } from '../../operations/store/formats/checked-scenario.ts';
import { type PreparedSweep, type SweepOptions, withSweep } from '../../operations/sweep.ts';
import { explainFailures } from '../../operations/sweeps/explain-failures.ts';
import { plainPainter } from '../../report/painter.ts';
import { jsonReport } from '../../report/reporters/json.ts';
import { skippedLines } from '../../report/skipped.ts';
import { defaultReport } from '../../report/terminal/default-report.ts';
import { printWarning } from './remarks.ts';

export type { CheckedScenario };

const OPTIONS = [...SWEEP_OPTIONS, 'seed', 'checkDeterminism', 'outputDir'] as const;

/** The flags of `splitbrain run` in camel case. Warnings go to standard error, unless `onWarning` is set. If `signal` fires, `check` rejects with its reason. */
export interface CheckOptions extends Pick<SweepOptions & OutputOptions, (typeof OPTIONS)[number]> {
  /** @internal */
  readonly reproduce?: (seed: number) => string;
}

/** A scenario did not pass. The message is what `splitbrain run` prints, including the command that reproduces it. */
export class ScenarioError extends Error {
  /** The exit code of `splitbrain run`: 1 failed, 2 invalid, 3 inconclusive, 4 no scenario, 70 seeds were lost. */
  readonly exitCode: number | null;

  constructor(message: string, exitCode: number | null) {
    super(message);
    this.name = 'ScenarioError';
    this.exitCode = exitCode;
  }
}

/**
 * Runs a scenario as `splitbrain run` does. Seeds run in worker processes, so a handler that hangs or exits cannot harm
 * the tests.
 *
 * @param scenario a path from the working directory, a URL such as `new URL('lock.yaml', import.meta.url)`,
 *   `{ text: 'YAML' }`, or the fields of a scenario
 * @returns one result per variant; rejects with a `ScenarioError` unless all of them passed
 */
export async function check(scenario: ScenarioInput, options: CheckOptions = {}): Promise<readonly CheckedScenario[]> {
  invocation.program = projectCommand() ?? PROGRAM;
  userCode.delegations += 1;
  try {
    refuseUnknownOptions('check', { ...options, reproduce: undefined }, OPTIONS);
    // A test runner in watch mode calls this again after the protocol file has changed.
    reloadProtocols();
    const settings = { ...options, onWarning: options.onWarning ?? printWarning };
    return await withSweep(scenario, settings, (sweep) => runAndCheck(sweep, settings));
  } catch (error) {
    if (error instanceof NothingSelected) throw new ScenarioError(error.message, 4);
    throw error instanceof UsageError ? new ScenarioError(withoutSecrets(error.text), 2) : error;
  } finally {
    userCode.delegations -= 1;
  }
}

/** The path of a scenario as a user would type it, which is how reports name it. */
export function pathOf(scenario: ScenarioInput): string {
  const given = pathOrSource(scenario);
  return typeof given === 'string' ? given : given.file;
}

async function runAndCheck(sweep: PreparedSweep, { signal, onWarning, outputDir, reproduce }: CheckOptions) {
  const { selection, strict, jobs, pool } = sweep;
  const skipped = skippedLines(selection.skipped ?? [], plainPainter, 80).join('\n');
  if (selection.subjects.length === 0) throw new NothingSelected(`All scenarios are skipped.\n${skipped}`);
  if (skipped !== '') onWarning?.(skipped);
  const artifacts = new ArtifactKeeper(selection, strict, { onWarning, outputDir });
  const { results, stop, divergence } = await sweep.start({
    onWorkersOnly: true,
    createStore: () => new MemoryStore(),
    onRun: (scenario, run) => artifacts.take(scenario, run),
  });
  signal?.throwIfAborted();
  passOnWarnings(results, onWarning);
  const { verdict, isUnreliable } = commandVerdict(results);
  if (verdict === 'pass') {
    return JSON.parse(jsonReport(results, { version })).scenarios as readonly CheckedScenario[];
  }
  await artifacts.write();
  const artifactOf = (result: ScenarioResult) => artifacts.pathOf(result);
  const plan = { ...selection, strict, jobs, stop, pool, artifactOf, onWarning };
  const failures = await explainFailures(results.filter(hasCounterexample), plan);
  const failureOf = (result: ScenarioResult) => failures.get(result) ?? null;
  const report = defaultReport(results, { painter: plainPainter, columns: 80, quiet: true, failureOf, reproduce });
  const message = [report, divergence].filter((text) => text !== null).join('\n');
  throw new ScenarioError(withoutSecrets(message), isUnreliable ? 70 : verdict === 'fail' ? 1 : 3);
}
