// Runs the bodies of the suites in a test file, which may define the simulation.
import asyncHooks from '../async_hooks.ts';
import { system } from '../support.ts';

type SuiteBody = () => unknown;

/** A suite of Vitest, whose nested suites start when its body has ended. */
interface DeferredSuite {
  readonly nested: SuiteBody[];
  isRunning: boolean;
  /** Null unless the body is async. */
  completion: Promise<unknown> | null;
}

/** The completions of the suites that have been entered. */
export const suites: Promise<unknown>[] = [];
const topLevel: SuiteBody[] = [];
const storage = new asyncHooks.AsyncLocalStorage();

/** Returns the deferred suite whose body has called this function, also after an `await`. */
export function currentSuite(): DeferredSuite | undefined {
  return storage.getStore() as DeferredSuite | undefined;
}

export function enterSuite(body: SuiteBody): Promise<unknown> {
  const entered = Promise.resolve(body());
  suites.push(entered);
  return entered;
}

export function deferSuite(body: SuiteBody): void {
  (currentSuite()?.nested ?? topLevel).push(body);
}

/**
 * Unlike Vitest, this function does not wait for one suite before it enters the next. The wait would take virtual time,
 * so an unrelated suite would delay every start of a host, and the scheduled faults could end before the test began.
 */
export function enterDeferredSuites(bodies: SuiteBody[] = topLevel): void {
  for (const body of bodies.splice(0)) {
    const suite: DeferredSuite = { nested: [], isRunning: true, completion: null };
    const finish = () => {
      suite.isRunning = false;
      enterDeferredSuites(suite.nested);
    };
    const result = storage.run(suite, body);
    if (result instanceof Promise) {
      suite.completion = result.then(finish);
      suites.push(suite.completion);
    } else finish();
  }
}

/** Whether the caller belongs to the top level of the file or to the body of a suite. */
export function isLoadingFile(): boolean {
  return !system.hasMainFunction || currentSuite()?.isRunning === true;
}
