// A fault that has no end of its own describes the conditions under which the user wants to measure. The settle phase
// ends it, and then improves `available-time`, which is therefore also measured without that phase.

import type { Omission } from '../omission.ts';
import { AVAILABLE_TIME, availableTime } from './availability.ts';

export const settlePhaseOmission: Omission = {
  name: `${AVAILABLE_TIME}-before-settle`,
  metrics: [AVAILABLE_TIME],
  what: 'includes the settle phase, which ends the faults',
  remedy: "Give the faults 'for: forever', or set 'run.settle' to include that phase on purpose",
  cause: 'settle-phase',
  measure(run) {
    const { episodes, outages, settleStartUs } = run;
    const endsFault = settleStartUs > 0 && episodes.some(({ endUs }) => endUs === settleStartUs);
    return endsFault ? [availableTime(run, outages.periods, settleStartUs)] : [];
  },
};
