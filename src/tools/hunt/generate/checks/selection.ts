// Selects the liveness properties of a generated scenario from those that apply to the system.

import { allDecided } from '../../../../core/checkers/liveness/all-decided.ts';
import { converged } from '../../../../core/checkers/liveness/converged.ts';
import { membersChanged } from '../../../../core/checkers/liveness/members-changed.ts';
import { oneLeader } from '../../../../core/checkers/liveness/one-leader.ts';
import { progress } from '../../../../core/checkers/liveness/progress.ts';
import type { LivenessProperty } from '../../../../core/checkers/liveness/property.ts';
import { readsConverge } from '../../../../core/checkers/liveness/reads-converge.ts';
import { findLiveness, reportedLivenessOf } from '../../../../core/checkers/liveness/registry.ts';
import { isBuiltIn } from '../../../../core/checkers/property.ts';
import type { FaultEntry } from '../../../../core/faults/fault.ts';
import { faultOf } from '../../../../core/faults/traits.ts';
import { isolate } from '../../../../core/faults/verbs/cuts.ts';
import { equalJson } from '../../../../core/models/json.ts';
import type { Json } from '../../../../core/models/model.ts';
import { timeLimitsOf } from '../../../../core/runner/extra-time/time-limits.ts';
import { defaultOf } from '../../../../core/scenario/fields/leaf.ts';
import { DISK_FIELDS, LINK_FIELDS } from '../../../../core/scenario/fields/table.ts';
import type { Document } from '../../../../core/scenario/index.ts';
import type { Scenario } from '../../../../core/scenario/scenario.ts';
import { hasDeadline } from '../../../../core/scenario/sections/eventually.ts';
import { isEqual } from '../../../../core/sim/plain-data.ts';
import type { Distribution } from '../../../../core/sim/random/distribution.ts';
import type { BaseScenario } from '../base-scenario.ts';
import type { Draft } from '../endings.ts';
import { mustConvergeOnReads } from '../final-reads.ts';
import { type Profile, probedNodes } from '../profile.ts';
import { inUs } from '../random-options.ts';
import { changesMembers } from '../written-faults.ts';

/**
 * A correct protocol is sometimes slow to recover, for example after repeated split votes. A stall is therefore
 * reported only if it lasts this many times as long as the bound.
 */
export const CONFIRMATION = 4;

/** Returns the properties that get a deadline in a scenario with reliable hardware. */
export function timedProperties(draft: Draft, base: BaseScenario, profile: Profile): readonly LivenessProperty[] {
  if (base.skipsLiveness || base.limits?.arePermanent) return [];
  const { scenario } = draft;
  const { protocol, clients } = scenario;
  const { promised, listed } = base.checksOf(scenario);
  const names = new Set([
    ...promised,
    ...(mustConverge(draft, base, profile) ? [converged.name] : []),
    ...listed.filter((name) => acceptsDeadline(name, base)),
    ...(mustConvergeOnReads(scenario, base) ? [readsConverge.name] : []),
  ]);
  const keepsClients = clients.count > 0 && clients.untilUs == null;
  return [...names]
    .map((name) => findLiveness(name, protocol)!)
    .filter((property) => (keepsClients || !property.needsClients) && canHold(property, scenario, scenario.faults));
}

/**
 * Returns a function that adds the remaining properties to each version of a scenario, without a deadline. However
 * hostile the timing is, the faults must leave no lasting damage.
 *
 * @param isReliable whether the hardware is so fast that it cannot explain a delay
 */
