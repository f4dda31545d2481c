/** An error in the user's input. The error is printed without a stack trace, and the process exits with code 2. */
export class UsageError extends Error {
  /** The suggested remedy, which is printed on its own line. */
  readonly hint: string | null;

  constructor(message: string, hint: string | null = null) {
    super(message);
    this.name = 'UsageError';
    this.hint = hint;
  }

  /** The error as it is printed. */
  get text(): string {
    return `error: ${this.message}${this.hint === null ? '' : `\n${this.hint}`}`;
  }
}

/** Thrown when a selection matches nothing. The exit code is 4, so that a misspelled glob does not pass in CI. */
export class NothingSelected extends Error {
  constructor(message: string) {
    super(message);
    this.name = 'NothingSelected';
  }
}
