// Decides how a generated scenario ends: what its clients do in the settle phase, and how long that phase may become.

import { converged } from '../../../core/checkers/liveness/converged.ts';
import { progress } from '../../../core/checkers/liveness/progress.ts';
import { findLiveness } from '../../../core/checkers/liveness/registry.ts';
import { capabilitiesOf } from '../../../core/plugin/capabilities-of.ts';
import type { Document } from '../../../core/scenario/index.ts';
import type { EventuallyExpectation, Scenario } from '../../../core/scenario/scenario.ts';
import { hasDeadline } from '../../../core/scenario/sections/eventually.ts';
import type { Draws } from '../../../core/sim/random/draws.ts';
import type { BaseScenario } from './base-scenario.ts';
import { needsQuietClients } from './checks/selection.ts';
import { needsFinalReads, withFinalReads } from './final-reads.ts';
import type { Profile } from './profile.ts';
import { inUs } from './random-options.ts';
import type { Strategy } from './strategies/index.ts';

/** The length of the settle phase, in timeouts, for a seed that has not passed with a short one. */
const LONG_SETTLE = 20;
/**
 * The probability that a scenario without permanent faults ends with reads from every server, even though no property
 * needs those reads.
 */
const FINAL_READS = 0.25;
/** The probability that clients stop, so that `converged` can be checked instead of `progress`. */
const QUIET_CLIENTS = 0.5;

/** A generated scenario as data, and after validation. */
export interface Draft {
  readonly document: Document;
  readonly scenario: Scenario;
}

/**
 * Adds final reads if `reads-converge` needs them. Some other scenarios also get final reads, so that sticky clients
 * contact the other servers. If `converged` needs the writers to stop, some of the remaining scenarios stop them.
 */
export function withEnding(draws: Draws, draft: Draft, { liveness }: Strategy, base: BaseScenario): Draft {
  const { document, scenario } = draft;
  const isNeeded = liveness === 'healed' && needsFinalReads(scenario, base);
  const isWanted = isNeeded || (['none', 'healed'].includes(liveness) && draws.chance(FINAL_READS));
  const mayStop =
    ['healed', 'persistent'].includes(liveness) &&
    base.declares(converged.name, scenario) &&
    !base.sets('clients', 'until');
  const stopped = () =>
    mayStop && needsQuietClients(scenario) && draws.chance(QUIET_CLIENTS)
      ? { ...document, clients: { ...(document.clients as Document), until: 'settle' } }
      : null;
  const changed = (isWanted ? withFinalReads(document, scenario, base) : null) ?? stopped();
  const loaded = changed && base.validated(changed);
  return changed && loaded ? { document: changed, scenario: loaded } : draft;
}

/**
 * Gives a seed more time after the faults have healed, for example to spread its last writes before the final reads.
 * Returns null if the scenario cannot use more time.
 */
export function withLongSettle(
  { document, scenario }: Draft,
  { timeoutUs }: Profile,
  base: BaseScenario,
): Document | null {
  if (base.fixedRun.settleUs !== null || scenario.clients.count === 0) return null;
  const settle = inUs(Math.max(scenario.run.settleUs, Math.ceil((LONG_SETTLE * timeoutUs) / 1_000_000) * 1_000_000));
  return { ...document, run: { ...(document.run as Document), settle } };
}

/**
 * Gives test programs time to run from the start, because a fault may restart them or block them until the settle phase.
 * A test may take longer than the extra time lasts.
 * Returns null if the scenario has no such programs, or cannot use more time.
 */
export function withTimeForTests(document: Document, { timeoutUs }: Profile, base: BaseScenario): Document | null {
  const { protocol, clients, run } = base.scenario;
  if (!capabilitiesOf(protocol).hasTests || clients.count > 0 || run.tests?.length === 0) return null;
  if (base.fixedRun.settleUs !== null) return null;
  const settleUs = Math.max(run.forUs + run.settleUs, LONG_SETTLE * timeoutUs);
  if (base.load(document).scenarios[0]!.run.settleUs >= settleUs) return null;
  return { ...document, run: { ...(document.run as Document), settle: inUs(settleUs) } };
}

/**
 * Clients that stop when the settle phase begins may abandon their last operations, so even a correct protocol could
 * miss the deadline of `progress`.
 */
export function withoutProgress(draft: Draft, base: BaseScenario): Draft {
  const kept = draft.scenario.expect.eventually.filter((each) => each.property !== progress.name && hasDeadline(each));
  const document = withEventually(draft, kept);
  return { document, scenario: base.load(document).scenarios[0]! };
}

/** Replaces the liveness expectations, which must all have their default limits. */
function withEventually({ document, scenario }: Draft, expectations: readonly EventuallyExpectation[]): Document {
  const eventually = expectations.map(({ property }) => ({
    [property]: findLiveness(property, scenario.protocol)!.value ?? true,
    after: 'settle',
  }));
  return { ...document, expect: { ...(document.expect as Document), eventually } };
}
