/** Finds the native programs that scenarios name, and checks that this machine can run them. */
import { accessSync, closeSync, constants, openSync, readSync, realpathSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { nativeServer } from '../../../hosts/native/native-guest.js';
import type { ServerProgram } from '../../../hosts/servers/guest.js';
import { InstalledSoftware, searchDirectories } from './installed-software.js';
import { type Feature, FeatureRefused, Supervisor } from './tracing/supervisor.js';

const IN_A_CONTAINER = 'In a container, use a seccomp profile that allows it';
const REFUSALS: Readonly<Record<Feature, string>> = {
  proc: 'this system does not let a process open or execute files through /proc',
  personality: `this system refuses personality(ADDR_NO_RANDOMIZE), which disables address randomisation. ${IN_A_CONTAINER}`,
  ptrace: `this system refuses ptrace. Set kernel.yama.ptrace_scope to 0 or 1, and do not run splitbrain under strace -f. ${IN_A_CONTAINER}`,
  tsc: `this system refuses prctl(PR_SET_TSC). ${IN_A_CONTAINER}`,
  seccomp: `this system refuses seccomp filters. ${IN_A_CONTAINER}`,
  close_range: 'this system lacks close_range. Use Linux 5.9 or later',
};

let supervisor: Supervisor | null = null;
let problem: string | null | undefined;

function tracer(): Supervisor {
  supervisor ??= new Supervisor();
  return supervisor;
}

/** Returns the reason why this machine cannot run native programs, or null. */
export function problemWithMachine(): string | null {
  if (problem === undefined) problem = tryMachine();
  return problem;
}

function tryMachine(): string | null {
  if (process.platform !== 'linux' || process.arch !== 'x64')
    return 'native programs run only on x86-64 Linux. Use a virtual machine or a CI job of that kind';
  try {
    tracer();
  } catch {
    return 'the optional package koffi cannot be loaded. It needs glibc, and an installation without --omit=optional';
  }
  try {
    const thread = tracer().launch({ executable: '/bin/sh', args: ['sh'], variables: [], random: new Uint8Array(16) });
    if (typeof thread !== 'number') thread.kill();
    return null;
  } catch (error) {
    if (error instanceof FeatureRefused) return REFUSALS[error.feature];
    throw error;
  }
}

/** Whether a file is an ELF executable or a script with `#!`. */
export function isProgram(path: string): boolean {
  if (statSync(path, { throwIfNoEntry: false })?.isFile() !== true) return false;
  const [fd, start] = [openSync(path, 'r'), Buffer.alloc(4)];
  readSync(fd, start);
  closeSync(fd);
  return start.toString('latin1') === '\x7fELF' || start.toString('latin1', 0, 2) === '#!';
}

export function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.R_OK | constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

/** The native programs of the scenarios in one directory. */
export class NativePrograms {
  private readonly directory: string;
  private installed: InstalledSoftware | null = null;

  constructor(directory: string) {
    this.directory = resolve(directory);
  }

  private get software(): InstalledSoftware {
    this.installed ??= new InstalledSoftware(this.directory);
    return this.installed;
  }

  /** Returns the real path of a program next to the scenario or in PATH, or null. */
  find(program: string): string | null {
    const inPath = program.includes('/')
      ? []
      : searchDirectories()
          .map((each) => join(each, program))
          .filter(isExecutable);
    return [resolve(this.directory, program), ...inPath].find(isProgram) ?? null;
  }

  mount(path: string): void {
    this.software.mount(resolve(this.directory, path));
  }

  /** Lets programs read further installations. Returns a value for PATH that begins with the directories that it lacked. */
  searchPathWith(directories: readonly string[]): string {
    const { software } = this;
    const usual = software.searchPath.split(':');
    for (const each of directories) software.mountInstallation(each);
    const added = directories.map((each) => software.searchEntryOf(each)).filter((each) => !usual.includes(each));
    return [...new Set(added), ...usual].join(':');
  }

  load(path: string): ServerProgram {
    const { software } = this;
    for (const each of [path, realpathSync(path)]) software.mountInstallation(dirname(each));
    return nativeServer({ path: software.pathOf(path), software, tracer });
  }
}
