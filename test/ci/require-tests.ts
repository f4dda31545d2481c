import type { Reporter } from 'vitest/node';

/** Fails the run if a file skipped all of its tests, for example because a program that it needs is not installed. */
export const requireTests: Reporter = {
  onTestRunEnd(modules) {
    for (const module of modules) {
      const states = [...module.children.allTests()].map((test) => test.result().state);
      if (states.some((state) => state !== 'skipped')) continue;
      console.error(`Error: ${module.relativeModuleId} ran no test.`);
      process.exitCode = 1;
    }
  },
};
