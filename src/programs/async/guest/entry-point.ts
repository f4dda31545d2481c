import { giveUp } from './state.ts';
import type { System } from './system.ts';

/**
 * Returns a module's main function, or null if the module is a script, which starts while it loads. A script may export
 * nothing, or a function that must not be called, such as a class or an Express application.
 */
function mainIn(module: unknown): System['main'] {
  const main = Object(module).default;
  return typeof main === 'function' && !('listen' in main) && !/^class\b/.test(main) ? main : null;
}

/** Returns the functions that decide how one process starts. */
export function entryPoint(script: string): Pick<System, 'mainIn' | 'mainOfEntry' | 'passesMainTest' | 'startsItself'> {
  let mainTest: { readonly usesDefaultExport: boolean } | null = null;
  const calledWhileLoading = new Set<unknown>();
  /** The function that the simulator has called. It is undefined while the entry point loads. */
  let started: System['main'] | undefined;
  const refuse = (ways: string, remedy: string) =>
    giveUp(`${script} has two ways to start: ${ways}. ${remedy}, or make the function a named export`);

  function mainToCall(module: unknown): System['main'] {
    const main = mainIn(module);
    // The file has started itself, as in Node.
    if (main === null || calledWhileLoading.has(main) || mainTest?.usesDefaultExport) return null;
    if (mainTest === null) return main;
    return refuse(
      "the test 'require.main === module', and a default export that the file does not use",
      'Remove the test',
    );
  }

  return {
    mainIn,
    passesMainTest(usesDefaultExport) {
      mainTest = { usesDefaultExport };
      return true;
    },
    startsItself(called, isStartUp) {
      if (started === undefined) calledWhileLoading.add(called);
      else if (isStartUp && called === started)
        refuse('its default export, and a call of that function after the file has loaded', 'Remove the call');
      return called;
    },
    mainOfEntry(module) {
      started = mainToCall(module);
      return started;
    },
  };
}
