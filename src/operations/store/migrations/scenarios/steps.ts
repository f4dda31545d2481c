import { isBefore } from '../stored.ts';
import { addedSwitches, droppedSwitches } from './bug-switches.ts';
import { commonStart } from './common-start.ts';
import { fixedTimeout, unplacedNearby } from './distant-clients.ts';
import { embeddedFiles } from './embedded-files.ts';
import { firstRole } from './first-role.ts';
import { sharedClientTimeout, unscaledTimes } from './fitted-times.ts';
import { fixedPhases } from './fixed-phases.ts';
import { ignoredPeriods } from './ignored-periods.ts';
import { knownCauses } from './known-causes.ts';
import { linksOfMembers } from './links-of-members.ts';
import { missedLimits } from './missed-limits.ts';
import { needsControl } from './needs-control.ts';
import { presetOptions } from './preset-options.ts';
import { renamedChecks, renamedFields } from './renames.ts';
import { keepingLabels, replacedSections } from './replaced-sections.ts';
import { rolledBackDeploys } from './rolled-back-deploys.ts';
import type { Origin, ScenarioStep, StoredScenario } from './step.ts';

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
  addedSwitches,
  commonStart,
  keepingLabels(droppedSwitches),
  unscaledTimes,
  sharedClientTimeout,
  keepingLabels(missedLimits),
];

/** @param target the release whose language the scenario should get, if not the present one */
function stepsAfter(release: string, target?: string): readonly ScenarioStep[] {
  const later = STEPS.filter(({ changedIn }) => isBefore(release, changedIn));
  return target === undefined ? later : later.filter(({ changedIn }) => !isBefore(target, changedIn));
}

/** Returns the scenario as it was stored, and after each step that its release needs. */
export function stagesOf(stored: StoredScenario, origin: Origin, target?: string): readonly StoredScenario[] {
  const stages = [stored];
  for (const step of stepsAfter(origin.release, target)) stages.push(step.apply(stages.at(-1)!, origin));
  return stages;
}

export function needsMigration(release: string, target?: string): boolean {
  return stepsAfter(release, target).length > 0;
}

/** Rewrites a stored scenario in the language of today or of `target`, and states each default that has changed since. */
export function migrateScenario(stored: StoredScenario, origin: Origin, target?: string): StoredScenario {
  return stagesOf(stored, origin, target).at(-1)!;
}
