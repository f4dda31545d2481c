// The evidence and the message about a liveness property other than `progress` that never holds.

import { onlyUsesDetector } from '../../checkers/liveness/eventual-strong-accuracy.ts';
import type { Late } from '../../checkers/liveness/monitor.ts';
import { oneLeader } from '../../checkers/liveness/one-leader.ts';
import type { LivenessProperty } from '../../checkers/liveness/property.ts';
import { isBuiltIn } from '../../checkers/property.ts';
import { capabilitiesOf } from '../../plugin/capabilities-of.ts';
import { livenessChecks } from '../../scenario/liveness-checks.ts';
import type { MayStop, Scenario } from '../../scenario/scenario.ts';
import type { NodeId } from '../../sim/message.ts';
import type { Snapshot } from '../checks/check-log.ts';
import { type Check, isDerived } from '../liveness/checks.ts';
import type { Answer } from '../liveness/ledger.ts';
import type { Obligation, ObligationRecord, Stop, Tolerance } from '../liveness/obligation.ts';
import type { ExtraTime } from './extra-time.ts';
import { continuedUntil, explanationOf, waiverOf } from './stop-wording.ts';

/** @param nodes the nodes that the property's monitor blames */
export function recordOfStop(run: ExtraTime, check: Check, nodes: readonly NodeId[]): ObligationRecord {
  const stop: Stop = {
    kind: 'stopped',
    isDeclared: isDeclared(run, nodes),
    tolerance: toleranceAtEnd(run, check.property),
    isWhole: true,
    isGuessed: !isDerived(check) && isGuessed(run, check.property, nodes),
  };
  return { obligation: obligationAtEnd(run.scenario, check), evidence: [stop] };
}

/** The protocol has not promised the property, and the failure is not merely an empty leader role. */
function isGuessed({ scenario }: ExtraTime, property: LivenessProperty, nodes: readonly NodeId[]): boolean {
  const { protocol, options } = scenario;
  if (!isBuiltIn(property) && isOnlyListedEarly(scenario, property)) return true;
  if (livenessChecks({ protocol, options, hasHistory: true }).promised.includes(property.name)) return false;
  // The role of a program is not declared. If there are clients, `progress` shows whether a leader is needed.
  return (
    property !== oneLeader || nodes.length > 0 || !capabilitiesOf(protocol).isDeclared || scenario.clients.count > 0
  );
}

/** A scenario that lists a property only with another `after` than `settle` has not asked about the end of the run. */
function isOnlyListedEarly({ expect }: Scenario, { name }: LivenessProperty): boolean {
  const entries = expect.eventually.filter(({ property }) => property === name);
  return entries.length > 0 && entries.every(({ after }) => after.kind !== 'settle');
}

/** An unasked check fails only if the protocol tolerates the faults. A user's property may make no sense at the end. */
function obligationAtEnd(scenario: Scenario, { property, obligation }: Check): Obligation {
  if (!isOnlyListedEarly(scenario, property)) return obligation;
  return { ...obligation, source: isBuiltIn(property) ? 'promised' : 'implied' };
}

function toleranceAtEnd(run: ExtraTime, property: LivenessProperty): Tolerance {
  const { scenario, episodes } = run;
  // A detector is made for permanent faults, unless it declares a limit.
  const isDetector = property.mustLast && property.awaitsNoMessage && !onlyUsesDetector(scenario.protocol);
  if (isDetector && scenario.protocol.tolerates === undefined) return 'tolerated';
  const tolerance = run.toleranceFor(property.name);
  // A protocol that tolerates a cut link promises progress, but not that the node behind that link keeps up.
  const staysCut = episodes.some(({ cut, endUs }) => cut.length > 0 && endUs === null);
  return tolerance === 'tolerated' && staysCut && isOnlyListedEarly(scenario, property) ? 'unknown' : tolerance;
}

/** A property that blames no node, as when there is no leader, is waived if a whole class of operations may stop. */
function isDeclared({ waivers, scenario }: ExtraTime, nodes: readonly NodeId[]): boolean {
  if (nodes.length === 0) return (scenario.expect.mayStop?.classes.length ?? 0) > 0;
  return nodes.every((node) => waivers.coversNode('servers', node));
}

export function describeStop(
  run: ExtraTime,
  check: Check,
  record: ObligationRecord,
  late: Late,
  seen?: Snapshot,
): Answer {
  const { nodes, topics = {} } = late;
  const { awaitsNoMessage } = check.property;
  const waivers = suggestedWaivers(run, check, nodes);
  const sentences = [`The run was ${continuedUntil(run)}`, ...explanationOf(run, record, waivers)];
  const message = waiverOf(run, record) ?? `${late.message} ${sentences.join('. ')}`;
  return {
    ...record,
    report: {
      message,
      nodes,
      topics,
      seen,
      ...(late.evidence && { evidence: () => late.evidence! }),
      ...(awaitsNoMessage && { awaitsNoMessage }),
    },
  };
}

/** Returns the entries of `mayStop` that would allow the stop of these nodes. */
function suggestedWaivers(
  { simulation }: ExtraTime,
  { property }: Check,
  nodes: readonly NodeId[],
): readonly Partial<MayStop>[] {
  // A detector that is wrong has not stopped, and neither has a second leader, so `mayStop` is no remedy.
  // A user's property may blame a node for any reason.
  const hasStopped = isBuiltIn(property) && !property.awaitsNoMessage && property.name !== oneLeader.name;
  return hasStopped && nodes.length > 0 ? [{ servers: nodes.map((node) => simulation.nameOf(node)) }] : [];
}
