// Runs the bodies of the suites in a test file, which may define the simulation.
import { system } from '../support.ts';

type SuiteBody = () => unknown;

/** The completions of the suites that were entered at once. */
export const suites: Promise<unknown>[] = [];
const deferred: SuiteBody[] = [];
let isEnteringDeferred = false;

export function enterSuite(body: SuiteBody): Promise<unknown> {
  const entered = Promise.resolve(body());
  suites.push(entered);
  return entered;
}

export function deferSuite(body: SuiteBody): void {
  deferred.push(body);
}

/** As in Vitest, each body runs to its end, then the suites within it, and then the next one. */
export async function enterDeferredSuites(): Promise<void> {
  for (const body of deferred.splice(0)) {
    isEnteringDeferred = true;
    await body();
    isEnteringDeferred = false;
    await enterDeferredSuites();
  }
}

export function hasDeferredSuites(): boolean {
  return deferred.length > 0;
}

/** Whether the file or one of its suites is still defining tests. */
export function isLoadingFile(): boolean {
  return !system.hasMainFunction || isEnteringDeferred;
}