export function addingUntimed(
  draft: Draft,
  base: BaseScenario,
  profile: Profile,
  isReliable: boolean,
): (document: Document) => Document {
  if (base.skipsLiveness || mayStopForGood(draft, base, isReliable)) return (document) => document;
  const { scenario } = draft;
  const timed = scenario.expect.eventually.filter(hasDeadline).map(({ property }) => property);
  const untimed = untimedProperties(draft, base, profile).filter(({ name }) => !timed.includes(name));
  const entries = untimed.map(({ name, value = true }) => ({ [name]: value, within: 'forever' }));
  const { implied: guessed, derived } = base.checksOf(scenario);
  const usual = [...guessed, ...derived];
  const implied = usual.filter((name) => canHold(findLiveness(name, scenario.protocol)!, scenario, scenario.faults));
  const dueUs = Math.max(0, ...untimed.map((property) => base.leastWithinUs(property)));
  const added = {
    implied,
    ...cutOffServers(draft, base),
    ...(!isReliable && calmTiming(base)),
    ...(dueUs > timeLimitsOf(scenario).giveUpUs && { leastWait: inUs(CONFIRMATION * dueUs) }),
  };
  return (document) => {
    const expect = document.expect as { readonly eventually?: readonly unknown[] };
    if (entries.length === 0 && usual.length === 0) return { ...document, expect: { ...added, ...expect } };
    return { ...document, expect: { ...added, ...expect, eventually: [...(expect.eventually ?? timed), ...entries] } };
  };
}

/** Whether the generated part of a scenario may turn a permanent fault of the user into one that no protocol survives. */
function mayStopForGood({ document, scenario }: Draft, base: BaseScenario, isReliable: boolean): boolean {
  const { limits } = base;
  if (limits === null) return false;
  if (limits.needOwnSettings && !isReliable) return true;
  if (limits.needOwnOptions && !isEqual(scenario.options, base.scenario.options)) return true;
  const generated = scenario.faults.slice(base.scenario.faults.length);
  // A generated membership change does not know which nodes are lost, and may leave too few of the others.
  if (limits.arePermanent && generated.some(changesMembers)) return true;
  const hasGeneratedNemesis = document.nemesis !== undefined && base.fixed.nemesis === undefined;
  return limits.mustActAlone && (generated.length > 0 || hasGeneratedNemesis);
}

/** A hunt chooses timeouts that may be too short for the user's timing, so it keeps that only if it is faster than usual. */
function calmTiming({ scenario: { network, disk } }: BaseScenario): Document {
  const { latency } = LINK_FIELDS;
  const { sync } = DISK_FIELDS;
  return {
    ...(network.latency.mean >= (defaultOf(latency) as Distribution).mean && { calmLatency: latency.default }),
    ...(disk.sync.mean >= (defaultOf(sync) as Distribution).mean && { calmSync: sync.default }),
  };
}

/**
 * A server behind a link that stays cut may never hear of the new leader. The probe has shown only that the clients are
 * served in spite of such a cut, so a protocol that declares nothing need not respond from every server.
 */
function cutOffServers({ document, scenario }: Draft, base: BaseScenario): Document {
  const generated = scenario.faults.slice(base.scenario.faults.length);
  // An isolated server counts as lost, so nothing is expected of it anyway.
  const cuts = generated.filter((entry) => faultOf(entry).cutsLinks && entry.verb !== isolate.verb);
  const hasPermanentCut = cuts.some(({ lasts }) => lasts === 'forever');
  if (!hasPermanentCut || scenario.protocol.progressDespite !== undefined || scenario.clients.count === 0) return {};
  return { mayStop: [{ servers: base.replicasOf(document) }] };
}

function untimedProperties(draft: Draft, base: BaseScenario, profile: Profile): readonly LivenessProperty[] {
  const { scenario } = draft;
  const { promised, reported, listed } = base.checksOf(scenario);
  const observed = reportedLivenessOf(scenario.protocol, expectedKinds(profile));
  const names = new Set([
    ...promised,
    ...(mustConverge(draft, base, profile) ? [converged.name] : []),
    ...reported.filter((name) => observed.includes(name) || base.lists(name)),
    ...listed,
  ]);
  const generatedFaults = scenario.faults.slice(base.scenario.faults.length);
  return [...names]
    .map((name) => findLiveness(name, scenario.protocol)!)
    .filter((property) => {
      // The extra time compares the permanent faults with what the protocol tolerates, which is enough for these two.
      if (property === progress || property === allDecided) return true;
      // A user who lists a property expects it to hold despite the scenario's own faults.
      // The properties of a detector exempt the nodes that those faults cut off.
      const allowsForWritten = base.lists(property.name) || (base.limits !== null && scenario.protocol.isDetector);
      return canHold(property, scenario, allowsForWritten ? generatedFaults : scenario.faults);
    });
}

