import type { Service } from '../availability/service.ts';
import type { Fault, Timeline } from './timeline.ts';

/**
 * Ends each rolling restart at the first response after its last node is back. The injector never ends it, so a stall
 * that message loss causes ten seconds later would otherwise count as its recovery.
 */
export function withRestartsEnded(timeline: Timeline, service: Service): Timeline {
  if (timeline.faults.every(({ completedUs }) => completedUs === undefined)) return timeline;
  const faults = timeline.faults.map((fault) => ended(fault, service));
  const revised = ({ id }: Fault) => faults[id]!;
  const states = timeline.states.map((state) => ({
    ...state,
    faults: state.faults
      .map(revised)
      .filter((fault) => fault.completedUs === undefined || state.fromUs < fault.untilUs),
    endedFault: state.endedFault && revised(state.endedFault),
  }));
  return { ...timeline, faults, states };
}

function ended(fault: Fault, service: Service): Fault {
  const { completedUs } = fault;
  if (completedUs === undefined) return fault;
  const untilUs = service.hasOperations ? service.firstAnswerTo(completedUs) : completedUs;
  const isOver = untilUs !== null && untilUs < Math.min(service.endUs, fault.untilUs);
  return isOver ? { ...fault, untilUs, isOpenEnded: false } : fault;
}
