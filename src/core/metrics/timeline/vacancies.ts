// A *vacancy* is a period in which a cluster that has had a leader lacks a working one. `find-vacancies.ts` finds them.
import type { Microseconds } from '../../sim/message.ts';
import { NEVER, type Period } from './periods.ts';
import type { Fault, Term } from './timeline.ts';

/** How a vacancy began. */
export interface LeaderLoss {
  readonly fromUs: Microseconds;
  readonly leader: Term;
  /** True if the leader was stopped or cut off. Otherwise, it lost its role although it could have gone on. */
  readonly isDisabled: boolean;
  readonly fault: Fault | null;
  /** When a node noticed the failure, or `NEVER`. */
  readonly detectedUs: Microseconds;
  /** @internal True if a healthy leader passed on its role, and no fault asked for that. */
  readonly isHandover?: boolean;
}

export interface Vacancy extends LeaderLoss, Period {
  /** The new term that ended the vacancy. It is null if an earlier term went on, or if the run ended. */
  readonly successor: Term | null;
  /** @internal The end of the fault that cut the vacancy short, if one did. See `cut-short.ts`. */
  readonly cutShortUs?: Microseconds;
}

/** Whether another node took over. A leader that is elected again has not failed over. */
export function isFailover({ leader, successor }: Vacancy): boolean {
  return successor !== null && successor.node !== leader.node;
}

/** Whether the run ended while the cluster was waiting to replace a leader that a fault had removed. */
export function isUnfinished({ untilUs, fault }: Vacancy): boolean {
  return untilUs === NEVER && fault !== null;
}

/** Whether the other nodes had begun to replace the leader, and the end of a fault then gave it its role back. */
export function isAbandoned(vacancy: Vacancy): boolean {
  const { detectedUs, cutShortUs } = vacancy;
  return cutShortUs !== undefined && detectedUs < cutShortUs && !isFailover(vacancy);
}
