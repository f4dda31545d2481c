import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { addPublicNames } from '../../core/base/text/secrets.ts';
import { UsageError } from '../../core/options/usage-error.ts';
import type { ProtocolDefinition } from '../../core/protocol/definition.ts';
import { customProtocolPath, loadScenarios, type Override } from '../../core/scenario/load.ts';
import type { CustomFile } from '../../core/scenario/registry.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import { formatProblem } from '../../core/scenario/text/frame.ts';
import type { Problem } from '../../core/scenario/text/problem.ts';
import { textsOf, topLevelField } from '../../core/scenario/text/scenario-text.ts';
import { CustomProtocolError } from '../../io/custom-protocol-error.ts';
import { declareInputs, isGuardingInputs } from '../../io/input-guard.ts';
import { asyncProgramsOf, definesPrograms, mayRunPrograms, programDirectoryOf } from '../../programs/index.ts';
import { linkPrograms, loadPlugins, loadWithoutDefinition, programsOf, type Servers } from '../../programs/node.ts';
import { registryWith } from '../../protocols/registry-with.ts';
import { type Painter, plainPainter } from '../../report/painter.ts';
import { type Changes, type ScenarioSource, type Subject, subjectOf } from '../jobs/subject.ts';
import { hideSecretsOf, rememberFlags } from '../store/secrets/find-secrets.ts';
import { restoredRegression } from '../store/secrets/stored-sources.ts';
import { programHomeOf } from './program-home.ts';
import { PROJECT_FILES } from './project/names.ts';
import { allProtocols, protocolsNamedIn } from './protocols.ts';
import { baseFilesOf, withReferencedFiles } from './referenced-files.ts';
import { readScenarioText } from './scenario-file.ts';

export type { Changes, ScenarioSource };

/** The result of loading one file. */
export interface Loaded {
  readonly subjects: readonly Subject[];
  readonly scenarios: readonly Scenario[];
  /** The error messages, with code frames. */
  readonly problems: readonly string[];
  readonly warnings: readonly string[];
  /** The same problems and warnings as data. */
  readonly details: readonly Problem[];
}

/** Validates one scenario file, and loads the protocol that it names. */
export async function loadSource(
  source: ScenarioSource,
  changes: Changes,
  painter: Painter = plainPainter,
): Promise<Loaded> {
  const { file, text } = source;
  hideSecretsOf(source, changes.overrides);
  const colour = { bold: painter.bold, dim: painter.dim, red: painter.bad, yellow: painter.warn };
  const format = (problem: Problem) => formatProblem(problem, text, { colour });
  const missing = problemWithDirectory(source, changes);
  if (missing !== null)
    return { subjects: [], scenarios: [], problems: [format(missing)], warnings: [], details: [missing] };
  if (isGuardingInputs() && isUserCode(source, changes))
    declareInputs(await (await import('./code-files.ts')).codeOf(source, changes.overrides));
  const custom = await customProtocol(source, changes.overrides);
  if (custom !== null && 'severity' in custom)
    return { subjects: [], scenarios: [], problems: [format(custom)], warnings: [], details: [custom] };
  const customPath = customProtocolPath(source, changes.overrides);
  const customFile = customPath === null ? undefined : await aroundProtocol(file, customPath);
  const programs = namesExecutables(source, changes.overrides)
    ? await programsOf(programHomeOf(source, changes), changes.searchPath)
    : undefined;
  const read = async (protocols: readonly ProtocolDefinition[], needsPlugins: boolean) => {
    const plain = registryWith(protocols, custom ?? undefined, customFile, programs);
    const registry = needsPlugins ? (await loadPlugins()).withPlugins(plain) : plain;
    // Nothing would protect this thread from a handler that hangs. See `loadWithPeriods`.
    return loadScenarios({ ...source, registry, probedPeriods: {}, ...changes });
  };
  const named = await protocolsNamedIn([...textsOf(source), ...changes.overrides.map(({ value }) => value)]);
  const first = await read(named, programs !== undefined || (custom !== null && definesPrograms(custom)));
  // If there are errors, retry with all protocols and plugins. The error message may need to suggest any of them, and the
  // text search may have missed a protocol's name in unusual YAML.
  const { scenarios, problems, warnings } =
    first.problems.length === 0 ? first : await read(await allProtocols(), true);
  const unlinked = problems.length === 0 && programs ? await linkProblem(programs.servers, source, changes) : null;
  if (unlinked !== null)
    return { subjects: [], scenarios: [], problems: [format(unlinked)], warnings: [], details: [unlinked] };
  addPublicNames(scenarios.flatMap(namesInReports));
  const isUsers = custom !== null || programs !== undefined;
  const subjects = scenarios.map((each, index) => subjectOf(each, { source, changes, index }, isUsers));
  return {
    subjects,
    scenarios,
    problems: problems.map(format),
    warnings: warnings.map(format),
    details: [...problems, ...warnings],
  };
}

function namesInReports({ name, file, variant, nodes, protocol }: Scenario): readonly string[] {
  return [
    name,
    file,
    variant ?? '',
    ...nodes.map((node) => node.name),
    ...protocol.properties.map((each) => each.name),
  ];
}

function problemWithDirectory(source: ScenarioSource, changes: Changes): Problem | null {
  const path = programDirectoryOf(source, changes.overrides);
  const home = programHomeOf(source, changes);
  if (path === '.' || (existsSync(home) && statSync(home).isDirectory())) return null;
  const message = `${home} is not a directory. 'directory' must lead from this file to its programs`;
  const problem = problemOf({ message, path, field: 'run' }, source.file, source.text, changes.overrides);
  return { ...problem, flag: problem.flag && `--set directory=${path}` };
}

