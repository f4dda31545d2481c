import type { Verdict } from '../core/runner/scenario-result.ts';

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

/** The outcome of a command that gives a verdict. */
export interface CommandOutcome {
  /** Null if there was nothing to run. */
  readonly verdict: Verdict | null;
  /** True if seeds were lost or a seed was nondeterministic. */
  readonly isUnreliable?: boolean;
  /** False if an output could not be written. */
  readonly isWritten?: boolean;
  /** True if the command skipped an invalid input and continued with the other inputs. */
  readonly hasInvalidInput?: boolean;
  /** True if an argument matched nothing. */
  readonly hasUnmatched?: boolean;
  /** True if `merge` will give the verdict. */
  readonly isDeferred?: boolean;
}

/** Maps the outcome of a command to its exit code. */
export function exitCodeOf(outcome: CommandOutcome): ExitCode {
  const { verdict, isUnreliable, isWritten, hasInvalidInput, hasUnmatched, isDeferred } = outcome;
  if (isWritten === false) return exitCode.internal;
  if (isDeferred) return exitCode.pass;
  if (isUnreliable) return exitCode.internal;
  if (hasInvalidInput) return exitCode.usage;
  return verdict === null || (verdict === 'pass' && hasUnmatched) ? exitCode.nothingSelected : exitCode[verdict];
}

/** Receives the exit code of the command that ran. */
export type Answer = (code: ExitCode) => void;
