import type { Answer } from '../liveness/ledger.js';
import type { Interruptible } from '../turns.js';
import type { ExtraTime } from './extra-time.js';

/** One step of the extra time. It answers a question that the run has left open. */
export interface Experiment {
  /** Lets time pass, and returns evidence for the ledger. `liveness/judge.ts` decides what that evidence means. */
  perform(run: ExtraTime): Interruptible<readonly Answer[]>;
  /** True if it completes what the scenario describes, so that its last reads are final even if they follow updates. */
  readonly completesScenario?: boolean;
}
