import { figure } from '../../../base/text/quantities.ts';
import type { FaultEntry, Target } from '../../../faults/fault.ts';
import { disrupts } from '../../../faults/traits.ts';
import { DETECTION_TIME } from '../../../metrics/leadership/detection.ts';
import { IN_DOUBT_TIME, LONGEST_DOUBT } from '../../../metrics/protocol/in-doubt.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { Rule, Totals } from '../rule.ts';
import { type Doubt, doubtsIn } from './bounds.ts';

interface Found extends Doubt {
  /** The longest time in doubt that overlaps a failure of a coordinator, or null if none does. */
  readonly longestMs: number | null;
}

/** Participants are in doubt for milliseconds, so a fault at a random time rarely blocks one under a light load. */
export const unblockedParticipants: Rule<Found> = {
  start: () => ({ finish: (totals) => doubtsIn(totals.scope, () => find(totals)) }),
  word: ({ longestMs }) => ({
    message:
      longestMs === null
        ? `no participant was in doubt when the coordinator failed, so ${IN_DOUBT_TIME} does not show the effect of that failure`
        : `no participant was in doubt for more than ${figure(longestMs, 'ms')} when a coordinator failed, so ${IN_DOUBT_TIME} may not show the effect of that failure`,
    remedy: "To aim at that moment, start the fault with a trigger such as 'when: { deliver: Vote, nth: 5 }'",
    topic: longestMs === null ? 'no doubt' : 'brief doubt',
  }),
};

function find({ scenario, evidence: { samples, fired } }: Totals): readonly Found[] {
  if (scenario.protocol.transactions === undefined || scenario.faults.some(({ timing }) => timing.kind !== 'at'))
    return [];
  const failures = scenario.faults.filter((entry) => stopsCoordinator(entry, scenario) && fired.has(entry.path));
  if (failures.length === 0 || samples.of(IN_DOUBT_TIME).count === 0) return [];
  // A fault has a sample of this metric if any doubt overlaps it.
  const longestMs = samples.of(LONGEST_DOUBT, new Set(failures.map(({ path }) => path))).statistics('ms').max;
  // The transactions of another coordinator overlap the fault too, but they are decided as quickly as ever.
  const hasOthers = scenario.nodes.filter(({ role }) => role === scenario.protocol.leaderRole).length > 1;
  const lengthsUs = failures.flatMap(({ lasts }) => (lasts === null || lasts === 'forever' ? [] : [lasts.min / 2]));
  const blockedUs = hasOthers ? Math.min(...lengthsUs, scenario.expect.outageThresholdUs) : 0;
  if (longestMs !== null && 1000 * longestMs >= blockedUs) return [];
  // Only a participant that is in doubt suspects its coordinator.
  if (longestMs !== null && samples.of(DETECTION_TIME).count > 0) return [];
  const bound = scenario.expect.metrics.find(
    ({ metric, atMost }) => metric.startsWith(IN_DOUBT_TIME) && atMost !== null,
  );
  return [{ kind: bound === undefined ? 'figure-misleads' : 'bound-untested', line: bound?.position?.line, longestMs }];
}

function stopsCoordinator(entry: FaultEntry, { protocol, nodes }: Scenario): boolean {
  const isCoordinator = (target: Target): boolean => {
    if (target.kind === 'list') return target.targets.some(isCoordinator);
    if (target.kind === 'node')
      return nodes.some(({ name, role }) => name === target.name && role === protocol.leaderRole);
    if (target.kind === 'any' || target.kind === 'all') return target.of !== null && target.of === protocol.leaderRole;
    return target.kind === 'role' && target.role === protocol.leaderRole;
  };
  return disrupts(entry) && entry.subject.kind === 'target' && isCoordinator(entry.subject.target);
}
