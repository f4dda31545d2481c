import { edited } from '../../../src/core/scenario/fixes/apply.ts';
import { type Loaded, loadScenarios } from '../../../src/core/scenario/load.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';

const registry = defaultRegistry();

export function load(text: string): Loaded {
  return loadScenarios({ file: 'a.yaml', text, registry });
}

/** Applies the loader's edits, as `validate --fix` does. */
export function fixed(text: string): string {
  const edits = load(text).problems.find((problem) => problem.edits)?.edits;
  return edits === undefined ? text : fixed(edited(text, edits)!);
}
