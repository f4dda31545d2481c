/** A program used a feature that the simulator lacks. The run ends as inconclusive. */
export class NotSimulatedError extends Error {}

/**
 * An error raised when a program crashes or violates the wire protocol. The stack trace is omitted, because it would
 * show only splitbrain's code.
 */
export class ProgramError extends Error {
  /** The line by which failures are grouped, if it is not the first line of the message. */
  override readonly cause: string | undefined;

  /** @internal True if the program chose to exit, instead of hanging, trapping or breaking the wire protocol. */
  isExit = false;

  constructor(message: string, cause?: string) {
    super(message);
    this.cause = cause;
    this.name = 'ProgramError';
    this.stack = message;
  }
}

/** Ends a program's run. The message completes a sentence whose subject is the node. */
export class GuestFailure extends Error {
  readonly hint: string | null;

  constructor(message: string, hint: string | null = null, cause?: Error) {
    super(message, { cause });
    this.hint = hint;
  }
}

const LAST_STANDARD_SIGNAL = 31;

/** A program has called `exit`, or a signal has ended it. */
export class GuestExit extends GuestFailure {
  /** After a signal, the code is 128 plus the number of the signal, as in a shell. */
  readonly code: number;
  readonly signal: number | null;

  constructor(code: number, signal: number | null = null) {
    super(signal === null ? `exited with code ${code}` : `was ended by signal ${signal}`);
    this.code = signal === null ? code : 128 + signal;
    this.signal = signal;
  }

  /** Also true for the code with which a shell passes on the signal that ended its command. */
  get isBySignal(): boolean {
    return this.signal !== null || (this.code > 128 && this.code <= 128 + LAST_STANDARD_SIGNAL);
  }
}
