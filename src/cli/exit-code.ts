import type { Verdict } from '../runner/result.js';
import type { CommandVerdict } from '../runner/verdict.js';

/** The exit codes of the process. */
export const exitCode = {
  pass: 0,
  fail: 1,
  usage: 2,
  inconclusive: 3,
  nothingSelected: 4,
  internal: 70,
  hungUp: 129,
  interrupted: 130,
  terminated: 143,
} as const;

export type ExitCode = (typeof exitCode)[keyof typeof exitCode];

/** If several exit codes apply, the first one in this list wins. */
const precedence: readonly ExitCode[] = [130, 143, 129, 70, 2, 1, 3, 4, 0];

/** Combines the exit codes of several outcomes. Returns 4 if there are none. */
export function combine(codes: readonly ExitCode[]): ExitCode {
  return precedence.find((code) => codes.includes(code)) ?? exitCode.nothingSelected;
}

/** The exit code for the verdict of a whole command. */
export function exitCodeOf({ verdict, isUnreliable }: Pick<CommandVerdict, 'verdict' | 'isUnreliable'>): ExitCode {
  return isUnreliable ? exitCode.internal : codeOf(verdict);
}

export function codeOf(verdict: Verdict): ExitCode {
  return exitCode[verdict];
}

/** Receives the exit code of the command that ran. */
export type Answer = (code: ExitCode) => void;
