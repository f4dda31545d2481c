import { isBefore } from '../stored.js';
import { commonStart } from './common-start.js';
import { completedSyncs } from './completed-syncs.js';
import { fixedTimeout, unplacedNearby } from './distant-clients.js';
import { embeddedFiles } from './embedded-files.js';
import { emptyCollections } from './empty-collections.js';
import { firstRole } from './first-role.js';
import { fixedPhases } from './fixed-phases.js';
import { ignoredPeriods } from './ignored-periods.js';
import { knownCauses } from './known-causes.js';
import { linksOfMembers } from './links-of-members.js';
import { needsControl } from './needs-control.js';
import { presetOptions } from './preset-options.js';
import { renamedChecks, renamedFields } from './renames.js';
import { keepingLabels, replacedSections } from './replaced-sections.js';
import { rolledBackDeploys } from './rolled-back-deploys.js';
import type { Origin, ScenarioStep, StoredScenario } from './step.js';

export const LAST_OF_1 = '1.4.6';

/** Each step sees the result of those before it. */
const STEPS: readonly ScenarioStep[] = [
  embeddedFiles,
  replacedSections,
  renamedChecks,
  renamedFields,
  needsControl,
  knownCauses,
  fixedPhases,
  ...presetOptions,
  keepingLabels(rolledBackDeploys),
  keepingLabels(linksOfMembers),
  unplacedNearby,
  fixedTimeout,
  firstRole,
  ignoredPeriods,
  completedSyncs,
  emptyCollections,
  commonStart,
];

/** Returns the scenario as it was stored, and after each step that its release needs. */
export function stagesOf(stored: StoredScenario, origin: Origin): readonly StoredScenario[] {
  const stages = [stored];
  for (const step of STEPS)
    if (isBefore(origin.release, step.changedIn)) stages.push(step.apply(stages.at(-1)!, origin));
  return stages;
}

export function needsMigration(release: string): boolean {
  return STEPS.some(({ changedIn }) => isBefore(release, changedIn));
}

/** Rewrites a stored scenario in today's language, and states each default that has changed since. */
export function migrateScenario(stored: StoredScenario, origin: Origin): StoredScenario {
  return stagesOf(stored, origin).at(-1)!;
}
