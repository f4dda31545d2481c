/** The entry point of the native host. It is imported only when a scenario names a native program. */

import type { ServerProgram } from '../../servers/guest.ts';
import { nativeServer } from '../native-guest.ts';
import type { Software } from '../tracer.ts';
import { type Feature, FeatureRefused, Supervisor } from './tracing/supervisor.ts';

const IN_A_CONTAINER = 'In a container, use a seccomp profile that allows it';
const REFUSALS: Readonly<Record<Feature, string>> = {
  proc: 'this system does not let a process open or execute files through /proc',
  layout:
    'this system refuses both personality(ADDR_NO_RANDOMIZE) and prctl(PR_SET_MM_MAP), so addresses would not repeat. Allow one of them; the second needs a kernel with CONFIG_CHECKPOINT_RESTORE',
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

/** @param path the path at which programs see the executable */
export function serverAt(path: string, software: Software): ServerProgram {
  return nativeServer({ path, software, tracer });
}
