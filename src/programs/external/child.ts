import { ProgramError } from '../shared/errors.ts';

/** An external process that exchanges lines of text with the simulation. */
export interface Child {
  /**
   * Sends a line to the program and waits until it is idle. Right after startup, `line` is null and nothing is sent.
   * Virtual time does not advance.
   *
   * @returns the lines that the program printed; the last line gives its next wake-up time
   * @throws ProgramError if the program does not become idle
   */
  exchange(line: string | null): readonly string[];
  /** In real time, sends a line without waiting. */
  say(line: string): void;
  /**
   * In real time, waits until a time in the run and returns the lines that the program has printed.
   *
   * @param atUs null to wait until it prints a line
   */
  heard(atUs: number | null): readonly string[];
  /**
   * In real time, suspends the process. In virtual time, no suspension is needed, because a program does nothing until
   * it receives input.
   */
  pause(): void;
  resume(): void;
  /** Returns the lines written to standard error since the last call. This also works after the program has failed. */
  stderr?(): readonly string[];
  /** Whether the program is blocked until the simulated disk completes a sync. */
  readonly waitsForDisk?: boolean;
  /** A likely reason why the program fails or does not respond. */
  readonly hint?: string | null;
  /** Kills the process and its descendants. */
  kill(): void;
}

/** Whether a program runs in the simulation's virtual time or in real time. */
export type Time = 'virtual' | 'real';

/** Starts the program for a node. */
export type Launch = (node: string, command: readonly string[], time: Time) => Child;

/** A launcher that never starts a program, for use during validation and in browsers. */
export const startsNone: Launch = () => {
  throw new ProgramError('Only the splitbrain command can start external programs.');
};

/** The prefix of the line that a program prints when it becomes idle. */
const IDLE = '{"idle"';

/** Whether a line says that the program is idle. JSON libraries may add whitespace. */
export function isIdle(line: string): boolean {
  return line.startsWith(IDLE) || /^\s*\{\s*"idle"/.test(line);
}
