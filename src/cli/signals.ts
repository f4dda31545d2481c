import { type ExitCode, exitCode } from './exit-code.ts';

/** The signals that ask a process to end, with the exit code that a shell reports for each. */
const CODES = {
  SIGINT: exitCode.interrupted,
  SIGTERM: exitCode.terminated,
  SIGHUP: exitCode.hungUp,
} as const;

/**
 * `timeout`, npm and a closing terminal often send the same signal twice in quick succession. A second signal forces an
 * exit only if it arrives after this interval.
 */
const DUPLICATE_WITHIN_MS = 1000;

/** Turns process signals into an `AbortSignal`. The first signal asks the work to stop; a later one exits at once. */
export class Signals {
  /** The exit code that corresponds to the first signal received. */
  exitCode: ExitCode | null = null;
  /**
   * While this is true, further signals do not force an exit, because the remaining work is short and exiting would
   * lose its results.
   */
  isFinishing = false;
  private readonly controllers: AbortController[] = [];
  private firstAtMs = 0;

  /**
   * Returns an `AbortSignal` that is aborted by the next process signal. Until this method is first called, process
   * signals keep their default action.
   */
  listen(): AbortSignal {
    if (this.controllers.length === 0) for (const name of Object.keys(CODES)) process.on(name, this.receive);
    const controller = new AbortController();
    this.controllers.push(controller);
    return controller.signal;
  }

  release(): void {
    for (const name of Object.keys(CODES)) process.off(name, this.receive);
  }

  private readonly receive = (name: keyof typeof CODES): void => {
    const nowMs = performance.now();
    if (this.exitCode === null) {
      this.exitCode = CODES[name];
      this.firstAtMs = nowMs;
    } else if (nowMs - this.firstAtMs <= DUPLICATE_WITHIN_MS) return;
    else if (!this.isFinishing) process.exit(this.exitCode);
    for (const controller of this.controllers) controller.abort();
  };
}

/**
 * The signal handling of this process. If a signal arrives, `main` uses that signal's exit code, regardless of the
 * command's result.
 */
export const signals = new Signals();
