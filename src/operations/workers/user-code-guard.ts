import { Writable } from 'node:stream';
import { withoutSecrets } from '../../core/base/text/secrets.ts';
import { probing } from '../../core/scenario/periods/probe.ts';
import { userCode } from '../../io/process-state.ts';

/**
 * Limits what a user's protocol file can do to this process, starting when the first one is loaded. Only the binary and
 * workers call this; the library never changes its caller's globals.
 *
 * @param onStrayError called if a real timer or promise of the protocol throws outside any run
 */
export function containUserCode(onStrayError: (reason: string) => void): void {
  const loaded = new Set<string>();
  userCode.beforeLoad = (path) => {
    const isFirst = loaded.size === 0;
    loaded.add(path);
    if (!isFirst) return;
    // Debug output must not corrupt a report on standard output.
    globalThis.console = new console.Console(maskedStandardError());
    // Throwing fails one seed, whereas aborting would end the process.
    process.abort = () => {
      throw new TypeError('process.abort() is not supported in workers');
    };
    containProbes();
    let isReported = false;
    process.on('uncaughtException', (error: unknown) => {
      // If an imported CommonJS module throws, Node rejects the import and also reports the error as unhandled.
      if (userCode.loadErrors.has(error)) return;
      // Several nodes may have made the same mistake, and the first report ends the process.
      if (isReported) return;
      isReported = true;
      // The error does not identify its file, so name a file only if no other one was loaded.
      const owner = loaded.size === 1 ? path : 'a protocol file';
      onStrayError(strayErrorText(owner, error));
    });
  };
}

function maskedStandardError(): Writable {
  return new Writable({
    write(text: Buffer, _encoding, done) {
      process.stderr.write(withoutSecrets(String(text), 'program'));
      done();
    },
  });
}

/** A probe of the timers belongs to no seed, so an exit in it must not cost every seed its result. */
function containProbes(): void {
  const { run } = probing;
  probing.run = (probe) => {
    const { exit } = process;
    process.exit = () => {
      throw new Error('process.exit() was called in a probe');
    };
    try {
      return run(probe);
    } finally {
      process.exit = exit;
    }
  };
}

export function strayErrorText(owner: string, error: unknown): string {
  const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
  return `NONDETERMINISM  a real timer or a promise of ${owner} ran after its handler had returned:\n${withoutSecrets(text, 'program')}`;
}

/**
 * How long to wait for real timers that a handler has left running. A timer that never finishes causes this delay only
 * once.
 */
const DRAIN_MS = 50;

/**
 * Waits for the real timers and promises that a run left pending, so that their errors are attributed to the right
 * seed.
 */
export class StrayWork {
  private known = count();

  async drain(): Promise<void> {
    await new Promise((resolve) => setImmediate(resolve));
    for (let waited = 0; waited < DRAIN_MS && this.hasNewWork(); waited += 1) {
      await new Promise((resolve) => setTimeout(resolve, 1));
    }
    this.known = count();
  }

  private hasNewWork(): boolean {
    const { timers, others } = count();
    return timers > this.known.timers || others > this.known.others;
  }
}

/**
 * Counts the active resources of this process. Timers are counted separately, because a single total would hide a new
 * timer if one of the worker's own requests ended in the meantime.
 */
function count(): { readonly timers: number; readonly others: number } {
  const resources = process.getActiveResourcesInfo();
  const timers = resources.filter((type) => type === 'Timeout').length;
  return { timers, others: resources.length - timers };
}