/** Completes the loading of a scenario with `speaks: sockets`. */
async function linkProblem(servers: Servers, source: ScenarioSource, changes: Changes): Promise<Problem | null> {
  const { file } = source;
  try {
    await servers.link(resolve(programHomeOf(source, changes), basename(file)));
    return null;
  } catch (error) {
    if (!(error instanceof CustomProtocolError)) throw error;
    return problemOf(
      { message: error.message, path: error.path, field: /\.[cm]?[jt]s$/.test(error.path) ? 'driver' : 'run' },
      file,
      source.text,
      changes.overrides,
    );
  }
}

export function readSource(file: string, overrides: readonly Override[]): ScenarioSource | UsageError {
  if (/\.[cm]?[jt]s$/i.test(file)) {
    const name = basename(file);
    return new UsageError(
      `${file} is a source file, but this command expects a scenario.`,
      `Create one in the same directory, such as ${name.replace(/\.[^.]+$/, '.yaml')}:\n\n  scenario: my-first\n  protocol: { use: ./${name} }`,
    );
  }
  return caught(overrides, () => withReferencedFiles({ file, text: readScenarioText(file) }, overrides));
}

/**
 * Reads scenario files, and resolves `extends` in both files and inline scenarios. A YAML file without a `scenario`
 * field is skipped if it is the project file or if another input extends it.
 */
export function readSources(
  inputs: readonly (string | ScenarioSource)[],
  overrides: readonly Override[] = [],
): readonly { readonly file: string; readonly source: ScenarioSource | UsageError }[] {
  const read = inputs.map((input) => {
    const source =
      typeof input === 'string'
        ? readSource(input, overrides)
        : caught(overrides, () => withReferencedFiles(input, overrides));
    const file = typeof input === 'string' ? input : input.file;
    return { file, source };
  });
  const bases = new Set(read.flatMap(({ source }) => (source instanceof UsageError ? [] : baseFilesOf(source))));
  return read.filter(({ file, source }) => {
    const isAuxiliary = bases.has(resolve(file)) || (read.length > 1 && PROJECT_FILES.includes(basename(file)));
    return !isAuxiliary || source instanceof UsageError || topLevelField(source.text, 'scenario') !== null;
  });
}

function caught(overrides: Changes['overrides'], read: () => ScenarioSource): ScenarioSource | UsageError {
  rememberFlags(overrides);
  try {
    return restoredRegression(read());
  } catch (error) {
    if (error instanceof UsageError) return error;
    throw error;
  }
}

/** Whether a scenario runs a user's protocol file or programs. */
export function isUserCode(source: ScenarioSource, { overrides }: Changes): boolean {
  return (
    customProtocolPath(source, overrides) !== null ||
    asyncProgramsOf(source, overrides) !== null ||
    namesExecutables(source, overrides)
  );
}

export function namesExecutables(source: ScenarioSource, overrides: readonly Override[]): boolean {
  return [...textsOf(source), ...overrides.map(({ path, value }) => `${path}=${value}`)].some(mayRunPrograms);
}

async function customProtocol(
  source: ScenarioSource,
  overrides: readonly Override[],
): Promise<ProtocolDefinition | Problem | null> {
  const { file } = source;
  const path = customProtocolPath(source, overrides);
  const programs = asyncProgramsOf(source, overrides);
  if (path === null && programs === null) return null;
  const loader = await import('./custom-protocol.ts');
  try {
    if (path === null) return await loadWithoutDefinition(programs!, file);
    const definition = await loader.loadCustomProtocol(path, file);
    if (definition.asyncPrograms !== undefined) {
      await linkPrograms(definition.asyncPrograms, resolve(dirname(file), path));
    }
    return definition;
  } catch (error) {
    if (!(error instanceof CustomProtocolError)) throw error;
    // An error in a program is reported at its definition file, if the scenario names one.
    const named = { message: error.message, path: path ?? error.path, field: path === null ? 'main' : 'use' };
    return problemOf(named, file, source.text, overrides);
  }
}

/**
 * Describes a protocol file by listing the scenarios in its own directory and in the directory of the scenario that
 * uses it.
 */
async function aroundProtocol(scenario: string, path: string): Promise<CustomFile> {
  const protocol = resolve(dirname(scenario), path);
  const directories = new Set([dirname(protocol), resolve(dirname(scenario))]);
  const names = [...directories].flatMap(namesIn);
  const scenarios = names.flatMap((name) => /^(.+)\.ya?ml$/i.exec(name)?.[1] ?? []);
  const { inexactMathIn } = await import('./inexact-math.ts');
  return { scenarios, inexactMath: await inexactMathIn(protocol) };
}

/** An unreadable directory counts as empty, since the names are used only for suggestions. */
function namesIn(directory: string): readonly string[] {
  try {
    return readdirSync(directory);
  } catch {
    return [];
  }
}

/** Attaches the error to the position at which the scenario, or a `--set` flag, names the file. */
function problemOf(
  { message, path, field }: Readonly<Record<'message' | 'path' | 'field', string>>,
  file: string,
  text: string,
  overrides: readonly Override[],
): Problem {
  const isSet = overrides.some(({ value }) => value.includes(path));
  // An error in an inherited path is reported at the `extends` field.
  const word = text.includes(path) || isSet ? path : text.includes('extends') ? 'extends' : 'protocol';
  const at = text.indexOf(word);
  const flag = at < 0 ? `--set protocol.${field}=${path}` : null;
  const before = text.slice(0, Math.max(0, at)).split('\n');
  return {
    severity: 'error',
    file,
    line: before.length,
    column: before.at(-1)!.length + 1,
    length: word.length,
    message,
    expected: null,
    suggestion: null,
    flag,
  };
}