/** A detector that has trusted its peers should also suspect them, even if it did not in the probe. */
function expectedKinds(profile: Profile): readonly string[] {
  const observed = profile.programs?.observed ?? [];
  return observed.includes('trust') ? [...observed, 'suspect'] : observed;
}

/** Whether a correct protocol satisfies a property with the clients of a scenario, and despite these faults. */
function canHold(property: LivenessProperty, scenario: Scenario, faults: readonly FaultEntry[]): boolean {
  const { name, needs, awaitsNoMessage = false } = property;
  const persistent = faults.filter(({ lasts }) => lasts === 'forever');
  if (name === readsConverge.name) return scenario.clients.finaleUs != null && persistent.length === 0;
  if (name === converged.name && (needsQuietClients(scenario) || mayBeDisrupted(scenario, faults))) return false;
  // A cluster may refuse to become smaller than it needs to be.
  if (name === membersChanged.name && faults.some(removesMember)) return false;
  if (name === oneLeader.name && scenario.clients.count === 0 && mayBeDisrupted(scenario, faults)) return false;
  if (persistent.length === 0) return true;
  // Of the properties of programs, only those of a detector are sure to apply after a permanent fault.
  if (needs !== undefined) return awaitsNoMessage;
  // A node that is up but cut off does not catch up.
  if (persistent.some((entry) => faultOf(entry).cutsLinks)) return name === progress.name;
  // The protocol's own properties may assume that every node returns.
  return scenario.protocol.monitors?.[name] === undefined;
}

/**
 * A removed server may never hear of its removal. Like a server that receives nothing, it then keeps starting elections,
 * and no leader may last long enough for a follower to catch up.
 */
function mayBeDisrupted({ protocol, options }: Scenario, faults: readonly FaultEntry[]): boolean {
  return faults.some(removesMember) && protocol.progressDespite?.(options).includes('one-way-cut') === false;
}

function removesMember({ subject }: FaultEntry): boolean {
  return subject.kind === 'membership' && subject.change === 'remove';
}

/** Whether a hunt may require a listed property soon after the faults, without asking the control. */
function acceptsDeadline(name: string, { scenario: { protocol }, listedLiveness }: BaseScenario): boolean {
  const property = findLiveness(name, protocol)!;
  // A generated configuration may have spare replicas, which do not need the log.
  if (property === converged && protocol.convergesOn === undefined) return false;
  const entries = listedLiveness.filter((each) => each.property === name && hasDeadline(each));
  // A user's property that follows a fault may describe a reaction that the settle phase does not cause.
  return entries.some(({ after }) => isBuiltIn(property) || after.kind === 'settle' || after.kind === 'anytime');
}

/** Replicas that are compared by their whole state may never be equal while clients keep writing. */
export function needsQuietClients({ protocol, clients }: Scenario): boolean {
  return protocol.convergesOn !== undefined && clients.count > 0 && clients.untilUs == null && clients.finaleUs == null;
}

/**
 * Whether every replica must receive the whole log. Some configurations have spare replicas that do not need the log.
 */
function mustConverge({ document, scenario }: Draft, base: BaseScenario, profile: Profile): boolean {
  const { protocol } = scenario;
  const { fixed } = base;
  if (protocol.replicatedLog === null || !profile.replicatesToAll) return false;
  if (!base.checksOf(scenario).promised.includes(progress.name)) return false;
  const hasProbedSize = fixed.nodes !== undefined || document.nodes === probedNodes(protocol);
  const isProbed = hasProbedSize && equalJson(document.protocol as Json, fixed.protocol as Json);
  return isProbed || protocol.roles === undefined;
}
