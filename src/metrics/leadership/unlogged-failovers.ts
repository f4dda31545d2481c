// The roles of real servers come from patterns for their logs, which another version of the product may not match.
import { hostOf } from '../../plugin/host-of.js';
import type { NodeId } from '../../sim/message.js';
import type { MeasuredProtocol, MeasuredRun } from '../metric.js';
import { overlapping } from '../timeline/periods.js';
import { firstAnswerAmong } from '../timeline/probes.js';
import { type ClusterState, periodsIn } from '../timeline/timeline.js';
import type { Vacancy } from '../timeline/vacancies.js';

/** A leader whose disk hangs may go on serving writes. The run shows that only if the clients saw no outage. */
export function unloggedFailovers(run: MeasuredRun, protocol: MeasuredProtocol): readonly Vacancy[] {
  const isDown = (node: NodeId, { stopped, stillUp }: ClusterState) => stopped.has(node) && !stillUp?.includes(node);
  const whileDown = new Set(servedVacancies(run, protocol, isDown));
  const hasOutage = ({ fromUs, untilUs }: Vacancy) =>
    run.service.longestWait(fromUs, untilUs) > run.service.rule.outageThresholdUs;
  return servedVacancies(run, protocol).filter((vacancy) => whileDown.has(vacancy) || hasOutage(vacancy));
}

/** The vacancies without a reported successor in which a write began and succeeded while the leader was stopped. */
export function servedVacancies(
  run: MeasuredRun,
  protocol: MeasuredProtocol,
  isStopped = (node: NodeId, { stopped }: ClusterState): boolean => stopped.has(node),
): readonly Vacancy[] {
  if (!hostOf(protocol).readsLogs) return [];
  const { vacancies, timeline, service } = run;
  const writes = service.answered.filter((each) => each.outcome === 'ok' && service.rule.isWrite(each));
  const leaders = [...new Set(vacancies.map(({ leader }) => leader.node))];
  const stops = new Map(leaders.map((node) => [node, periodsIn(timeline, (state) => isStopped(node, state))]));
  return vacancies.filter(({ leader, successor, fault, fromUs, untilUs }) => {
    if (successor !== null || fault === null) return false;
    return overlapping(stops.get(leader.node)!, fromUs, untilUs).some((stop) => {
      const write = firstAnswerAmong(writes, stop.fromUs + 1);
      return write !== undefined && write.endedUs! < stop.untilUs;
    });
  });
}
