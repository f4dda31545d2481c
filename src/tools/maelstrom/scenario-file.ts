import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, rmdirSync, rmSync } from 'node:fs';
import { isAbsolute, join, relative, resolve } from 'node:path';
import { parse } from 'yaml';
import { UsageError } from '../../core/options/usage-error.ts';
import { writeDocument } from '../../core/scenario/text/document.ts';
import { forwardSlashes } from '../../io/files.ts';
import { packageRoot } from '../../io/package-root.ts';
import { makeDirectory, writeFileAtomically } from '../../io/sink.ts';
import { InvalidScenarioError } from '../../operations/load/select.ts';
import { runsAsWebAssembly } from '../../programs/node.ts';
import { checkBinary, errorInFlags } from './flag-errors.ts';
import type { ScenarioFields } from './translate.ts';

/** The program under test, from `--bin` and the remaining arguments. */
export interface Binary {
  readonly path: string;
  readonly args: readonly string[];
}

/** Returns the bundled scenario of a Gossip Glomers challenge, such as `3d`. */
export function challengeNamed(name: string): ScenarioFields {
  const directory = join(packageRoot(), 'challenges');
  const files = readdirSync(directory).sort();
  const names = files.map((file) => file.split('-')[0]!);
  const file = files[names.indexOf(name.toLowerCase())];
  if (file === undefined) throw new UsageError(`Unknown challenge '${name}'.`, `Expected one of: ${names.join(', ')}.`);
  return parse(readFileSync(join(directory, file), 'utf8'));
}

/**
 * Formats a scenario that runs a program. A WebAssembly module or a Go package directory runs in virtual time, and any
 * other program in real time.
 *
 * @param directory the directory in which the scenario will be stored
 */
export function scenarioText(fields: ScenarioFields, { path, args }: Binary, directory = '.'): string {
  // A scenario can be printed before its module has been built.
  const isVirtual = path.endsWith('.wasm') || runsAsWebAssembly(resolve(path));
  const fromScenario = forwardSlashes(relative(directory, path));
  const file = isAbsolute(path) ? path : fromScenario.startsWith('../') ? fromScenario : `./${fromScenario}`;
  const { run: _run, ...options } = fields.protocol;
  const protocol = { run: [file, ...args], ...options, ...(!isVirtual && { time: 'real' }) };
  return writeDocument({ ...fields, protocol }, []);
}

/**
 * Stores a scenario in the directory for failures and calls `run` with its path. The file is kept unless the run
 * passes, because the report's commands refer to it.
 *
 * @throws UsageError if the program cannot run, or if a flag has a value that scenarios do not accept
 */
export async function withScenarioFile<Result>(
  fields: ScenarioFields,
  binary: Binary,
  directory: string,
  run: (file: string) => Promise<{ readonly result: Result; readonly hasPassed: boolean }>,
): Promise<Result> {
  await checkBinary(binary.path);
  const text = scenarioText(fields, binary, directory);
  // The digest keeps different tests that run at the same time from overwriting each other's file.
  const file = join(
    directory,
    `${fields.scenario}-${createHash('sha256').update(text).digest('hex').slice(0, 8)}.yaml`,
  );
  const [hadDirectory, hadFile] = [existsSync(directory), existsSync(file)];
  makeDirectory(directory);
  await writeFileAtomically(file, [text]);
  const discard = () => {
    if (!hadFile) rmSync(file, { force: true });
    if (!hadDirectory && readdirSync(directory).length === 0) rmdirSync(directory);
  };
  try {
    const { result, hasPassed } = await run(forwardSlashes(file));
    if (hasPassed) discard();
    return result;
  } catch (error) {
    const flagError = error instanceof InvalidScenarioError ? await errorInFlags({ file, text }) : null;
    if (flagError !== null) discard();
    throw flagError ?? error;
  }
}
