import { mkdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Launch } from '../child.ts';
import { Guard } from './guard.ts';
import { Pipes } from './pipes.ts';
import { type ProgramGroup, ProgramProcess } from './program-process.ts';
import { Watchdog } from './watchdog.ts';

/**
 * The shared resources are created when the first external program starts, because most runs use no external programs.
 */
let group: ProgramGroup | null = null;

/** @param patienceMs the response timeout for programs, if not the default */
export function openProgramGroup(patienceMs?: number): ProgramGroup {
  const directory = join(tmpdir(), `splitbrain-programs-${process.pid}-${performance.now()}`);
  // Start the guard first, because this process may be killed at any moment.
  const guard = new Guard(directory);
  mkdirSync(directory, { mode: 0o700 });
  process.once('exit', () => rmSync(directory, { recursive: true, force: true }));
  const pipes = new Pipes(directory);
  return { directory, pipes, guard, watchdog: new Watchdog(patienceMs), buffer: Buffer.allocUnsafe(2 ** 16) };
}

/** Gives programs their full response timeout again, so that a hang in one scenario cannot fail the next. */
export function resetResponseTimeout(): void {
  group?.watchdog.reset();
}

/** Starts programs in their scenario's directory, to which their paths are relative. */
export function launcher(directory: string): Launch {
  return (node, command, time) => {
    group ??= openProgramGroup();
    return new ProgramProcess(node, command, { cwd: directory, time }, group);
  };
}
