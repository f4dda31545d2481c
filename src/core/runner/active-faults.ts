// Says which faults of a run were active in a period.

import { faultNamed } from '../faults/traits.ts';
import { NEVER, type Period } from '../metrics/timeline/periods.ts';
import type { FaultEpisode } from './run-result.ts';

export function isHarmful({ verb, noEffect }: FaultEpisode): boolean {
  return !noEffect && !faultNamed(verb)?.endsOthers;
}

/** An instantaneous fault, such as a restart, occupies one microsecond. */
export function periodOf({ startUs, endUs }: FaultEpisode): Period {
  return { fromUs: startUs, untilUs: Math.max(endUs ?? NEVER, startUs + 1) };
}

export function faultsDuring({ fromUs, untilUs }: Period, faults: readonly FaultEpisode[]): readonly FaultEpisode[] {
  return faults.filter((fault) => isHarmful(fault) && fault.startUs < untilUs && fromUs < periodOf(fault).untilUs);
}
