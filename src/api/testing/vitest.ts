import { describe, it } from 'vitest';
import { NothingSelected, UsageError } from '../../core/options/usage-error.ts';
import type { Diagnostic } from '../../core/runner/scenario-result.ts';
import { parseChanges } from '../../operations/load/changes.ts';
import { applyFilter, filterOf } from '../../operations/load/filter.ts';
import { pathOrSource, type ScenarioInput, selectScenarios } from '../../operations/load/select.ts';
import type { SimulationBody, SimulationSetup } from '../../programs/index.ts';
import { skipText } from '../../report/skipped.ts';
import { type CheckOptions, check, pathOf } from './check.ts';
import { leaveToRemarks, printRemarks } from './remarks.ts';
import { callerOf, runSimulation, TIMEOUT_MS } from './simulation.ts';

export type {
  HostProgram,
  Simulated,
  SimulationBody,
  SimulationSetup,
} from '../../programs/index.ts';

/** The options of `check`, and a time limit. */
export interface ScenarioOptions extends Omit<CheckOptions, 'signal'> {
  /** The time limit per variant, in milliseconds. Default: two minutes. */
  readonly timeout?: number;
}

/**
 * Defines a test that runs its hosts and its body as simulated nodes, once per seed. Each node evaluates the test file
 * separately, so nodes share no variables.
 */
export function simulation(name: string, setup: SimulationSetup, _body: SimulationBody): void {
  const file = callerOf(simulation);
  it(name, ({ signal }) => runSimulation(name, setup, file, signal), setup.timeout ?? TIMEOUT_MS);
}

/**
 * Defines one test per variant of a scenario. A failing test reports what `splitbrain run` prints, and a passing one logs
 * its warnings and what it has waived.
 *
 * @param input a path from the working directory, a URL such as `new URL('lock.yaml', import.meta.url)`,
 *   `{ text: 'YAML' }`, or the fields of a scenario
 */
export function scenario(input: ScenarioInput, { timeout = TIMEOUT_MS, ...options }: ScenarioOptions = {}): void {
  const given = pathOrSource(input);
  const isUnreported = ({ severity }: Diagnostic) => severity !== 'warning' || options.onWarning === undefined;
  describe(pathOf(input), async () => {
    const test = (name: string, which: ScenarioInput, only: CheckOptions) =>
      it(
        name,
        async ({ signal }) => {
          const onWarning = options.onWarning ?? leaveToRemarks;
          const results = await check(which, { ...options, ...only, onWarning, signal });
          for (const result of results) printRemarks(result.name, result.diagnostics.filter(isUnreported));
        },
        timeout,
      );
    try {
      const { subjects } = await selectScenarios(given, parseChanges(options));
      const matching = applyFilter(
        subjects.map((subject) => subject.scenario),
        filterOf(options),
      );
      for (const { scenario: each, source } of subjects.filter((subject) => matching.includes(subject.scenario))) {
        if (each.skip !== undefined) {
          it.skip(`${each.variant ?? each.name} (${skipText(each)})`, () => {});
          continue;
        }
        const which = typeof given === 'string' ? source.file : given;
        test(each.variant ?? each.name, which, each.variant === null ? {} : { variant: each.variant });
      }
    } catch (error) {
      if (!(error instanceof UsageError || error instanceof NothingSelected)) throw error;
      // The file is invalid or missing, and this test reports why.
      test('is valid', given, {});
    }
  });
}
