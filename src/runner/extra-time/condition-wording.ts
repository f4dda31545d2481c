// The messages about a liveness property other than `progress` that holds only late, or never.

import { oneLeader } from '../../checkers/liveness/one-leader.js';
import { isBuiltIn } from '../../checkers/property.js';
import type { MayStop } from '../../scenario/scenario.js';
import type { NodeId } from '../../sim/message.js';
import type { Answer } from './answer.js';
import type { Condition, Finding } from './condition-rules.js';
import type { ExtraTime } from './extra-time.js';
import { continuedUntil, explanationOf, waiverOf } from './stop-wording.js';

export function describeCondition(run: ExtraTime, condition: Condition, finding: Finding): Answer {
  const { obligation, definition } = condition;
  if (finding.kind === 'slow-leader') {
    const message = `the run was ${continuedUntil(run)}, because it had no stable leader before`;
    return { obligation, outcome: { kind: 'recovered' }, message };
  }
  const { stop, miss } = finding;
  const { nodes, topics = {} } = miss;
  const { awaitsNoMessage } = definition;
  const waivers = suggestedWaivers(run, condition, nodes);
  const sentences = [`The run was ${continuedUntil(run)}`, ...explanationOf(run, obligation, stop, waivers)];
  const message = waiverOf(run, obligation, stop) ?? `${miss.message} ${sentences.join('. ')}`;
  return { obligation, outcome: stop, message, nodes, topics, ...(awaitsNoMessage && { awaitsNoMessage }) };
}

/** Returns the entries of `mayStop` that would allow the stop of these nodes. */
function suggestedWaivers(
  { simulation }: ExtraTime,
  { entry, definition }: Condition,
  nodes: readonly NodeId[],
): readonly Partial<MayStop>[] {
  // A detector that is wrong has not stopped, and neither has a second leader, so `mayStop` is no remedy.
  // A user's property may blame a node for any reason.
  const hasStopped = isBuiltIn(definition) && !definition.awaitsNoMessage && entry.property !== oneLeader.name;
  return hasStopped && nodes.length > 0 ? [{ servers: nodes.map((node) => simulation.nameOf(node)) }] : [];
}
