import { appendFileSync } from 'node:fs';
import type { Reporter, Vitest } from 'vitest/node';

/** One line of the journal of `.ci/run`. */
export interface FileResult {
  readonly file: string;
  readonly passed: number;
  readonly failed: number;
  readonly cpuSeconds: number;
  readonly endedAtMs: number;
  /** Whether a resumed run may skip the file. */
  readonly isReusable: boolean;
}

/** Appends each file's result to the journal as soon as the file has ended. */
export function recordResults(journal: string): Reporter {
  let vitest: Vitest;
  const append = (result: FileResult) => appendFileSync(journal, `${JSON.stringify(result)}\n`);
  const results: FileResult[] = [];
  /** Vitest cannot always tell which file caused an unhandled error, so no file of such a run counts as passed. */
  const revokeAfterUnhandledError = () => {
    if (vitest.state.getUnhandledErrors().length === 0) return;
    for (const result of results.splice(0)) append({ ...result, isReusable: false });
  };
  return {
    onInit(instance) {
      vitest = instance;
    },
    onTestModuleEnd(module) {
      const count = (state: 'passed' | 'failed') => [...module.children.allTests(state)].length;
      const passed = count('passed');
      // A test may have been skipped for lack of a program that the next run installs.
      const hasRunAll = passed === [...module.children.allTests()].length;
      const result = {
        file: module.relativeModuleId,
        passed,
        failed: count('failed'),
        cpuSeconds: module.meta().cpuSeconds ?? 0,
        endedAtMs: Date.now(),
        isReusable: module.state() === 'passed' && hasRunAll,
      };
      append(result);
      results.push(result);
      revokeAfterUnhandledError();
    },
    onTestRunEnd: revokeAfterUnhandledError,
  };
}
