// The roles of real servers come from patterns for their logs, which another version of the product may not match.
import { capabilitiesOf } from '../../plugin/capabilities-of.ts';
import type { MeasuredProtocol, MeasuredRun } from '../metric.ts';
import { firstAnswerAmong } from '../timeline/first-answer.ts';
import { overlapping } from '../timeline/periods.ts';
import { periodsIn } from '../timeline/timeline.ts';
import type { Vacancy } from '../timeline/vacancies.ts';

/** The vacancies without a reported successor in which a write began and succeeded while the leader was not running. */
export function unloggedFailovers(run: MeasuredRun, protocol: MeasuredProtocol): readonly Vacancy[] {
  if (!capabilitiesOf(protocol).readsLogs) return [];
  const { vacancies, timeline, service } = run;
  const writes = service.answered.filter((each) => each.outcome === 'ok' && service.rule.isWrite(each));
  const leaders = [...new Set(vacancies.map(({ leader }) => leader.node))];
  const stops = new Map(leaders.map((node) => [node, periodsIn(timeline, ({ stopped }) => stopped.has(node))]));
  return vacancies.filter(({ leader, successor, fault, fromUs, untilUs }) => {
    if (successor !== null || fault === null) return false;
    return overlapping(stops.get(leader.node)!, fromUs, untilUs).some((stop) => {
      const write = firstAnswerAmong(writes, stop.fromUs + 1);
      return write !== undefined && write.endedUs! < stop.untilUs;
    });
  });
}
