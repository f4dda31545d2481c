import type { ProtocolDefinition } from '../../../src/core/protocol/definition.ts';
import { runSeed } from '../../../src/core/runner/run.ts';
import type { RunResult, TraceRow } from '../../../src/core/runner/scenario-result.ts';
import { formatProblem, loadScenarios } from '../../../src/core/scenario/index.ts';
import type { Scenario } from '../../../src/core/scenario/scenario.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';

/** Loads scenarios that use any built-in protocol, or `./test.js` for the given one. */
export function scenariosOf(text: string, protocol?: ProtocolDefinition): readonly Scenario[] {
  const { scenarios, problems } = loadScenarios({ file: 'test.yaml', text, registry: defaultRegistry(protocol) });
  if (problems.length > 0) throw new Error(problems.map((problem) => formatProblem(problem, text)).join('\n'));
  return scenarios;
}

/** One scenario of Raft, or of the given protocol; `rest` is the file without its first two lines. */
export function scenarioOf(rest: string, protocol?: ProtocolDefinition): Scenario {
  const use = protocol === undefined ? 'raft' : '{ use: ./test.js }';
  return scenariosOf(`scenario: test\nprotocol: ${use}\n${rest}`, protocol)[0]!;
}

export interface Recorded {
  readonly result: RunResult;
  readonly trace: readonly TraceRow[];
}

/** Runs and records one seed. */
export function recorded(scenario: Scenario, seed = 1): Recorded {
  const { result, record } = runSeed(scenario, seed, { record: true });
  return { result, trace: record!.trace };
}

/** Records one seed of a scenario with these lines, for regression tests of protocols. */
export function hardCase(seed: number, ...lines: readonly string[]): Recorded {
  return recorded(scenariosOf(['scenario: hard-case', ...lines].join('\n'))[0]!, seed);
}
