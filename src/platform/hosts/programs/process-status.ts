import { readFileSync } from 'node:fs';
import { constants } from 'node:os';

/**
 * Describes how a child process ended, such as ` with exit code 3`. Node would report this only through the event loop,
 * which does not run during a simulation. Returns null if the process is still running, and an empty string on systems
 * without Linux's /proc.
 */
export function endingOf(pid: number): string | null {
  try {
    // The fields after the command name begin with the third one, the state. The wait status is the 52nd (proc(5)).
    const fields = readFileSync(`/proc/${pid}/stat`, 'latin1')
      .replace(/^.*\) /s, '')
      .split(' ');
    if (fields[0] !== 'Z') return null;
    const status = Number(fields[52 - 3]);
    const signal = Object.entries(constants.signals).find(([, number]) => number === (status & 127));
    return signal === undefined ? ` with exit code ${status >> 8}` : ` on signal ${signal[0]}`;
  } catch {
    return '';
  }
}
