import { converged } from '../../../checkers/liveness/converged.js';
import { progress } from '../../../checkers/liveness/progress.js';
import { type LivenessProperty, usualWithinUs } from '../../../checkers/liveness/property.js';
import { readsConverge } from '../../../checkers/liveness/reads-converge.js';
import { findLiveness, reportedLivenessOf } from '../../../checkers/liveness/registry.js';
import { faultOf } from '../../../faults/traits.js';
import { equalJson } from '../../../models/json.js';
import type { Json } from '../../../models/model.js';
import type { Document } from '../../../scenario/index.js';
import { recoveryAllowanceUs } from '../../../scenario/recovery-allowance.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { BaseScenario } from './base-scenario.js';
import { mustConvergeOnReads } from './final-reads.js';
import { type Profile, probedNodes } from './profile.js';
import { inUs } from './random-options.js';

/** The time that a cluster gets to recover, in timeouts. */
export const RECOVERY = 8;
/**
 * The minimum recovery time, as a multiple of the cluster's startup time. When the faults end, the cluster may have to
 * repeat its startup.
 */
const STARTUPS = 3;
/**
 * A correct protocol is sometimes slow to recover, for example after repeated split votes. A stall is therefore
 * reported only if it lasts this many times as long as the bound.
 */
const CONFIRMATION = 4;

/**
 * Returns two versions of a scenario with liveness expectations. The versions differ only in how long the cluster may
 * stall. If a seed passes the short version, it need not run in the long one. `short` is null if the settle phase is
 * fixed.
 *
 * @param isThroughout whether progress is required during the fault phase too
 */
export function withLiveness(
  { document, scenario }: { readonly document: Document; readonly scenario: Scenario },
  base: BaseScenario,
  profile: Profile,
  isThroughout: boolean,
): { readonly short: Document | null; readonly long: Document } {
  const isTurnedOff = base.sets('expect', 'eventually');
  const properties = isTurnedOff ? [] : propertiesOf(scenario, base, mustConverge(document, base, profile));
  const observedUs = Math.max(RECOVERY * profile.timeoutUs, STARTUPS * profile.startupUs);
  const recoveryUs = Math.ceil(observedUs / 100_000) * 100_000;
  const boundUs = Math.max(
    recoveryUs,
    recoveryAllowanceUs(scenario),
    usualWithinUs(null),
    ...properties.map(usualWithinUs),
  );
  const { settleUs } = base.fixedRun;
  const hasHealed = scenario.faults.every(({ lasts }) => lasts !== 'forever');
  // After a permanent fault, only the properties of a detector are sure to apply.
  const reported = reportedLivenessOf(scenario.protocol, isTurnedOff ? [] : profile.programs?.observed).filter(
    (name) => hasHealed || findLiveness(name, scenario.protocol)!.awaitsNoMessage,
  );
  const version = (factor: number): Document => {
    const withinUs = boundUs * factor;
    const eventually = properties.map(({ name, value = true }) =>
      isThroughout && name === progress.name
        ? { [name]: value, within: inUs(2 * boundUs), after: 'anytime' }
        : { [name]: value, within: inUs(withinUs), after: 'settle' },
    );
    return {
      ...document,
      run: { ...(document.run as Document), settle: inUs(settleUs ?? withinUs + boundUs / 8) },
      expect: { ...(document.expect as Document), eventually: [...(factor === 0 ? [] : eventually), ...reported] },
    };
  };
  if (settleUs === null) return { short: version(1), long: version(CONFIRMATION) };
  return { short: null, long: version(Math.min(CONFIRMATION, Math.floor(settleUs / boundUs))) };
}

/**
 * Returns the properties that a scenario should check without a deadline, because its strategy gives them none.
 * However hostile the timing is, the faults must leave no lasting damage.
 */
export function untimedProperties(scenario: Scenario, base: BaseScenario): readonly string[] {
  const { protocol, options, clients, expect } = scenario;
  if (base.sets('expect', 'eventually')) return [];
  const promised = [...(protocol.promisesEventually?.(options) ?? protocol.liveness), ...base.listedLiveness];
  const hasHistory = clients.count > 0 || clients.from !== undefined;
  return [...new Set(promised)].filter((name) => {
    const { needsNoDeadline, needsClients, needs } = findLiveness(name, protocol)!;
    // No control excuses these, so only scenarios with reliable hardware check them.
    if (needs !== undefined) return false;
    return (
      needsNoDeadline && (hasHistory || !needsClients) && expect.eventually.every(({ property }) => property !== name)
    );
  });
}

/** Replicas that are compared by their whole state may never be equal while clients keep writing. */
export function needsQuietClients({ protocol, clients }: Scenario): boolean {
  return protocol.convergesOn !== undefined && clients.count > 0 && clients.untilUs == null && clients.finaleUs == null;
}

function propertiesOf(scenario: Scenario, base: BaseScenario, converges: boolean): readonly LivenessProperty[] {
  const { protocol, clients, faults, options } = scenario;
  const promised = [...(protocol.promisesEventually?.(options) ?? protocol.liveness)];
  const added = converges && promised.includes(progress.name) ? [converged.name] : [];
  const persistent = faults.filter(({ lasts }) => lasts === 'forever');
  const isPartlyCut = persistent.some((entry) => faultOf(entry).cutsLinks);
  const checksReads = clients.finaleUs != null && persistent.length === 0 && mustConvergeOnReads(scenario, base);
  return [...new Set([...promised, ...added, readsConverge.name])]
    .filter((name) => name !== readsConverge.name || checksReads)
    .map((name) => findLiveness(name, protocol)!)
    .filter(({ name, needsClients }) => {
      if (needsClients && (clients.count === 0 || clients.untilUs != null)) return false;
      if (name === converged.name && needsQuietClients(scenario)) return false;
      // A node that is up but cut off does not catch up.
      if (isPartlyCut) return name === progress.name;
      // If some faults never heal, skip the protocol's own properties, which may assume that every node returns.
      return persistent.length === 0 || protocol.monitors?.[name] === undefined;
    });
}

/**
 * Whether every replica must receive the whole log. Some configurations have spare replicas that do not need the log.
 */
function mustConverge(
  { protocol: choice, nodes }: Document,
  { scenario: { protocol }, fixed }: BaseScenario,
  profile: Profile,
): boolean {
  if (protocol.replicatedLog === null || !profile.replicatesToAll) return false;
  const isProbed =
    equalJson(choice as Json, fixed.protocol as Json) && (fixed.nodes !== undefined || nodes === probedNodes(protocol));
  return isProbed || protocol.roles === undefined;
}
