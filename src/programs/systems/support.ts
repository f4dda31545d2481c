import type { SystemInUse } from '../../core/scenario/cluster-plan.ts';
import type { ConfigDefinition, Guarantee, SystemDefinition } from './definition.ts';

/** A system whose programs have been found on this machine. */
export interface InstalledSystem {
  readonly name: string;
  readonly definition: SystemDefinition;
  readonly programs: Readonly<Record<string, { readonly path: string; readonly version: string | null }>>;
  /** The value of PATH for its nodes. */
  readonly searchPath: string;
  /** Converts a path in system.yaml to one that a scenario can name. */
  pathOf(file: string): string;
  /** Returns the same system with the programs that a directory contains, such as those of another version. */
  fromDirectory(bin: string): InstalledSystem | Refusal;
}

export interface Refusal {
  readonly message: string;
  readonly suggestion?: string;
}

/** Finds the systems and configuration files that a scenario names. */
export interface SystemSupport {
  /** The names of the bundled systems. */
  names(): readonly string[];
  /**
   * @param name that of a bundled system, or the path of a folder
   * @param bin a directory in which to look for its programs first
   */
  load(name: string, bin?: string): InstalledSystem | Refusal;
  readConfig(path: string, definition: ConfigDefinition): string | Refusal;
}

// Declaring these fields here keeps scenario/ independent of programs/.
declare module '../../core/scenario/cluster-plan.ts' {
  interface SystemInUse {
    /** The value of `system` in the scenario. */
    readonly given: string;
    readonly installed: InstalledSystem;
    /** The value of `bin` in the scenario. */
    readonly bin: string | undefined;
    /** The text of the user's configuration files, by their format and path. */
    readonly texts: Readonly<Record<string, string>>;
    readonly guarantee: Guarantee | null;
  }
}

/** Lets scenarios that are derived from a loaded one use its systems, without access to files. */
export function supportFrom(systems: readonly SystemInUse[]): SystemSupport {
  const missing = { message: 'a derived scenario cannot change its system' };
  return {
    names: () => [],
    load: (name, bin) => systems.find((each) => each.given === name && each.bin === bin)?.installed ?? missing,
    readConfig: (path, { format }) =>
      Object.assign({}, ...systems.map(({ texts }) => texts))[`${format} ${path}`] ?? missing,
  };
}

/** Returns the programs whose versions are known, such as `patroni 4.1.5`. The first has the name of its system. */
export function softwareOf(systems: readonly SystemInUse[]): readonly string[] {
  const programs = systems.flatMap(({ installed }) =>
    Object.entries(installed.programs).map(
      ([name, program], index) => [index === 0 ? installed.name : name, program] as const,
    ),
  );
  return [...new Set(programs.flatMap(([name, { version }]) => (version === null ? [] : `${name} ${version}`)))];
}
