// A variant may disarm a fault on purpose, as the control for its siblings.
import type { FaultEntry } from '../../faults/fault.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { zeroField } from '../../scenario/warnings/faults.ts';
import { inapplicableIn } from './drill-checks.ts';
import type { Evidence } from './evidence.ts';
import { type Fired, hadEffect } from './fired.ts';

/** A scenario whose seeds have all run. */
export interface Swept {
  readonly scenario: Scenario;
  readonly fired: Fired;
  /** The expectations for which a drill had nothing to check. */
  readonly inapplicable: readonly string[];
}

export function sweptOf(scenario: Scenario, evidence: Evidence): Swept {
  return { scenario, fired: evidence.fired, inapplicable: inapplicableIn(scenario, evidence) };
}

export function areSiblings(one: Scenario, other: Scenario): boolean {
  return one.file === other.file && one.variants !== undefined;
}

export function isHealthyDrill({ drill }: Scenario): boolean {
  return drill?.longWaitUs === null;
}

/** Whether another drill of the same cluster has checked something that does not apply to this one. */
export function isCheckedInOtherDrills(scenario: Scenario, evidence: Evidence, all: readonly Swept[]): boolean {
  const clusterOf = ({ axes }: Scenario) => JSON.stringify(axes.slice(0, -1));
  const isOfCluster = (other: Scenario) => areSiblings(scenario, other) && clusterOf(other) === clusterOf(scenario);
  return inapplicableIn(scenario, evidence).some((name) =>
    all.some((each) => isOfCluster(each.scenario) && !each.inapplicable.includes(name)),
  );
}

/** Whether the verdict on a scenario must wait for those of its siblings. */
export function mayBeControl(swept: Swept): boolean {
  const { scenario, inapplicable } = swept;
  if (isHealthyDrill(scenario)) return inapplicable.length > 0;
  return scenario.faults.some((entry) => isVaried(scenario, entry) && !isEffective(swept, entry));
}

/**
 * Whether a fault that has no effect in this variant has one in a sibling, or may have one in a sibling that did not run.
 *
 * @param all everything that the command has swept
 */
export function isControl(scenario: Scenario, entry: FaultEntry, all: readonly Swept[]): boolean {
  if (!isVaried(scenario, entry)) return false;
  const siblings = all.filter((each) => areSiblings(scenario, each.scenario));
  return siblings.length < scenario.variants!.count || siblings.some((each) => isEffective(each, entry));
}

function isVaried({ faults, variants }: Scenario, entry: FaultEntry): boolean {
  const own = `faults.${faults.indexOf(entry)}.`;
  return variants?.paths.some((path) => path.startsWith(own) || own.startsWith(`${path}.`)) === true;
}

function isEffective({ scenario, fired }: Swept, { path, verb }: FaultEntry): boolean {
  const entry = scenario.faults.find((each) => each.path === path && each.verb === verb);
  return entry !== undefined && zeroField(entry) === null && hadEffect(fired, path);
}
