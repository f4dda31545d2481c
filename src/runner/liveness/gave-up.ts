// A client that has given up gets no response, however soon the servers recover. It still misses the deadline of
// `progress`, so the report says that this may be the only cause.

import { progress } from '../../checkers/liveness/progress.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Microseconds, NodeId } from '../../sim/message.js';
import { instant } from '../../text/quantities.js';
import { type ClientOperation, isAnswered } from '../../workloads/history-recorder.js';
import type { ObservedRun } from '../observed-run.js';
import type { RunViolation } from '../run-result.js';
import type { SeedFact } from '../verdict/seed-facts.js';
import type { Miss } from './ended-deadlines.js';
import { toleranceOf } from './tolerance.js';

export function gaveUpFacts(run: ObservedRun, violations: readonly RunViolation[]): readonly SeedFact[] {
  const { scenario, simulation, observers } = run;
  const property = progress.name;
  if (!violations.some((each) => each.property === property && !each.expected)) return [];
  const misses = observers.liveness.ended.misses.filter(({ violation }) => violation.property === property);
  // If the faults exceed the protocol's tolerance, asking again would not have helped.
  if (misses.length === 0 || toleranceOf(run) === 'exceeded') return [];
  const { operations } = observers.history;
  const timesUs = misses.map((miss) => whenAllGaveUp(miss, operations, scenario));
  if (timesUs.includes(null)) return [];
  const { nodes, atUs } = misses[0]!.violation;
  const clients = nodes
    .toSorted((a, b) => a - b)
    .map((client) => simulation.nameOf(client))
    .join(', ');
  const message =
    `${property} failed only for clients that gave up and did not ask again: ${clients} had no request in flight from ` +
    `${instant(timesUs[0]!)} until the deadline at ${instant(atUs)}. ` +
    `To see whether the servers had recovered, ${howToKeepAsking(scenario, atUs)}`;
  return [{ kind: 'beside-failure', property, message }];
}

/** Returns the time at which the last of the late clients gave up, or null if one of them still waited or kept asking. */
function whenAllGaveUp(
  { violation: { nodes, atUs }, fromUs, dueUs }: Miss,
  operations: readonly ClientOperation[],
  scenario: Scenario,
): Microseconds | null {
  // A request at the very deadline comes too late for any server.
  const inWindow = operations.filter(
    (each) => nodes.includes(each.client) && each.invokedUs < dueUs && endOf(each) >= fromUs,
  );
  const lastEndUs = inWindow.reduce((last, each) => Math.max(last, endOf(each)), 0);
  if (inWindow.length === 0 || lastEndUs >= atUs) return null;
  // A client that keeps asking in vain is also idle between its requests.
  const hasAskedAgain = (node: NodeId): boolean => {
    const unanswered = inWindow.filter((each) => each.client === node && !isAnswered(each));
    return unanswered.some(({ invokedUs }) => invokedUs >= endOf(unanswered[0]!));
  };
  return haveStopped(scenario, atUs) || !nodes.some(hasAskedAgain) ? lastEndUs : null;
}

function endOf({ endedUs }: ClientOperation): Microseconds {
  return endedUs ?? Number.POSITIVE_INFINITY;
}

function haveStopped({ clients: { untilUs } }: Scenario, atUs: Microseconds): boolean {
  return untilUs != null && untilUs < atUs;
}

function howToKeepAsking(scenario: Scenario, deadlineUs: Microseconds): string {
  const { from, maelstrom, retry } = scenario.clients;
  if (from !== undefined) return 'make the clients retry';
  if (maelstrom != null) return `give ${progress.name} 'within: forever'`;
  if (haveStopped(scenario, deadlineUs)) return "remove 'clients.until'";
  const limits = (['budget', 'breaker'] as const).filter((name) => retry[name] != null);
  return ["increase 'clients.retry.attempts'", ...limits.map((name) => `remove 'clients.retry.${name}'`)].join(' and ');
}
