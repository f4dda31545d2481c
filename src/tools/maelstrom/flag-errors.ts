import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { isNode, isScalar, LineCounter, parseDocument, visit } from 'yaml';
import { UsageError } from '../../core/options/usage-error.ts';
import type { Problem } from '../../core/scenario/text/problem.ts';
import { loadSource, type ScenarioSource } from '../../operations/load/load.ts';
import { problemWithPath } from '../../programs/node.ts';

// Reports errors in terms of command-line flags, because the user never sees the scenario that is generated from them.

/** The flag that sets each field of the generated scenario. */
const flagsByField: Readonly<Record<string, string>> = {
  protocol: '--bin',
  nodes: '--node-count',
  clients: '--concurrency',
  rate: '--rate',
  keyCount: '--key-count',
  maxWritesPerKey: '--max-writes-per-key',
  maxTxnLength: '--max-txn-length',
  network: '--latency',
  nemesis: '--nemesis-interval',
  run: '--time-limit',
  seeds: '--test-count',
};

/**
 * Checks the value of `--bin`. If it names a Go package, the check builds that package.
 *
 * @throws UsageError if the program cannot run
 */
export async function checkBinary(path: string): Promise<void> {
  if (!existsSync(path)) {
    throw new UsageError(
      `--bin names ${resolve(path)}, which does not exist.`,
      'Give the path of an executable, a .wasm file or a Go package directory.',
    );
  }
  const problem = await problemWithPath(path);
  if (problem !== null) throw new UsageError(`--bin ${problem}`);
}

/** Returns the first error of a generated scenario with the flag that caused it, or null if no flag caused an error. */
export async function errorInFlags(source: ScenarioSource): Promise<UsageError | null> {
  const { details } = await loadSource(source, { overrides: [], bug: null, variant: null });
  const problem = details.find(({ severity }) => severity === 'error');
  const flag = problem === undefined ? undefined : flagAt(source.text, problem);
  if (problem === undefined || flag === undefined) return null;
  const expected = problem.expected === null ? '' : `; expected ${problem.expected}`;
  const suggestion = problem.suggestion?.replace("'run.for'", flagsByField.run!) ?? null;
  return new UsageError(`${flag}: ${problem.message}${expected}.`, suggestion);
}

function flagAt(text: string, { line, column }: Problem): string | undefined {
  let flag: string | undefined;
  const lineCounter = new LineCounter();
  const document = parseDocument(text, { lineCounter });
  const offset = lineCounter.lineStarts[line - 1]! + column - 1;
  visit(document, {
    Pair(_, { key, value }) {
      if (!isScalar(key) || !isNode(value) || offset < key.range![0] || offset >= value.range![1]) return visit.SKIP;
      flag = flagsByField[String(key.value)] ?? flag;
      // Skip the fields of `protocol`, so that `protocol.run` is not mistaken for the top-level field `run`.
      return key.value === 'protocol' ? visit.SKIP : undefined;
    },
  });
  return flag;
}
