/** Finds the programs and configuration files of the systems that scenarios name. */
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, realpathSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { UsageError } from '../../../core/options/usage-error.ts';
import { isProtocolFile } from '../../../core/scenario/registry.ts';
import { readProperties } from '../../../io/properties-file.ts';
import { readText } from '../../../io/text-file.ts';
import { isExecutable, isProgram, type NativePrograms } from '../../native/node/native-programs.ts';
import { problemWithNativePrograms } from '../../shared/node/platforms.ts';
import { configText } from '../config-text.ts';
import type { ConfigDefinition } from '../definition.ts';
import type { InstalledSystem, Refusal, SystemSupport } from '../support.ts';
import { flagsAsYaml } from './flags-as-yaml.ts';
import { bundledFolder, bundledSystems, readSystemFolder } from './folders.ts';

const VERSION_TIMEOUT_MS = 60_000;
const MOST_CONFIG_CHARACTERS = 1_000_000;
/** The versions that programs have printed, by their path. */
const versions = new Map<string, string | null>();

export class Systems implements SystemSupport {
  private readonly directory: string;
  private readonly native: NativePrograms;
  private readonly record: (name: string, content: string) => void;
  private readonly loaded = new Map<string, InstalledSystem | Refusal>();

  /** @param record receives the versions and files that a run depends on, so that `replay` can warn if they change */
  constructor(directory: string, native: NativePrograms, record: Systems['record']) {
    this.directory = directory;
    this.native = native;
    this.record = record;
  }

  names(): readonly string[] {
    return bundledSystems();
  }

  load(name: string, bin?: string): InstalledSystem | Refusal {
    const key = JSON.stringify([name, bin]);
    if (!this.loaded.has(key))
      this.loaded.set(
        key,
        refusalOr(() => this.install(name, bin)),
      );
    return this.loaded.get(key)!;
  }

  private install(given: string, bin: string | undefined): InstalledSystem {
    const isOwn = isProtocolFile(given);
    if (!isOwn && !this.names().includes(given)) throw new UsageError(`there is no system ${given}`);
    const folder = isOwn ? resolve(this.directory, given) : bundledFolder(given);
    const name = basename(folder);
    const definition = readSystemFolder(folder, given);
    const problem = problemWithNativePrograms();
    if (problem !== null) throw new UsageError(`${name} cannot run, because ${problem}`);
    const preferred = bin === undefined ? [] : [resolve(this.directory, bin)];
    const names = Object.keys(definition.programs);
    if (bin !== undefined && names.every((program) => findProgram(program, preferred) === null))
      throw new UsageError(
        `${bin} has no executable called ${names.join(' or ')}`,
        'Name the directory that contains the programs.',
      );
    const programs = Object.entries(definition.programs).map(([program, wanted]) => {
      const path = findProgram(program, [
        ...preferred,
        ...this.native.searchDirectories,
        ...(wanted.directories ?? []).flatMap(matching),
      ]);
      if (path === null)
        throw new UsageError(`the system ${name} needs the program ${program}, which is not in PATH`, wanted.install);
      const version = wanted.version === undefined ? null : versionOf(path, wanted.version);
      this.record(bin === undefined ? program : `${bin}/${program}`, `${version}`);
      return [program, { path, version }] as const;
    });
    this.record(`${given}/system.yaml`, JSON.stringify(definition));
    const pathOf = (file: string) => (file.startsWith('.') ? join(folder, file) : resolve(bundledFolder(), file));
    // A link in PATH may leave the program's companions behind.
    const usualPath = this.native.searchPathWith(
      programs.flatMap(([, { path }]) => [dirname(realpathSync(path)), dirname(path)]),
    );
    const searchPath = [...preferred.map((each) => this.native.software.searchEntryOf(each)), usualPath].join(':');
    const fromDirectory = (other: string) => this.load(given, other);
    return { name, definition, programs: Object.fromEntries(programs), searchPath, pathOf, fromDirectory };
  }

  readConfig(path: string, definition: ConfigDefinition): string | Refusal {
    return refusalOr(() => {
      const file = resolve(this.directory, path.replaceAll('\\', '/'));
      if (!existsSync(file)) throw new UsageError(`there is no file ${path}`, 'The path is relative to the scenario.');
      const content = definition.format === 'properties' ? readProperties(file, path) : readText(file);
      const text = content.replaceAll('\r\n', '\n');
      if (text.length > MOST_CONFIG_CHARACTERS)
        throw new UsageError(`${path} is larger than 1 MB, the limit for a configuration file`);
      this.record(path, text);
      return definition.format === 'yaml' && !isYamlMap(text) ? flagsAsYaml(path, text, definition) : text;
    });
  }
}

function refusalOr<Result>(action: () => Result): Result | Refusal {
  try {
    return action();
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return { message: error.message.replace(/\.$/, ''), ...(error.hint && { suggestion: error.hint }) };
  }
}

function isYamlMap(text: string): boolean {
  try {
    configText('yaml', text);
    return true;
  } catch {
    return false;
  }
}

function findProgram(name: string, directories: readonly string[]): string | null {
  const paths = directories.map((each) => join(each, name));
  return paths.find((path) => isExecutable(path) && isProgram(path)) ?? null;
}

/** Returns the directories that match a path with at most one `*`, with the highest version first. */
function matching(pattern: string): readonly string[] {
  const [, parent, start, end, rest] = /^(.*)\/([^/*]*)\*([^/*]*)(.*)$/.exec(pattern) ?? [];
  if (parent === undefined) return [pattern];
  const sortable = (name: string) => name.replace(/\d+/g, (digits) => digits.padStart(10, '0'));
  const names = existsSync(parent) ? readdirSync(parent) : [];
  return names
    .filter((name) => name.startsWith(start!) && name.endsWith(end!))
    .sort((one, other) => (sortable(one) < sortable(other) ? 1 : -1))
    .map((name) => `${parent}/${name}${rest}`);
}

function versionOf(path: string, argument: string): string | null {
  if (!versions.has(path)) {
    const { stdout, stderr } = spawnSync(path, [argument], {
      encoding: 'utf8',
      timeout: VERSION_TIMEOUT_MS,
      input: '',
    });
    versions.set(path, /\d+(\.\d+)+/.exec(`${stdout}\n${stderr}`)?.[0] ?? null);
  }
  return versions.get(path)!;
}
