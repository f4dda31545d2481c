import { giveUp } from './state.js';
import type { System } from './system.js';

/**
 * Returns a module's main function, or null if the module is a script, which starts while it loads. A script may export
 * nothing, or a function that must not be called, such as a class or an Express application.
 */
function mainIn(module: unknown): System['main'] {
  const main = Object(module).default;
  return typeof main === 'function' && !('listen' in main) && !/^class\b/.test(main) ? main : null;
}

/** Returns the functions that decide how one process starts. */
export function entryPoint(script: string): Pick<System, 'mainIn' | 'mainOfEntry' | 'passesMainTest'> {
  let mainTest: { readonly usesDefaultExport: boolean } | null = null;
  return {
    mainIn,
    passesMainTest(usesDefaultExport) {
      mainTest = { usesDefaultExport };
      return true;
    },
    mainOfEntry(module) {
      const main = mainIn(module);
      if (main === null || mainTest === null) return main;
      // The file has started itself, as in Node.
      if (mainTest.usesDefaultExport) return null;
      return giveUp(
        `${script} has two ways to start: the test 'require.main === module', and a default export that the file ` +
          'does not use. Remove the test, or make the function a named export',
      );
    },
  };
}
