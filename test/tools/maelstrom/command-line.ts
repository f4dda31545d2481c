import { createProgram } from '../../../src/cli/program.ts';
import { runSeed } from '../../../src/core/runner/run.ts';
import { scenarioText } from '../../../src/tools/maelstrom/scenario-file.ts';
import { type ScenarioFields, translate } from '../../../src/tools/maelstrom/translate.ts';
import { type FakeProgram, loadWith } from '../../programs/external/fake-program.ts';

/** Parses the flags of `maelstrom test` as the command does, and returns the scenario. */
export function fieldsOf(line: string): ScenarioFields {
  const [test] = createProgram(() => {}, 'maelstrom').commands[0]!.commands;
  const { unknown } = test!.parseOptions(line.split(' ').filter((word) => word !== ''));
  if (unknown.length > 0) throw new Error(`unknown: ${unknown}`);
  return translate(test!.opts());
}

/** Loads the scenario of `maelstrom test` for a fake program. */
export function loadTest(program: FakeProgram, line: string) {
  return loadWith(program, scenarioText(fieldsOf(line), { path: 'node.wasm', args: [] }));
}

/** Runs `maelstrom test` in virtual time on a fake program. */
export function runTest(program: FakeProgram, line: string, seed = 1) {
  return runSeed(loadTest(program, line), seed).result;
}
