import { chmodSync, existsSync, mkdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { hasWindowsShell, invocation } from '../../core/base/text/commands.ts';
import { nearest } from '../../core/base/text/nearest.ts';
import { UsageError } from '../../core/options/usage-error.ts';
import { programInSubdirectory } from '../../io/invocation.ts';
import { packageRoot } from '../../io/package-root.ts';
import { writeNewFile } from '../../io/sink.ts';
import { loadProtocol } from '../../operations/load/load-protocol.ts';
import { type SystemDefinition, unstartedPrograms, withOwnPlugin } from '../../programs/index.ts';
import {
  bundledFolder,
  bundledSystems,
  problemWithExternalPrograms,
  problemWithNativePrograms,
  readSystemFolder,
} from '../../programs/node.ts';
import { quoted } from '../../report/index.ts';
import { editorSchema } from '../editor-schema.ts';
import { type ExitCode, exitCode } from '../exit-code.ts';
import { type Language, languages } from '../languages.ts';
import { checkWritable } from '../output/outputs.ts';
import { printFile, warn } from '../output/terminal.ts';
import { starterForSystem, starterScenario } from '../starter.ts';

export interface NewOptions {
  readonly protocol: string;
  readonly system?: string;
  readonly language?: string;
  readonly output?: string;
}

const SCENARIO_NAME = /^[a-z0-9]+(-[a-z0-9]+)*$/;

/** `splitbrain new`: writes a runnable starter scenario. Existing files are never overwritten. */
export async function newCommand(name: string, options: NewOptions): Promise<ExitCode> {
  const { protocol, language, output } = options;
  if (!SCENARIO_NAME.test(name)) throw new UsageError(`Invalid scenario name '${name}'.`, adviceOnName(name, options));
  if (language !== undefined) return newProgram(name, language, output ?? name);
  const file = output ?? `${name}.yaml`;
  const schema = editorSchema(file === '-' ? `${name}.yaml` : file);
  const system = options.system ?? bundledSystems().find((each) => each === protocol);
  const text =
    system === undefined
      ? starterScenario(name, await loadProtocol(protocol, file === '-' ? 'scenario.yaml' : file), protocol, schema)
      : starterForSystem(name, system, systemNamed(system), schema);
  if (system !== undefined) warnOfPlatform(problemWithNativePrograms());
  if (file === '-') {
    printFile(text.trimEnd());
    return exitCode.pass;
  }
  write(file, text);
  warn(`Wrote ${file}. Run it: ${invocation.program} run ${quoted(file)}`);
  return exitCode.pass;
}

function adviceOnName(given: string, { language }: NewOptions): string {
  const path = given.replace(/\.ya?ml$/, '');
  const name = basename(path);
  if (!SCENARIO_NAME.test(name)) return 'Expected kebab-case, such as raft-leader-crash.';
  return `Give the path with -o, as in: splitbrain new ${name} -o ${quoted(language === undefined ? `${path}.yaml` : path)}`;
}

/** The files are still written, because they may be meant for another machine. */
function warnOfPlatform(problem: string | null): void {
  if (problem !== null) warn(`note: this scenario cannot run on this machine, because ${problem}.`);
}

function systemNamed(name: string): SystemDefinition {
  const names = bundledSystems();
  if (names.includes(name)) return readSystemFolder(bundledFolder(name), name);
  const meant = nearest(name, names);
  throw new UsageError(
    `Unknown system '${name}'.`,
    meant === null ? `Systems: ${names.join(', ')}.` : `Did you mean '${meant}'?`,
  );
}

/** An async program needs no client library, and has its own scenario. */
const TYPESCRIPT: Language = { files: ['main.ts'], run: './main.ts', compile: null };

/** Creates a directory with a program, its client library and a scenario that runs it. */
function newProgram(name: string, language: string, directory: string): ExitCode {
  const chosen = languageNamed(language);
  const scenario = join(directory, `${name}.yaml`);
  const known = [...chosen.files.map((file) => join(directory, file)), scenario].find((file) => existsSync(file));
  if (known !== undefined)
    throw new UsageError(`${known} already exists.`, 'Choose a different directory with -o DIRECTORY.');
  for (const file of chosen.files) writeProgramFile(join(directory, file), readClientFile(language, file));
  const starter =
    chosen === TYPESCRIPT
      ? readClientFile(language, 'scenario.yaml').replace(/^scenario: .*/, `scenario: ${name}`)
      : starterScenario(name, withOwnPlugin(unstartedPrograms()), chosen.run, editorSchema(scenario));
  writeNewFile(scenario, starter);
  if (chosen !== TYPESCRIPT) warnOfPlatform(problemWithExternalPrograms());
  const where = directory === '.' ? '' : ` in ${directory}`;
  warn(
    `Created ${chosen.files.join(', ')} and ${name}.yaml${where}. Run it: ${commandsToRun(name, chosen, directory)}`,
  );
  return exitCode.pass;
}

function languageNamed(language: string): Language {
  const all: typeof languages = { ...languages, typescript: TYPESCRIPT };
  if (Object.hasOwn(all, language)) return all[language]!;
  const names = Object.keys(all);
  const meant = nearest(language, names);
  throw new UsageError(
    `There is no library for '${language}'.`,
    meant === null
      ? `Languages: ${names.join(', ')}. For other languages, see docs/real-software/maelstrom.md#wire-protocol.`
      : `Did you mean '${meant}'?`,
  );
}

function readClientFile(language: string, file: string): string {
  return readFileSync(join(packageRoot(), 'clients', language, file), 'utf8');
}

function writeProgramFile(file: string, text: string): void {
  mkdirSync(dirname(file), { recursive: true });
  writeNewFile(file, text);
  if (text.startsWith('#!')) chmodSync(file, 0o755);
}

function commandsToRun(name: string, { compile }: Language, directory: string): string {
  const steps = [
    directory === '.' ? null : `cd ${quoted(directory)}`,
    compile,
    `${directory === '.' ? invocation.program : programInSubdirectory()} run ${name}.yaml`,
  ].filter((step) => step !== null);
  // Windows PowerShell has no `&&`.
  return steps.join(hasWindowsShell() ? '\n' : ' && ');
}

function write(file: string, text: string): void {
  if (existsSync(file))
    throw new UsageError(
      `${file} already exists.`,
      'Choose a different file with -o FILE, or print the scenario with -o -.',
    );
  checkWritable([file]);
  writeNewFile(file, text);
}
