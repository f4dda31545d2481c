/** Finds out how a child process ended. Node reports that only through the event loop, which does not run during a simulation. */
import { existsSync, readFileSync, readSync } from 'node:fs';
import { constants } from 'node:os';

export const HAS_PROC = existsSync('/proc/self/stat');

/** A shell reports a signal as this status plus the signal's number. */
const SIGNALLED = 128;
const STATUS_BYTES = 4;

/** Wraps a command in a shell that writes the exit status to descriptor 3, and prints nothing itself. */
export function recordingStatus(command: readonly string[]): readonly string[] {
  return ['/bin/sh', '-c', 'exec 4>&2 2>/dev/null; (exec "$@" 2>&4 3>&- 4>&-); echo $? >&3', 'sh', ...command];
}

/** Like `endingOf`, for the file to which `recordingStatus` writes. */
export function recordedEnding(file: number): string | null {
  const bytes = Buffer.alloc(STATUS_BYTES);
  if (readSync(file, bytes, 0, bytes.length, 0) === 0) return null;
  const status = Number.parseInt(bytes.toString('latin1'), 10);
  return describe(status, status - SIGNALLED);
}

/** Returns a description such as ` with exit code 3`, or null if the process is still running. */
export function endingOf(pid: number): string | null {
  try {
    // The fields after the command name begin with the third one, the state. The wait status is the 52nd (proc(5)).
    const fields = readFileSync(`/proc/${pid}/stat`, 'latin1')
      .replace(/^.*\) /s, '')
      .split(' ');
    if (fields[0] !== 'Z') return null;
    const status = Number(fields[52 - 3]);
    return describe(status >> 8, status & 127);
  } catch {
    return '';
  }
}

function describe(code: number, signal: number): string {
  const [name] = Object.entries(constants.signals).find(([, number]) => number === signal) ?? [];
  return name === undefined ? ` with exit code ${code}` : ` on signal ${name}`;
}
