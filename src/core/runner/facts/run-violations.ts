import type { ViolationTopics } from '../../checkers/property.ts';
import type { Status } from '../../sim/world.ts';
import { isExpected, isKnown } from '../checks/findings.ts';
import type { PropertyChecker } from '../checks/property-checker.ts';
import type { ObservedRun } from '../observed-run.ts';
import { NodeNames } from '../recording/node-names.ts';
import { maskedViolation } from '../recording/program-text.ts';
import type { RunViolation } from '../run-result.ts';

/**
 * Returns the violations in order of time, and with the nodes' names. They include the checks that are still overdue,
 * unless the miss proves nothing yet.
 */
export function violationsOf(run: ObservedRun): readonly RunViolation[] {
  const { standing, ledger } = run.observers.checker;
  const proven = standing.filter((each) => !ledger.guesses.some(({ violation }) => violation === each));
  const inOrder = proven.sort((a, b) => a.atUs - b.atUs || a.order - b.order);
  return inOrder.map((each) => maskedViolation(violationResult(run, each)));
}

function violationResult(
  { simulation, scenario }: ObservedRun,
  violation: PropertyChecker['violations'][number],
): RunViolation {
  const names = new NodeNames(simulation, scenario.protocol.nodeFields);
  const { property, kind, nodes, atUs, message, cause, status, evidence, logIndex, awaitsNoMessage } = violation;
  const known = isKnown(violation, scenario.expect);
  const moments = evidence.map((each) => ({ node: simulation.nameOf(each.node), atUs: each.atUs }));
  return {
    property,
    kind,
    expected: isExpected(violation, scenario.expect),
    ...(known && { known }),
    ...(cause !== undefined && { cause }),
    atUs,
    nodes: nodes.map((node) => simulation.nameOf(node)),
    message,
    status: Object.fromEntries(
      status.map(({ name, status: fields }) => [name, fields && (names.within(fields) as Status)]),
    ),
    ...(violation.topics && { topics: names.within(violation.topics) as ViolationTopics }),
    ...(moments.length === 0 ? {} : { evidence: moments }),
    ...(Number.isSafeInteger(logIndex) ? { logIndex: logIndex! } : {}),
    ...(violation.timers && { timers: violation.timers }),
    ...(violation.extent && { extent: violation.extent }),
    ...(awaitsNoMessage ? { awaitsNoMessage } : {}),
  };
}
