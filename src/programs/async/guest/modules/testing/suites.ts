// Runs the bodies of the suites in a test file, which may define the simulation.
import { system } from '../support.ts';

type SuiteBody = () => unknown;

/** The completions of the suites that have been entered. */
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

/** Enters each deferred suite, and then the suites within it, before the next one. */
export function enterDeferredSuites(): void {
  for (const body of deferred.splice(0)) {
    isEnteringDeferred = true;
    void enterSuite(body);
    isEnteringDeferred = false;
    enterDeferredSuites();
  }
}

/** Whether the file or one of its suites is still defining tests. */
export function isLoadingFile(): boolean {
  return !system.hasMainFunction || isEnteringDeferred;
}
