import { migrateScenario } from '../../../../src/operations/store/migrations/scenarios/steps.ts';
import { protocols } from '../../../../src/protocols/registry.ts';

/** Returns a scenario's text as it is loaded if a release has stored it. Without a release, the text is a new file. */
export function asStoredBy(release: string | undefined, text: string): string {
  return release === undefined
    ? text
    : migrateScenario({ text, overrides: [] }, { release, protocol: null, builtIns: protocols }).text;
}
